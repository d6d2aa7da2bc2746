// Package script decides how the script of a task runs.
//
// A reference in a shell script never becomes a part of the script's text. [Bind] replaces it with a quoted variable,
// and [Refusals] rejects the places in which a variable would not be exactly one value. [LaunchOf] returns the command
// line of a script. For the default shell, it rewrites the script so that no failure is hidden or invented.
//
// The package is safe for concurrent use.
package script
