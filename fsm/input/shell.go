package input

import (
	"path"
	"slices"
	"strings"
	"unicode"
)

// ShellQuote returns a word in single quotes, for any POSIX shell. syntax.Quote of mvdan.cc/sh is no substitute: for
// such a shell, it refuses a word that contains a tab or a line break. Apply depends on the result, so it must not change.
func ShellQuote(word string) string { return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'" }

// ShellWords joins words so that a POSIX shell would split them in the same way. It quotes only those that need it.
func ShellWords(words ...string) string {
	isSpecial := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !strings.ContainsRune("_@%+=:,./-", r)
	}
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = word
		if word == "" || strings.ContainsFunc(word, isSpecial) {
			quoted[i] = ShellQuote(word)
		}
	}
	return strings.Join(quoted, " ")
}

// Shebang returns the interpreter that the #! line of a script names, followed by its arguments. It returns nil if the
// script has no such line. White space may precede the line. For "#!/usr/bin/env bash" and "#!/usr/bin/env -S bash -e",
// the interpreter is bash.
func Shebang(script string) []string {
	rest, found := strings.CutPrefix(strings.TrimLeft(Decode(script), " \t\r\n"), "#!")
	line, _, _ := strings.Cut(rest, "\n")
	line, _, _ = strings.Cut(line, " #")
	words := slices.DeleteFunc(strings.Fields(line), func(word string) bool { return word == "-" || word == "--" })
	if !found || len(words) == 0 {
		return nil
	}
	if path.Base(words[0]) != "env" {
		return words
	}
	command := words[1:]
	if len(command) > 0 && command[0] == "-S" {
		command = command[1:]
	}
	if len(command) == 0 || strings.HasPrefix(command[0], "-") || strings.Contains(command[0], "=") {
		return words // env has more to do than to find the interpreter
	}
	return command
}
