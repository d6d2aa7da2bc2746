package script

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"
)

var (
	//go:embed runtime.bash
	runtimeSource string
	//go:embed background.bash
	backgroundSource string
)

// A library holds the bash functions that rewritten scripts call. bash would need two milliseconds to parse all of them.
type library struct {
	all         string
	definitions map[string]string
	// uses maps a function to the names with the prefix that it contains.
	uses map[string][]string
}

var theLibrary = sync.OnceValue(func() *library {
	l := &library{definitions: map[string]string{}, uses: map[string][]string{}}
	function, indentation := regexp.MustCompile(`(?m)^(_rota_\w+)\(\) \{(?:.*\}|(?s:\n.*?)\n\})\n`), regexp.MustCompile(`(?m)^ +`)
	for _, found := range function.FindAllStringSubmatch(runtimeSource+backgroundSource, -1) {
		name, definition := found[1], indentation.ReplaceAllString(found[0], "")
		l.all += definition
		l.definitions[name], l.uses[name] = definition, prefixedNames(definition)
	}
	return l
})

// neededBy returns the functions that a script names, directly or through other functions.
func (l *library) neededBy(code string) (needed []string) {
	for names := prefixedNames(code); len(names) > 0; names = names[1:] {
		if name := names[0]; l.definitions[name] != "" && !slices.Contains(needed, name) {
			needed, names = append(needed, name), append(names, l.uses[name]...)
		}
	}
	return needed
}

// define returns the definitions of some functions.
func (l *library) define(names []string) string {
	var text strings.Builder
	for _, name := range names {
		text.WriteString(l.definitions[name])
	}
	return text.String()
}

// prefixedNames returns the names in a text that begin with _rota_.
func prefixedNames(text string) (names []string) {
	for _, rest := range strings.Split(text, "_rota_")[1:] {
		names = append(names, "_rota_"+rest[:len(rest)-len(strings.TrimLeft(rest, "abcdefghijklmnopqrstuvwxyz_"))])
	}
	return names
}
