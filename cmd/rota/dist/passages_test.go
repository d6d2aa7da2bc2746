package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// userPages returns the English pages of the manual that are written for users, without the generated reference.
func userPages(t *testing.T) (pages []string) {
	t.Helper()
	excluded := regexp.MustCompile(`^(reference/cli\.md$|adr/|design/|zh/)`)
	for _, file := range documents(t) {
		page, inManual := strings.CutPrefix(file, repository+"/docs/")
		if inManual && !excluded.MatchString(page) {
			pages = append(pages, readPage(t, page))
		}
	}
	return pages
}

// readPage returns the text of a page. Its path is relative to the manual's directory.
func readPage(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(repository + "/docs/" + page)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// A passage holds the pieces of code in one paragraph, list item or table row, or one line of an example.
type passage []string

var (
	codeBlock    = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	codeSpan     = regexp.MustCompile("`([^`]+)`")
	passageBreak = regexp.MustCompile(`\n\n|\n *(?:-|\d+\.) `)
)

// passagesOf divides a page into passages. The first heading of a table belongs to the first cell of each row, because
// a table of values has the name of their attribute there.
func passagesOf(page string) (all []passage) {
	for _, block := range codeBlock.FindAllString(page, -1) {
		for line := range strings.Lines(block) {
			all = append(all, passage{strings.TrimSpace(line)})
		}
	}
	for _, text := range passageBreak.Split(codeBlock.ReplaceAllString(page, ""), -1) {
		text = strings.TrimSpace(text)
		if !strings.HasPrefix(text, "|") {
			all = append(all, codeIn(text))
			continue
		}
		heading := firstCell(text)
		for row := range strings.Lines(text) {
			all = append(all, codeIn(row), codeIn(heading+firstCell(row)))
		}
	}
	return all
}

func firstCell(row string) string {
	cell, _, _ := strings.Cut(strings.TrimLeft(row, "| "), "|")
	return cell
}

func codeIn(text string) (code passage) {
	for _, span := range codeSpan.FindAllStringSubmatch(text, -1) {
		code = append(code, span[1])
	}
	return code
}

// documents reports whether the passage shows that an attribute or a block accepts a value. Either one piece of code
// gives the value to the attribute, or both stand alone. A value that is given to another attribute does not count.
func (p passage) documents(attribute, value string) bool {
	quoted := `"` + value + `"`
	isNamed := slices.Contains(p, attribute)
	for _, code := range p {
		name, rest, _ := strings.Cut(code, " ")
		isAssigned := name == attribute && strings.Contains(rest, quoted)
		isInList := strings.HasPrefix(code, "[") && strings.Contains(code, quoted)
		standsAlone := code == value || code == quoted || isInList
		if isAssigned || isNamed && standsAlone {
			return true
		}
	}
	return false
}

func TestValueMustBeCodeNearItsAttribute(t *testing.T) {
	for page, want := range map[string]bool{
		"Set `overlap`\nto `\"allow\"`.":                                  true,
		"Set `overlap = \"allow\"`.":                                      true,
		"The default of `overlap` is `[\"allow\"]`.":                      true,
		"```hcl\n  overlap = \"allow\"\n```":                              true,
		"| attribute | meaning |\n|---|---|\n| `overlap` | `allow` |":     true,
		"| `overlap` | meaning |\n|---|---|\n| `\"allow\"` | Both run. |": true,

		"`overlap` can allow that.":                                          false,
		"Set `overlap`.\n\nUse `\"allow\"`.":                                 false,
		"Notes:\n- Set `overlap`.\n- Use `\"allow\"`.":                       false,
		"Set `overlap` and `policy = \"allow\"`.":                            false,
		"Set `overlap_by = \"allow\"`.":                                      false,
		"```hcl\noverlap = \"queue\"\npolicy = \"allow\"\n```":               false,
		"| attribute | meaning |\n|---|---|\n| `overlap` | |\n| `allow` | |": false,
		"| `overlap` | meaning |\n|---|---|\n| `queue` | Not `allow`. |":     false,
	} {
		got := slices.ContainsFunc(passagesOf(page), func(p passage) bool { return p.documents("overlap", "allow") })
		if got != want {
			t.Errorf("got %t, want %t for the page:\n%s", got, want, page)
		}
	}
}
