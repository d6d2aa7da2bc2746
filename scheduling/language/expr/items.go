package expr

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// ParseList returns the items in a task's output, which has the given items_format. An empty format means JSON.
func ParseList(b []byte, format string) ([]string, error) {
	if format != model.ItemsLines && format != model.ItemsAuto {
		b = input.Decode(b)
		items, err := parseItems(b)
		if text := bytes.TrimSpace(b); err != nil && len(text) > 0 && text[0] != '[' && text[0] != '{' {
			err = fmt.Errorf(`%w. For one item on each line, set items_format = "lines"`, err)
		}
		return items, err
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
		return nil, fmt.Errorf("its output is not a valid list of items: it is not UTF-8, byte %d is 0x%02x: convert it with iconv", at+1, b[at])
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
