package troubleshoot

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestHealthKeepsTextAsText: what a job or a receiver has written means nothing to terminals, nor to Nagios.
func TestHealthKeepsTextAsText(t *testing.T) {
	const text = "a|b\n\x1b[2J end"
	h := api.ClusterHealth{Status: api.HealthDegraded, Summary: text, Findings: []api.Finding{
		{Text: text, Advice: text, Count: 9, Problems: []api.Problem{{Text: text}, {Text: text}}},
	}}
	var out app.Output
	writeHealth(&out, &h)
	first, rest, _ := strings.Cut(out.String(), "\n")
	if strings.ContainsAny(out.String(), "|\x1b") || !strings.HasSuffix(first, "end") || !strings.HasSuffix(rest, "and 7 more\n") {
		t.Errorf("%q", out.String())
	}
}
