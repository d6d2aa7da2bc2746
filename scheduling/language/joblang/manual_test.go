package joblang

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A row is what a table of the manual says about an attribute.
type row struct{ name, byDefault string }

var codeWord = regexp.MustCompile("`([a-z_]+)`")

// readPage returns a page of the manual, and the rows of its tables of attributes.
func readPage(t *testing.T, page string) (text string, rows []row) {
	t.Helper()
	content, err := os.ReadFile("../../../docs/" + page)
	if err != nil {
		t.Fatal(err)
	}
	var header []string
	for line := range strings.Lines(string(content)) {
		cells := strings.Split(line, " | ")
		switch {
		case !strings.HasPrefix(line, "|"):
			header = nil
		case header == nil:
			header = cells
		case strings.HasPrefix(header[0], "| attribute"):
			for _, name := range codeWord.FindAllStringSubmatch(cells[0], -1) {
				r := row{name: name[1], byDefault: "?"}
				if header[1] == "default" && len(cells) == len(header) {
					r.byDefault = strings.ReplaceAll(cells[1], "`", "")
				}
				rows = append(rows, r)
			}
		}
	}
	return string(content), rows
}

// The manual names every entry on its page, with all its values, and agrees about its default.
func TestManualDescribesEveryEntry(t *testing.T) {
	var manual string
	for _, e := range File().descendants() {
		text, _ := readPage(t, e.Page)
		if !strings.Contains(manual, text) {
			manual += text
		}
	}
	for _, e := range slices.Concat(File().descendants(), Functions(), References(), Find("dynamic").Children) {
		text, rows := readPage(t, e.Page)
		if !regexp.MustCompile("`" + regexp.QuoteMeta(e.Name) + "[` ]|\n +" + regexp.QuoteMeta(e.Name) + " +[={]").MatchString(text) {
			t.Errorf("%s does not name %s", e.Page, e.Path())
		}
		for _, value := range e.Values {
			if !strings.Contains(manual, `"`+value+`"`) && !strings.Contains(manual, "`"+value+"`") {
				t.Errorf("the manual does not name the value %s of %s", value, e.Path())
			}
		}
		rows = slices.DeleteFunc(rows, func(r row) bool { return r.name != e.Name })
		if len(rows) > 0 && !e.IsBlock() && !slices.ContainsFunc(rows, func(r row) bool { return agrees(e, r) }) {
			t.Errorf("the default of %s is %q, and %s says %q", e.Path(), e.Default, e.Page, rows)
		}
	}
}

// literal matches a default that is a plain value, and not a description.
var literal = regexp.MustCompile(`^(?:"[^"]*"|\d+|true|false|required)$`)

func agrees(e *Entry, r row) bool {
	own := e.Default
	if e.Required {
		own = "required"
	}
	return !literal.MatchString(r.byDefault) || r.byDefault == own || len(e.OnlyFor) > 0 && e.parent.Name == "notify"
}

func TestManualHasNoOtherAttributes(t *testing.T) {
	all := append(File().descendants(), Find("dynamic").Children...)
	pages := map[string]bool{}
	for _, e := range all {
		pages[e.Page] = true
	}
	for page := range pages {
		_, rows := readPage(t, page)
		for _, r := range rows {
			if named(all, r.name) == nil {
				t.Errorf("%s has a row for %s, which is not an attribute", page, r.name)
			}
		}
	}
}
