package jobfiles

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func markdownOf(t *testing.T, p *plan) string {
	t.Helper()
	var b app.Output
	p.writeMarkdown(&b, p.entries(nil))
	return b.String()
}

func changing(changes ...api.SpecChange) *plan {
	return &plan{Plan: api.Plan{Jobs: []api.PlannedJob{{Job: model.JobKey{Namespace: "default", Name: "a"}, Action: api.PlanUpdate, Changes: changes}}}}
}

func TestTextCannotLeaveTheMarkdownBlock(t *testing.T) {
	const hostile = "```\n```\r```\n\n @all <b>\x1b[2J\n"
	p := changing(api.SpecChange{Path: hostile, Old: hostile + "old\n", New: hostile + hostile}, api.SpecChange{Path: "```", New: "```"})
	p.Warnings = []string{hostile}
	text := markdownOf(t, p)
	_, block, _ := strings.Cut(text, "```diff\n")
	lines := strings.FieldsFunc(block, func(r rune) bool { return r == '\n' || r == '\r' })
	for i, line := range lines {
		indent := len(line) - len(strings.TrimLeft(line, " "))
		if closes := indent < 4 && strings.HasPrefix(line[indent:], "```"); closes != (i == len(lines)-1) || strings.Contains(line, "\x1b") {
			t.Errorf("line %d of the block is %q:\n%s", i, line, text)
		}
	}
}

func TestMarkdownFitsInAComment(t *testing.T) {
	text := markdownOf(t, changing(api.SpecChange{Path: "one", New: strings.Repeat("x", 100_000)}, api.SpecChange{Path: "many", New: strings.Repeat("line\n", 100_000)}))
	if len(text) > 65_536 || !strings.Contains(text, "the rest of this line is not shown") || !strings.Contains(text, "```\n\n**") {
		t.Errorf("%d bytes, ending in %q", len(text), text[len(text)-200:])
	}
}
