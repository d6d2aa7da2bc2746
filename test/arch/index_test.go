package arch

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestIndexMatchesDirectories checks that the manual's index is the only page directly in docs, and that each of its
// sections links every page in the directory of the same name.
func TestIndexMatchesDirectories(t *testing.T) {
	docs := filepath.Join(root, "docs")
	linked := map[string][]string{} // by the section's heading in lower case
	for section := range strings.SplitSeq(read(t, filepath.Join(docs, "README.md")), "\n## ") {
		title, _, _ := strings.Cut(strings.ToLower(section), "\n")
		for _, found := range link.FindAllStringSubmatch(section, -1) {
			linked[title] = append(linked[title], found[1])
		}
	}
	notSections := []string{"adr", "design", "examples", "monitoring", "zh"}
	pages := 0
	for _, file := range filesOf(t, ".md") {
		page, inManual := strings.CutPrefix(file, docs+"/")
		dir, _, _ := strings.Cut(page, "/")
		if !inManual || page == "README.md" || slices.Contains(notSections, dir) {
			continue
		}
		pages++
		if !slices.Contains(linked[dir], page) {
			t.Errorf("docs/%s must be in the directory of a section of the index, and that section must link it", page)
		}
	}
	if pages < 50 {
		t.Errorf("found only %d pages", pages)
	}
}
