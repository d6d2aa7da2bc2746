package arch

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
)

var (
	codeBlock   = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	codeSpan    = regexp.MustCompile("`[^`\n]*`")
	link        = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading     = regexp.MustCompile(`(?m)^#+ +(.*)$`)
	linkInTitle = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	// mention is a document that a file names without a link, as comments and error texts do.
	mention = regexp.MustCompile(`\bdocs/[\w./-]+\.md(#[\w-]+)?`)
)

// TestLinks: every relative link of a document leads to a file that there is, and to one of its headings.
func TestLinks(t *testing.T) {
	for _, file := range filesOf(t, ".md") {
		for _, found := range link.FindAllStringSubmatch(withoutCode(read(t, file)), -1) {
			if target := found[1]; !strings.Contains(target, "://") && !strings.HasPrefix(target, "mailto:") {
				if err := follow(t, filepath.Dir(file), file, target); err != nil {
					t.Errorf("%s: %v", file, err)
				}
			}
		}
	}
}

// TestMentions: documents that code, scripts and settings name are there.
func TestMentions(t *testing.T) {
	for _, file := range filesOf(t, ".go", ".ts", ".tsx", ".html", ".hcl", ".j2", ".sh", ".yaml", ".yml", ".service", ".conf", ".txt", "Makefile") {
		for _, target := range mention.FindAllString(read(t, file), -1) {
			if err := follow(t, root, file, target); err != nil {
				t.Errorf("%s: %v", file, err)
			}
		}
	}
}

// follow looks for the target of a link from a file in dir.
func follow(t *testing.T, dir, file, target string) error {
	t.Helper()
	path, anchor, _ := strings.Cut(target, "#")
	path, err := url.PathUnescape(path)
	if err != nil {
		return err
	}
	if path = filepath.Join(dir, path); strings.HasPrefix(target, "#") {
		path = file
	}
	if _, err := os.Stat(path); err != nil {
		return fmt.Errorf("%s leads nowhere", target)
	}
	if anchor != "" && !slices.Contains(anchors(read(t, path)), anchor) {
		return fmt.Errorf("%s: the page has no such heading", target)
	}
	return nil
}

// anchors returns the names of a document's headings, as GitHub makes them.
func anchors(text string) []string {
	var all []string
	seen := map[string]int{}
	for _, found := range heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
		name := strings.Map(func(r rune) rune {
			switch {
			case r == ' ':
				return '-'
			case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
				return unicode.ToLower(r)
			}
			return -1
		}, linkInTitle.ReplaceAllString(strings.TrimSpace(found[1]), "$1"))
		if n := seen[name]; n > 0 {
			all = append(all, fmt.Sprintf("%s-%d", name, n))
		} else {
			all = append(all, name)
		}
		seen[name]++
	}
	return all
}

func TestAnchors(t *testing.T) {
	text := "# One `two`: three's\n```sh\n# no heading\n```\n## A_b-c\n## A_b-c\n## See [this](x.md)\n"
	want := []string{"one-two-threes", "a_b-c", "a_b-c-1", "see-this"}
	if got := anchors(text); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func withoutCode(text string) string {
	return codeSpan.ReplaceAllString(codeBlock.ReplaceAllString(text, ""), "")
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// filesOf lists the repository's files whose names end in one of these.
func filesOf(t *testing.T, ends ...string) []string {
	t.Helper()
	var files []string
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && slices.Contains([]string{".git", "bin", "dist", "node_modules", "testdata"}, d.Name()) && path != filepath.Join(root, "cmd/rota/dist") {
			return filepath.SkipDir
		}
		if d.Type().IsRegular() && slices.ContainsFunc(ends, func(end string) bool { return strings.HasSuffix(path, end) }) {
			files = append(files, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
