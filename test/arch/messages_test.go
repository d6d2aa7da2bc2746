package arch

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestQuotedMessages: the messages and metrics that the manual has operators look up or alert on are the
// program's. An alert on a line that was reworded would never fire.
func TestQuotedMessages(t *testing.T) {
	var source strings.Builder
	for _, file := range programFiles(t) {
		source.WriteString(read(t, file))
	}
	// They stand in the first column of a table, or alone in a list.
	place := regexp.MustCompile("(?m)^\\|[^|]*|^- `[^`]*`$")
	quote := regexp.MustCompile("`([^`{]*)[^`]*`")
	for _, page := range []string{"docs/troubleshooting/*.md", "docs/reference/metrics.md"} {
		files, err := filepath.Glob(filepath.Join(root, page))
		if err != nil {
			t.Fatal(err)
		}
		var places []string
		for _, file := range files {
			places = append(places, place.FindAllString(read(t, file), -1)...)
		}
		quotes := quote.FindAllStringSubmatch(strings.Join(places, "\n"), -1)
		if len(quotes) < 30 {
			t.Errorf("found only %d quotations in %s", len(quotes), page)
		}
		for _, q := range quotes {
			for part := range strings.SplitSeq(q[1], "…") {
				if !strings.Contains(source.String(), strings.TrimSpace(part)) {
					t.Errorf("%s quotes %s, but %q is nowhere in the program", page, q[0], part)
				}
			}
		}
	}
}

// TestLogLinesHaveOneNode: the key "node" names the agent that wrote a line. A reader of JSON would lose that to a
// second one.
func TestLogLinesHaveOneNode(t *testing.T) {
	call := regexp.MustCompile(`\.(Debug|Info|Warn|Error|Log|commit)\((.*,\n)*.*"node", `)
	for _, file := range programFiles(t) {
		if found := call.FindString(read(t, file)); found != "" {
			t.Errorf("%s: %s…: another node is a \"peer\"", file, found)
		}
	}
}

// programFiles are the Go files without those of tests.
func programFiles(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(filesOf(t, ".go"), func(file string) bool {
		return strings.HasSuffix(file, "_test.go") || strings.HasPrefix(file, filepath.Join(root, "test"))
	})
}
