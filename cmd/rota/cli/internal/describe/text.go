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
func Few(names []string) string { return FewOf(names, len(names)) }

// FewOf is like Few for a list of total names, of which only the first are known.
func FewOf(first []string, total int) string {
	all := make([]string, max(total, len(first))) // model.Few only counts the names that it omits
	copy(all, first)
	return model.Few(all, min(len(first), model.MaxCauseItems))
}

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
