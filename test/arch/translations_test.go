package arch

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// translationNote matches a page's title and the block quote that follows it.
var translationNote = regexp.MustCompile(`\A# .*\n\n((?:>.*\n)+)`)

// TestTranslations checks that each Chinese page begins with a note that says how it was made and links its English
// sources, and that each of its code blocks occurs in one of those sources. A change to an English example therefore
// fails until the translation follows.
func TestTranslations(t *testing.T) {
	pages, err := filepath.Glob(filepath.Join(root, "docs/zh/*.md"))
	if err != nil || len(pages) == 0 {
		t.Fatalf("found no translations: %v", err)
	}
	for _, page := range pages {
		t.Run(filepath.Base(page), func(t *testing.T) {
			text := read(t, page)
			note := translationNote.FindStringSubmatch(text)
			if note == nil {
				t.Fatal("the title is not followed by a note in a block quote")
			}
			for _, want := range []string{
				"由语言模型翻译", "未经人工审校", "以英文原文为准",
				"translated by a language model", "not been reviewed by a person", "English version prevails",
			} {
				if !strings.Contains(note[1], want) {
					t.Errorf("the note does not say %q", want)
				}
			}
			sources := link.FindAllStringSubmatch(note[1], -1)
			if len(sources) == 0 {
				t.Fatal("the note links no English page")
			}
			var english []string
			for _, source := range sources {
				english = append(english, codeBlock.FindAllString(read(t, filepath.Join(filepath.Dir(page), source[1])), -1)...)
			}
			for _, block := range codeBlock.FindAllString(text, -1) {
				if !slices.Contains(english, block) {
					t.Errorf("no English source has this code block; update the translation:\n%s", block)
				}
			}
		})
	}
}
