package ui

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The type checker finds a text that has no translation. These tests find what it cannot.

const wordsFile = "src/i18n/zh-words.ts"

// sources returns the files below a folder whose paths match, as one text.
func sources(t *testing.T, dir, pattern string) string {
	t.Helper()
	var all strings.Builder
	wanted := regexp.MustCompile(pattern)
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !wanted.MatchString(path) {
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

// chineseTexts returns the translations of all areas.
func chineseTexts(t *testing.T) map[string]string {
	t.Helper()
	texts := map[string]string{}
	for files := json.NewDecoder(strings.NewReader(sources(t, "src/i18n/zh", `\.json$`))); files.More(); {
		if err := files.Decode(&texts); err != nil {
			t.Fatal(err)
		}
	}
	if len(texts) < 100 {
		t.Fatalf("found only %d translations", len(texts))
	}
	return texts
}

// chineseWords returns the translations of the API's words.
func chineseWords(t *testing.T) map[string]string {
	t.Helper()
	words := map[string]string{}
	for _, m := range regexp.MustCompile(`(?m)^  (\w+): "([^"]+)",$`).FindAllStringSubmatch(sources(t, wordsFile, ""), -1) {
		words[m[1]] = m[2]
	}
	return words
}

func TestTextsAreUsedAndKeepTheirValues(t *testing.T) {
	texts := chineseTexts(t)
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

func TestEveryCauseHasASentence(t *testing.T) {
	sentences := sources(t, "src/i18n/zh-causes.ts", "")
	kinds := regexp.MustCompile(`(?m)^\s*(?:const )?Cause[A-Z]\w*\s+= "(\w+)"`).FindAllStringSubmatch(sources(t, "../../../fsm/model", `\.go$`), -1)
	if len(kinds) < 30 {
		t.Fatalf("found only %d kinds of causes", len(kinds))
	}
	for _, kind := range kinds {
		if !strings.Contains(sentences, "\n  "+kind[1]+": (") {
			t.Errorf("src/i18n/zh-causes.ts has no sentence for the cause %s", kind[1])
		}
	}
}

func TestWordsOfTheAPIAreTranslated(t *testing.T) {
	words := chineseWords(t)
	code := sources(t, "../../../fsm/model", `\.go$`) + sources(t, "../../api", `health\.go$`)
	constant := regexp.MustCompile(`(?m)^\t(?:Cause|Reason|Outcome|Attempt|Run|Task|Shard|Node|Trigger|Overlap|Check|Actor)[A-Z]\w*\s+(?:\w+\s+)?= "(\w+)"`)
	found := constant.FindAllStringSubmatch(code, -1)
	if len(found) < 80 {
		t.Fatalf("found only %d states, reasons and kinds", len(found))
	}
	for _, m := range found {
		if words[m[1]] == "" && !strings.Contains(m[0], "RunIf") {
			t.Errorf("%s has no word for %s", wordsFile, strings.Join(strings.Fields(m[0]), " "))
		}
	}
}
