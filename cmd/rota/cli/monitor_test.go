package cli

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestMonitor(t *testing.T) {
	const line = "level=INFO msg=\"job \x1b]0;x\x07\u202e\"\n"
	serve(t, map[string]http.HandlerFunc{
		"GET " + api.MonitorPath: func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.WriteString(w, r.Header.Get("Accept")+" "+r.URL.RawQuery+"\n"+line)
		},
	})
	for args, asked := range map[string]string{
		"monitor": "text/plain log_level=info\n",
		"monitor --log-level debug --node n2 --json": api.ChunkType + " log_level=debug&node=n2\n",
		"monitor -o json": api.ChunkType + " log_level=info\n",
	} {
		got := execute(t.Context(), "", strings.Fields(args)...)
		if got.stdout != asked+line || got.code != app.ExitFailed || !strings.Contains(got.stderr, "log stream ended") {
			t.Errorf("%s: %s", args, got)
		}
	}
	const clean = "text/plain log_level=info\nlevel=INFO msg=\"job �]0;x��\"\n"
	if got := shownUntil(t, app.ExitFailed, 80, "monitor"); got != clean {
		t.Errorf("a terminal gets %q, want %q", got, clean)
	}
}
