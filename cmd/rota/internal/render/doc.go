// Package render formats values for display: aligned tables that fit the terminal, short durations, and colored text.
//
// Everything except [Screen] is a pure function of its arguments, which include the current time. Control characters
// are removed from untrusted text, such as descriptions and error messages, so that it cannot move the cursor or break
// a row. Output to a pipe is neither colored nor truncated.
package render
