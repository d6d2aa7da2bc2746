package proc

import (
	"bytes"
	"slices"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// trailer matches the generic lines that common runtimes and tools print after any failure, such as "exit status 1". It
// also matches whole Go stack traces, because not all of their lines are indented.
var trailer = lazyregexp.New(`(?m)^(Node\.js v\d.*|exit status \d+|g?make(\[\d+\])?: \*\*\* \[.*|npm (ERR!|error) .*complete log.*|Execution halted|goroutine \d+ \[(?s:.*))$`)

// warning matches output lines that are only warnings, and so are unlikely to explain a failure.
var warning = lazyregexp.New(`(?i)warn(ing)?\b|^\(Use .node --trace`)

// failedLine matches the message that the default shell prints when a script line fails. Package script defines it.
var failedLine = lazyregexp.New(`rota: (line \d+) of the script failed with status (\d+): .*`)

// ErrorLine returns the output line that most likely explains a failure, or "". It picks the last line that contains a
// letter and is not generic, such as "exit status 1", and prefers stderr. Warnings and indented lines, such as stack
// frames, are a last resort. If a script stopped at a failed line, the result begins with that line's number.
//
// The caller must mask secrets in the result again, because removing an escape sequence may join two parts of a secret.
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
