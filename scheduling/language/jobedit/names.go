package jobedit

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// Names holds the names that files declare, by the type of their blocks. Local values are under "locals".
type Names map[string][]string

// Declared returns the names that a file shares with other files.
func Declared(text string) Names {
	names := scopeAt(text, -1, nil).names
	delete(names, "task")
	delete(names, "param")
	return names
}

// A scope holds the names that are visible at an offset.
type scope struct {
	names Names
	// task and driver are those of the task whose header is the last one before the offset.
	task, driver string
}

// scopeAt returns the names of a text, and adds the shared ones. Tasks and parameters count only in the job that
// contains the offset. It reads lines instead of tokens, so that a mistake affects only its own line.
func scopeAt(text string, offset int, shared Names) *scope {
	s := &scope{names: Names{}}
	var locals localsReader
	next, inJob, inTask := 0, true, false
	for line := range strings.Lines(text) {
		isBefore := next <= offset
		next += len(line)
		blockType, name := headerOf(line)
		switch {
		case blockType == "job":
			inJob, inTask = isBefore, false
			if isBefore {
				s.names["task"], s.names["param"], s.task, s.driver = nil, nil, "", ""
			}
		case blockType == "task":
			inTask = isBefore
			if isBefore {
				s.task, s.driver = name, ""
			}
		case inTask && strings.HasPrefix(strings.TrimSpace(line), "driver"):
			s.driver = lastQuoted(line)
		}
		if name != "" && (inJob || blockType != "task" && blockType != "param") {
			s.names[blockType] = append(s.names[blockType], name)
		}
		if name := locals.read(line); name != "" {
			s.names["locals"] = append(s.names["locals"], name)
		}
	}
	for blockType, names := range shared {
		s.names[blockType] = append(s.names[blockType], names...)
	}
	for blockType, names := range s.names {
		slices.Sort(names)
		s.names[blockType] = slices.Compact(names)
	}
	return s
}

// headerOf returns the type and the last label of the block that begins in the first line of a text. It returns empty
// strings if the line is not the header of a block with labels.
func headerOf(text string) (blockType, name string) {
	line, _, _ := strings.Cut(text, "\n")
	header, _, opens := strings.Cut(line, "{")
	blockType, labels, _ := strings.Cut(strings.TrimSpace(header), " ")
	if !opens || !strings.HasPrefix(strings.TrimSpace(labels), `"`) || !strings.HasSuffix(labels, `"`) {
		return "", ""
	}
	return blockType, lastQuoted(labels)
}

// lastQuoted returns the text between the last two quotes of a line, or "".
func lastQuoted(line string) string {
	parts := strings.Split(line, `"`)
	if len(parts) < 3 {
		return ""
	}
	return parts[len(parts)-2]
}

// localsReader finds the names in locals blocks. It recognizes them by their brackets being balanced.
type localsReader struct{ depth int }

// read returns the local value that a line declares, or "".
func (r *localsReader) read(line string) (name string) {
	line = strings.TrimSpace(line)
	if rest, found := strings.CutPrefix(line, "locals {"); found {
		line, r.depth = strings.TrimSpace(rest), 1
	}
	if r.depth <= 0 {
		return ""
	}
	if before, _, found := strings.Cut(line, "="); found && r.depth == 1 && hclsyntax.ValidIdentifier(strings.TrimSpace(before)) {
		name = strings.TrimSpace(before)
	}
	r.depth += strings.Count(line, "{") - strings.Count(line, "}")
	return name
}
