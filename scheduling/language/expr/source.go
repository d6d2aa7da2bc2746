package expr

import (
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ReferenceSource returns the HCL source of a reference that a job's texts spell as name.
func ReferenceSource(name string) string {
	if secret, ok := model.SecretReference(name); ok {
		return SecretFunction + `("` + Escape(secret) + `")`
	}
	if task, ok := model.TaskReference(name); ok {
		return "tasks" + Step(task) + name[len("tasks.")+len(task):]
	}
	for _, root := range []string{"node.labels", "params"} {
		if key, ok := strings.CutPrefix(name, root+"."); ok {
			return root + Step(key)
		}
	}
	return name
}

// Step returns the source that selects a key of a map.
func Step(key string) string {
	if hclsyntax.ValidIdentifier(key) && !strings.ContainsRune(key, '\uFEFF') {
		return "." + key
	}
	return `["` + Escape(key) + `"]`
}

// Escape returns the source that stands for a text between the quotes of an HCL template. An interpolation may follow it.
func Escape(text string) string {
	var b strings.Builder
	for i, r := range text {
		switch {
		case r == '"' || r == '\\':
			b.WriteString(`\` + string(r))
		case r == '\n':
			b.WriteString(`\n`)
		case r < ' ', (r == '$' || r == '%') && (i+1 == len(text) || strings.IndexByte("{$%", text[i+1]) >= 0):
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
