package arch

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// goFile is the path of a Go file, and what follows if it is part of a host's name.
	goFile = regexp.MustCompile(`([\w./-]*\w\.go)\b(\.\w)?`)
	// codePath is the path of a package, or of another file beside the code.
	codePath = regexp.MustCompile(`(?:^|[^\w./:-])((?:cmd|fsm|membership|scheduling|test|transport)/[\w./-]*\w)`)
	// symbol is a name of the code, such as Store.Hash or conditionMet: letters of both cases.
	symbol = regexp.MustCompile("`(?:[A-Za-z]\\w*\\.)?([a-z]+[A-Z]\\w*|[A-Z]+[a-z]\\w*)`")
)

// everywhere are files that many packages have.
var everywhere = []string{"doc.go", "errors.go"}

// missingPaths returns the Go files and packages that a text names, by their path from the
// root of the repository, and that do not exist.
func missingPaths(text string, exists func(path string) bool) []string {
	var missing, paths []string
	for _, found := range goFile.FindAllStringSubmatch(text, -1) {
		if found[2] == "" {
			paths = append(paths, found[1])
		}
	}
	for _, found := range codePath.FindAllStringSubmatch(strings.ReplaceAll(text, " ./", " "), -1) {
		paths = append(paths, found[1])
	}
	for _, path := range paths {
		if !slices.Contains(everywhere, path) && !slices.Contains(missing, path) && !exists(path) {
			missing = append(missing, path)
		}
	}
	return missing
}

// designDocuments are the documents that speak of the code.
func designDocuments(t *testing.T) []string {
	t.Helper()
	docs := filepath.Join(root, "docs") + string(filepath.Separator)
	return slices.DeleteFunc(filesOf(t, ".md"), func(file string) bool {
		return !strings.HasPrefix(file, docs) && file != filepath.Join(root, "CONTRIBUTING.md")
	})
}

// TestNamedPaths: Go files and packages that a document names are there.
func TestNamedPaths(t *testing.T) {
	for _, file := range designDocuments(t) {
		for _, path := range missingPaths(read(t, file), func(path string) bool {
			dir := root
			if strings.HasPrefix(path, "../") { // the target of a link
				dir = filepath.Dir(file)
			}
			_, err := os.Stat(filepath.Join(dir, path))
			return err == nil
		}) {
			t.Errorf("%s names %s, which does not exist; paths begin at the root of the repository", file, path)
		}
	}
}

// TestNamedSymbols: names of types and functions in the chapters on design occur in the code.
func TestNamedSymbols(t *testing.T) {
	words := map[string]bool{}
	word := regexp.MustCompile(`\w+`)
	for _, file := range filesOf(t, ".go") {
		for _, w := range word.FindAllString(read(t, file), -1) {
			words[w] = true
		}
	}
	for _, file := range designDocuments(t) {
		if !strings.Contains(file, "/design/") && !strings.HasSuffix(file, "CONTRIBUTING.md") {
			continue
		}
		for _, found := range symbol.FindAllStringSubmatch(read(t, file), -1) {
			if !words[found[1]] {
				t.Errorf("%s names %s, which is nowhere in the code", file, found[0])
			}
		}
	}
}

// TestMissingPaths: the search finds what it is for.
func TestMissingPaths(t *testing.T) {
	there := []string{"fsm/fire.go", "fsm", "test/sim", "cmd/rota/agent"}
	text := "`fsm/fire.go`, `fire.go`, go test ./test/sim ./test/gone, see doc.go, vuln.go.dev, `scheduling/old`, " +
		"https://example.com/cmd/rota and `cmd/rota/agent`."
	got := missingPaths(text, func(path string) bool { return slices.Contains(there, path) })
	if want := []string{"fire.go", "test/gone", "scheduling/old"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestRuleNumbers: the protocol has every rule that comments name by its number.
func TestRuleNumbers(t *testing.T) {
	protocol := read(t, filepath.Join(root, "docs/design/protocol.md"))
	mention := regexp.MustCompile(`\b[Rr]ules? (\d+(?:(?:, | and | to |, and )\d+)*)`)
	number := regexp.MustCompile(`\d+`)
	found := 0
	for _, file := range filesOf(t, ".go") {
		for _, numbers := range mention.FindAllStringSubmatch(read(t, file), -1) {
			for _, n := range number.FindAllString(numbers[1], -1) {
				if found++; !strings.Contains(protocol, "\n**"+n+". ") {
					t.Errorf("%s names rule %s, which the protocol does not have", file, n)
				}
			}
		}
	}
	if found < 50 {
		t.Errorf("found only %d rules in the code", found)
	}
}
