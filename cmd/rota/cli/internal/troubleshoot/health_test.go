package troubleshoot

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestHealthKeepsTextAsText: what a job or a receiver has written means nothing to terminals, nor to Nagios.
func TestHealthKeepsTextAsText(t *testing.T) {
	const text = "a|b\n\x1b[2J end"
	h := api.ClusterHealth{Status: api.HealthDegraded, Summary: text, Findings: []api.Finding{
		{Text: text, Advice: text, Count: 9, Problems: []api.Problem{{Text: text}, {Text: text}}},
	}}
	var out strings.Builder
	err := writeHealth(&out, &h, render.Screen{})
	first, rest, _ := strings.Cut(out.String(), "\n")
	if err != nil || strings.ContainsAny(out.String(), "|\x1b") || !strings.HasSuffix(first, "end") || !strings.HasSuffix(rest, "and 7 more\n") {
		t.Errorf("%q, %v", out.String(), err)
	}
}
