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

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api/glossary"
)

// The type checker finds a text that has no translation. These tests find what it cannot.

const wordsFile = "../../api/glossary/zh.json"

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

func TestEveryProblemHasASentence(t *testing.T) {
	sentences := sources(t, "src/i18n/problems-zh.ts", "")
	for _, kind := range model.ProblemKinds() {
		if !strings.Contains(sentences, "\n  "+kind+": ") {
			t.Errorf("src/i18n/problems-zh.ts has no sentence for the problem %s", kind)
		}
	}
	for _, event := range slices.Concat(model.JobEvents(), model.ClusterEvents()) {
		if glossary.Chinese()[event] == "" {
			t.Errorf("%s has no word for the event %s", wordsFile, event)
		}
	}
}

func TestWordsOfTheAPIAreTranslated(t *testing.T) {
	words := glossary.Chinese()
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

// TestSentencesUseTheGlossary checks the translations of the web UI, of the server and of notifications.
func TestSentencesUseTheGlossary(t *testing.T) {
	texts := sources(t, "src/i18n/zh", `\.json$`) + sources(t, "../../../scheduling/report/internal/translation", `chinese[a-z]*\.go$`) + sources(t, "../../../scheduling/notifier/send", `chinese\.go$`)
	pairs := regexp.MustCompile(`"([^"\n]+)": +"((?:[^"\\]|\\.)+)"`).FindAllStringSubmatch(texts, -1)
	notProse := regexp.MustCompile(`\{\w+\}|rota (settings )?[\w-]+|--\w+`)
	for _, term := range []string{"leader", "worker", "receiver", "provider", "namespace", "shard", "executor", "token", "quorum"} {
		english, chinese := regexp.MustCompile(`(?i)\b`+term+`s?\b`), glossary.Chinese()[term]
		chinese = strings.TrimPrefix(chinese, "通知") // a sentence about notifications need not repeat the word
		for _, pair := range pairs {
			if english.MatchString(notProse.ReplaceAllString(pair[1], "")) && (chinese == "" || !strings.Contains(pair[2], chinese)) {
				t.Errorf("%s does not translate %q as %q", pair[0], term, chinese)
			}
		}
	}
}
