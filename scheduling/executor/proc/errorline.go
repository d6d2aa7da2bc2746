package proc

import (
	"bytes"
	"slices"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// trailer matches the lines with which common runtimes and tools end any failure, and the stack traces of Go, whose frames
// are not all indented. It has no effect on other output.
var trailer = lazyregexp.New(`(?m)^(Node\.js v\d.*|exit status \d+|g?make(\[\d+\])?: \*\*\* \[.*|npm (ERR!|error) .*complete log.*|Execution halted|goroutine \d+ \[(?s:.*))$`)

// warning matches the lines that programs print although they continue.
var warning = lazyregexp.New(`(?i)warn(ing)?\b|^\(Use .node --trace`)

// failedLine matches the message with which a script of the default shell stops. Package script defines it.
var failedLine = lazyregexp.New(`rota: (line \d+) of the script failed with status (\d+): .*`)

// ErrorLine returns the line of output that is most likely to explain a failure, or "". That is the last line of stderr,
// or else of the whole output, that has a letter and is not a trailer. Warnings, and indented lines such as the frames
// of a stack trace, are used only if there are no others. If a script has stopped at a line, the result begins with its number.
//
// The line must be masked again, because removing a terminal sequence may join the two parts of a secret.
func (r *Result) ErrorLine() string {
	stops := failedLine().FindAllSubmatch(r.ErrorTail, -1)
	if len(stops) == 0 {
		return likeliestLine(r.Tail, r.ErrorTail)
	}
	const brokenPipe = "141" // a command killed by SIGPIPE prints no error message
	stop := stops[len(stops)-1]
	line := likeliestLine(failedLine().ReplaceAll(r.Tail, nil), failedLine().ReplaceAll(r.ErrorTail, nil))
	if line == "" || string(stop[2]) == brokenPipe {
		return likeliestLine(nil, bytes.TrimPrefix(stop[0], []byte("rota: ")))
	}
	return string(stop[1]) + ": " + line
}

func likeliestLine(tail, errorTail []byte) string {
	lines := slices.Concat(textLines(trailer().ReplaceAll(tail, nil)), textLines(trailer().ReplaceAll(errorTail, nil)))
	lines = slices.DeleteFunc(lines, func(line []byte) bool { return !bytes.ContainsFunc(line, unicode.IsLetter) })
	for _, line := range slices.Backward(lines) {
		if line[0] != ' ' && line[0] != '\t' && !warning().Match(line) {
			return string(line)
		}
	}
	if len(lines) == 0 {
		return ""
	}
	return string(lines[len(lines)-1])
}
