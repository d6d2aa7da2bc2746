package ui

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The type checker finds a text that has no translation. These tests find what it cannot.

const (
	chineseFile = "src/i18n/zh.ts"
	// laterFile has the texts that are loaded with the pages of a job and of a run.
	laterFile = "src/i18n/zhLater.ts"
)

// sources returns the files below a folder whose paths match, as one text.
func sources(t *testing.T, dir, pattern string) string {
	t.Helper()
	var all strings.Builder
	wanted := regexp.MustCompile(pattern)
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !wanted.MatchString(path) || (path == chineseFile || path == laterFile) && dir != path {
			return err
		}
		text, err := os.ReadFile(path)
		all.Write(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all.String()
}

// chinese returns the two tables of translations.
func chinese(t *testing.T) (texts, words map[string]string) {
	entry := regexp.MustCompile(`(?m)^  (?:"([^"]+)"|(\w+)):\s+"([^"]+)",$`)
	table := func(source string) map[string]string {
		entries := map[string]string{}
		for _, m := range entry.FindAllStringSubmatch(source, -1) {
			entries[m[1]+m[2]] = m[3]
		}
		if len(entries) < 100 {
			t.Fatalf("found only %d translations in a table of %s", len(entries), chineseFile)
		}
		return entries
	}
	first, second, _ := strings.Cut(sources(t, chineseFile, ""), "export const words")
	return table(first + sources(t, laterFile, "")), table(second)
}

// A page of the first load would show such a text in English until the other pages have been loaded.
func TestLaterTextsAreOnlyInLaterPages(t *testing.T) {
	all, later := sources(t, "src", `\.tsx?$`), sources(t, "src/pages", `^src/pages/(job|run)/`)
	later += sources(t, "src", `\.d\.ts$`) // declarations are in no bundle
	for _, m := range regexp.MustCompile(`(?m)^  (?:"([^"]+)"|(\w+)):`).FindAllStringSubmatch(sources(t, laterFile, ""), -1) {
		if quoted := `"` + m[1] + m[2] + `"`; strings.Count(all, quoted) != strings.Count(later, quoted) {
			t.Errorf("%s is used by other pages too: move it from %s to %s", quoted, laterFile, chineseFile)
		}
	}
}

func TestTextsAreUsedAndKeepTheirValues(t *testing.T) {
	texts, _ := chinese(t)
	code := sources(t, "src", `\.tsx?$`)
	namesOf := func(text string) []string {
		return slices.Compact(slices.Sorted(slices.Values(regexp.MustCompile(`\{\w+\}`).FindAllString(text, -1))))
	}
	for english, translated := range texts {
		if !strings.Contains(code, `"`+english+`"`) {
			t.Errorf("%q is translated and not used", english)
		}
		if !slices.Equal(namesOf(english), namesOf(translated)) {
			t.Errorf("%q and %q have different values", english, translated)
		}
	}
}

func TestWordsOfTheAPIAreTranslated(t *testing.T) {
	_, words := chinese(t)
	code := sources(t, "../../../fsm/model", `\.go$`) + sources(t, "../../api", `health\.go$`)
	constant := regexp.MustCompile(`(?m)^\t(?:Cause|Reason|Outcome|Attempt|Run|Task|Shard|Node|Trigger|Overlap|Check|Actor)[A-Z]\w*\s+(?:\w+\s+)?= "(\w+)"`)
	found := constant.FindAllStringSubmatch(code, -1)
	if len(found) < 80 {
		t.Fatalf("found only %d states, reasons and kinds", len(found))
	}
	for _, m := range found {
		if words[m[1]] == "" && !strings.Contains(m[0], "RunIf") {
			t.Errorf("%s has no word for %s", chineseFile, strings.Join(strings.Fields(m[0]), " "))
		}
	}
}
