package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
)

func TestHelpFitsTheTerminal(t *testing.T) {
	for _, cmd := range allCommands(newRoot()) {
		args := append(argsOf(cmd), "--help")
		piped := execute(t.Context(), "", args...).stdout
		for _, width := range []int{60, 80} {
			got := wrappedHelp(piped, render.Screen{Width: width})
			if !slices.Equal(strings.Fields(got), strings.Fields(piped)) || !strings.Contains(got, cmd.Example) {
				t.Errorf("%s at %d columns has other words or examples:\n%s", args, width, got)
			}
			for line := range strings.Lines(strings.Replace(got, cmd.Example, "", 1)) {
				line = strings.TrimSuffix(line, "\n")
				if render.Width(line) > width && !strings.HasPrefix(line, "  rota ") {
					t.Errorf("%s at %d columns: %s", args, width, line)
				}
			}
		}
	}
	if got, want := shown(t, 60, "help", "runs"), wrappedHelp(execute(t.Context(), "", "help", "runs").stdout, render.Screen{Width: 60}); got != want {
		t.Errorf("a terminal gets:\n%s", got)
	}
}

func TestShortNSuggestsNamespace(t *testing.T) {
	for command, want := range map[string]string{
		"runs -n payments": "use --namespace payments", "-n payments jobs": "use --namespace payments", "status -n payments x": "use --namespace NAME",
		"logs -n 5 x": "use --lines", "runs -n 5x": "must be a whole number",
	} {
		if got := execute(t.Context(), "", strings.Fields(command)...); got.code != app.ExitUsage || !strings.Contains(got.stderr, want) {
			t.Errorf("%s does not say %q: %s", command, want, got)
		}
	}
}
