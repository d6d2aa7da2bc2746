package platform

import (
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/cobra"
)

func TestLinuxOnlyExplainsItselfForAnyArguments(t *testing.T) {
	for _, args := range [][]string{{"agent"}, {"agent", "--data-dir", "x"}, {"agent", "--help"}} {
		root := &cobra.Command{Use: "rota"}
		root.AddCommand(LinuxOnly("agent", "Run a node"))
		root.SetOut(io.Discard)
		root.SetErr(io.Discard)
		root.SetArgs(args)
		if err := root.Execute(); err == nil || !strings.Contains(err.Error(), `"rota agent" requires Linux`) {
			t.Errorf("%q returned %v, want an error that names Linux", args, err)
		}
	}
}

func TestBrowserArgs(t *testing.T) {
	for _, c := range []struct {
		goos, chosen string
		want         []string
	}{
		{"linux", "", []string{"xdg-open"}},
		{"darwin", "", []string{"open"}},
		{"windows", "", []string{"rundll32", "url.dll,FileProtocolHandler"}},
		{"windows", "firefox", []string{"firefox"}},
	} {
		if diff := cmp.Diff(c.want, browserArgs(c.goos, c.chosen)); diff != "" {
			t.Errorf("%s with BROWSER=%q (-want +got):\n%s", c.goos, c.chosen, diff)
		}
	}
}
