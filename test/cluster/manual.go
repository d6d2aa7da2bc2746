package cluster

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

var codeBlock = regexp.MustCompile("(?ms)^```\\w+\n(.*?)^```$")

// CodeBlocks returns the code blocks of a section in a Markdown file. It ends the test unless there are count blocks,
// so that a new block is not left untested.
func CodeBlocks(t testing.TB, file, heading string, count int) (blocks []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "# "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n##")
	for _, match := range codeBlock.FindAllStringSubmatch(section, -1) {
		blocks = append(blocks, match[1])
	}
	if len(blocks) != count {
		t.Fatalf("the section %q of %s has %d code blocks, want %d", heading, file, len(blocks), count)
	}
	return blocks
}
