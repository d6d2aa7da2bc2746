package cli

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	wholeCrontab  = "@daily /bin/true\n"
	brokenCrontab = wholeCrontab + "\x1b[31m 99 * * * /bin/false\n"
)

func importing(t *testing.T, stdin, args string) result {
	return execute(t.Context(), stdin, strings.Fields("import crontab --node web1 --timezone UTC "+args)...)
}

func TestImportPrints(t *testing.T) {
	r := importing(t, wholeCrontab, "-")
	if checked := execute(t.Context(), r.stdout, "validate", "-"); r.code != app.ExitDone || r.stderr+checked.stderr != "" || checked.code != app.ExitDone {
		t.Error(r, checked)
	}
	r = importing(t, brokenCrontab, "-")
	if r.code != app.ExitFailed || !strings.HasPrefix(r.stderr, "<stdin>:2: left out: ") || !strings.Contains(r.stdout, "/bin/false") || strings.Contains(r.String(), "\x1b") {
		t.Error(r)
	}
	for _, args := range []string{"", "- --host", "- --systemd", "- --anywhere", "- --partial", "- --kind root", "/nothing", "--host --root /nothing"} {
		if r := importing(t, wholeCrontab, args); r.code != app.ExitUsage || r.stdout != "" {
			t.Errorf("%s: %s", args, r)
		}
	}
}

func TestImportWritesAFolder(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "jobs")
	if r := importing(t, wholeCrontab, "- --out "+dir); r.code != app.ExitDone || execute(t.Context(), "", "validate", dir).code != app.ExitDone {
		t.Error(r)
	}
	if r := importing(t, wholeCrontab, "- --out "+dir); r.code != app.ExitUsage {
		t.Errorf("it wrote over a file: %s", r)
	}
}

func TestImportApplies(t *testing.T) {
	puts := make(chan api.PutJobs, 1)
	serve(t, map[string]http.HandlerFunc{"PUT /v1/jobs": func(w http.ResponseWriter, r *http.Request) {
		var put api.PutJobs
		if err := json.NewDecoder(r.Body).Decode(&put); err != nil {
			t.Error(err)
		}
		puts <- put
		answer(http.StatusOK, putResults())(w, r)
	}})
	if r := importing(t, brokenCrontab, "- --apply"); r.code != app.ExitFailed || len(puts) > 0 || !strings.Contains(r.stderr, "--partial") {
		t.Fatal(r)
	}
	if r := importing(t, brokenCrontab, "- --apply --partial --shadow --namespace ops"); r.code != app.ExitFailed || len(puts) != 1 {
		t.Fatal(r)
	}
	if put := <-puts; len(put.Jobs) != 1 || put.Jobs[0].Namespace != "ops" || !put.Shadow {
		t.Errorf("%+v", put)
	}
}
