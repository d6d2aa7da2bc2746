package cli

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func usedDataDir(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "node-id"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestHoldChecksTheFormat(t *testing.T) {
	const newest = model.Format
	for _, tt := range []struct {
		cluster, format, code int // a cluster of format 0 refuses the request
		stderr                string
	}{
		{newest - 1, 99, app.ExitUsage, "would have no effect"},
		{newest - 1, newest, app.ExitUsage, "use --format " + strconv.Itoa(newest-1)},
		{0, newest, app.ExitUsage, "would have no effect"},
		{0, newest - 1, app.ExitDone, ""},
		{newest, newest, app.ExitDone, ""},
		{newest, newest - 1, app.ExitDone, "a hold cannot lower it"},
		{newest - 2, newest - 1, app.ExitDone, "lets it rise"},
	} {
		settings := answer(200, map[string]int{"format": tt.cluster})
		if tt.cluster == 0 {
			settings = refuse(403, api.CodeForbidden, "forbidden")
		}
		serve(t, map[string]http.HandlerFunc{"GET /v1/settings": settings})
		dir := usedDataDir(t)
		got := execute(t.Context(), "", "upgrade", "hold", "--data-dir", dir, "--format", strconv.Itoa(tt.format))
		held, _ := formathold.Read(dir)
		if got.code != tt.code || (held != 0) != (tt.code == app.ExitDone) || !strings.Contains(got.stderr, tt.stderr) || (got.stderr == "") != (tt.stderr == "") {
			t.Errorf("%+v: holds %d, %v", tt, held, got)
		}
	}
}

func TestHoldUsesTheNodeOfTheConfigFile(t *testing.T) {
	srv := serve(t, map[string]http.HandlerFunc{"GET /v1/settings": answer(200, map[string]int{"format": 7})})
	dir := usedDataDir(t)
	root := New(Options{ConfiguredNode: func(file string) (string, app.LocalNode) {
		return filepath.Dir(file), func() (string, string) { return srv.URL, "" }
	}})
	var stderr strings.Builder
	Main(t.Context(), root, []string{"upgrade", "hold", "--config", filepath.Join(dir, "agent.hcl")}, strings.NewReader(""), io.Discard, &stderr)
	if held, err := formathold.Read(dir); held != 7 {
		t.Errorf("holds %d (%v), want 7: %s", held, err, &stderr)
	}
}
