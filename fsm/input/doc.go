// Package input parses user input: Unicode text, JSON, sizes and durations. All request bodies and files
// pass through it, so they are rejected for the same reasons and with the same messages.
//
// An error gives the position of the problem and says what to write instead. The package never guesses or substitutes;
// for example, it does not convert invalid UTF-8 to replacement characters.
//
// The package keeps no state and imports no other package of rota. Its functions are safe for concurrent use.
package input
