package cli

import (
	"strings"
	"testing"
)

func TestSilenceUsage(t *testing.T) {
	atHome(t)
	for args, want := range map[string]string{
		"silence":                     "name what to silence",
		"silence a --node s1":         "one target",
		"silence a --label team=data": "one target",
		"silence a b":                 "one target",
		"silence a 2h":                "--for 2h",
	} {
		if got := execute(t.Context(), "", strings.Fields(args)...); got.code != 2 || !strings.Contains(got.stderr, want) {
			t.Errorf("rota %s: %v, want %q", args, got, want)
		}
	}
}
