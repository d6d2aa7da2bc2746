package executor

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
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
	return parseList(all.Data, format)
}

// parseList reads a list that may be a file as people save it.
func parseList(b []byte, format string) ([]string, error) {
	if format != model.ItemsLines && format != model.ItemsAuto {
		return parseItems(bytes.TrimPrefix(b, []byte("\uFEFF")))
	}
	b, err := input.Text(b)
	if err != nil {
		return nil, fmt.Errorf("its output is not a valid list of items: %w", err)
	}
	if format == model.ItemsLines || !bytes.HasPrefix(bytes.TrimSpace(b), []byte("[")) {
		return parseLines(string(b))
	}
	items, err := parseItems(b)
	if err != nil && !json.Valid(b) {
		err = fmt.Errorf(`%w. It begins with [, so it was read as JSON: for one item on each line, set items_format = "lines"`, err)
	}
	return items, err
}

// parseLines takes each line that is not blank, without the white space around it.
func parseLines(text string) ([]string, error) {
	var items []string
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		if item := strings.TrimSpace(line); item != "" {
			items = append(items, item)
		}
	}
	if len(items) > model.MaxItems {
		return nil, tooManyItems(len(items))
	}
	return items, nil
}

func tooManyItems(n int) error {
	return fmt.Errorf("its output is a list of %d items, at most %d are allowed", n, model.MaxItems)
}

// parseItems takes strings as they are and everything else as its JSON.
func parseItems(b []byte) ([]string, error) {
	if at := input.InvalidFrom(b); at < len(b) { // the parser would replace it
		return nil, fmt.Errorf("its output is not a valid list of items: it is not UTF-8, byte %d is 0x%02x", at+1, b[at])
	}
	var list []json.RawMessage
	if err := json.Unmarshal(b, &list); err != nil {
		if syntax, ok := errors.AsType[*json.SyntaxError](err); ok { // its message quotes a character, which may be of a secret
			err = fmt.Errorf("it is not valid JSON at byte %d", syntax.Offset)
		}
		return nil, fmt.Errorf("its output is not a valid list of items: expected one JSON array on standard output and nothing else: %w", err)
	}
	if list == nil {
		return nil, errors.New("its output is not a valid list of items: expected one JSON array on standard output, found null")
	}
	if len(list) > model.MaxItems {
		return nil, tooManyItems(len(list))
	}
	items := make([]string, len(list))
	for i, raw := range list {
		if raw[0] == '"' {
			if half := input.LoneHalf(raw); half != "" {
				return nil, fmt.Errorf(`item %d of its output has %s, which is half of a surrogate pair: print both halves, as in \ud83d\ude00, or the character itself`, i, half)
			}
			if err := json.Unmarshal(raw, &items[i]); err != nil {
				return nil, fmt.Errorf("item %d of its output: %w", i, err)
			}
			continue
		}
		var compact bytes.Buffer
		if err := json.Compact(&compact, raw); err != nil {
			return nil, fmt.Errorf("item %d of its output: %w", i, err)
		}
		items[i] = compact.String()
	}
	return items, nil
}
