package executor

import (
	"bytes"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// output is what a program has printed, or a server has answered, as later tasks read it:
// whole, or not at all.
type output struct {
	// read returns the last n bytes of a stream, or as many as there are.
	read func(s proc.Stream, n int) (proc.Chunk, error)
	// limit is the most bytes of a line that are handed over.
	limit int
}

// blanks is how much white space may stand behind the last line that is not empty.
const blanks = 4 << 10

// answerOf reads the answer of a call as if a program had printed it.
func answerOf(answer *httpcall.Result) func(proc.Stream, int) (proc.Chunk, error) {
	return func(proc.Stream, int) (proc.Chunk, error) {
		return proc.Chunk{Offset: max(answer.BodyBytes-int64(len(answer.Body)), 0), Data: answer.Body}, nil
	}
}

// lastLine returns the last line that is not empty.
func (o output) lastLine(task string) (string, error) {
	end, err := o.read(proc.Stdout, o.limit+blanks)
	if err != nil {
		return "", fmt.Errorf("reading its output: %w", err)
	}
	text := bytes.TrimRight(end.Data, "\r\n\t ")
	begin := bytes.LastIndexByte(text, '\n') + 1
	line := text[begin:]
	what := fmt.Sprintf("the last line of its output, which a later task reads as ${tasks.%s.output},", task)
	switch {
	case begin == 0 && end.Offset > 0 && len(end.Data) < o.limit:
		return "", fmt.Errorf("%s has more than the %d bytes that its node keeps of the output: raise output_limit", what, len(end.Data))
	case begin == 0 && end.Offset > 0:
		return "", fmt.Errorf("%s exceeds the %d bytes that can be passed to another task: %s", what, o.limit, writeFile)
	case len(line) > o.limit:
		return "", fmt.Errorf("%s has %d bytes, but at most %d can be passed to another task: %s", what, len(line), o.limit, writeFile)
	}
	if at := input.InvalidFrom(line); at < len(line) {
		return "", fmt.Errorf("%s is not UTF-8: byte %d is 0x%02x. Print UTF-8, or %s", what, at+1, line[at], writeFile)
	}
	return string(line), nil
}

// body returns a whole HTTP response.
func (o output) body(task string) (string, error) {
	whole, err := o.read(proc.Stdout, o.limit)
	if err != nil {
		return "", fmt.Errorf("reading its response: %w", err)
	}
	what := fmt.Sprintf("its response, which a later task reads as ${tasks.%s.body},", task)
	if size := whole.Offset + int64(len(whole.Data)); size > int64(o.limit) {
		return "", fmt.Errorf("%s has %d bytes, and at most %d are passed on: ask for less, or download it into a workspace", what, size, o.limit)
	}
	if at := input.InvalidFrom(whole.Data); at < len(whole.Data) {
		return "", fmt.Errorf("%s is not UTF-8: byte %d is 0x%02x. Download it into a workspace instead", what, at+1, whole.Data[at])
	}
	return string(whole.Data), nil
}

// writeFile is what to do with an output that cannot be handed over.
const writeFile = "write it to a file that both tasks can reach, and print the name of that file"

// items reads the list that a task wrote, in an items_format.
func (o output) items(format string) ([]string, error) {
	all, err := o.read(proc.Stdout, model.MaxItemBytes)
	switch {
	case err != nil:
		return nil, fmt.Errorf("reading its output: %w", err)
	case all.Offset > 0 && all.Offset+int64(len(all.Data)) <= model.MaxItemBytes:
		return nil, fmt.Errorf("its list of items is incomplete: its node keeps only the last %d of %d bytes: raise output_limit",
			len(all.Data), all.Offset+int64(len(all.Data)))
	case all.Offset > 0:
		return nil, fmt.Errorf("its output is not a valid list of items: it wrote %d bytes, at most %d are allowed",
			all.Offset+int64(len(all.Data)), model.MaxItemBytes)
	}
	return expr.ParseList(all.Data, format)
}
