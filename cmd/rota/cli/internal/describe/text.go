// Package describe formats the jobs, runs and nodes that commands of several groups show. It makes no requests and
// keeps no state. Package render has the general tables, times and colors.
package describe

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Sentence ends text with a full stop unless it has an end.
func Sentence(text string) string {
	text = strings.TrimSpace(text)
	if text == "" || strings.HasSuffix(text, ".") || strings.HasSuffix(text, "?") || strings.HasSuffix(text, "!") {
		return text
	}
	return text + "."
}

// Few lists names, the first ones if there are many.
func Few(names []string) string { return model.Few(names, 5) }

// Pairs lists labels or parameters as KEY=VALUE, sorted by key.
func Pairs(m map[string]string) string {
	var parts []string
	for _, k := range slices.Sorted(maps.Keys(m)) {
		parts = append(parts, k+"="+m[k])
	}
	return strings.Join(parts, ", ")
}

// Joined joins two remarks with a semicolon. Either may be empty.
func Joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + "; " + b
}
