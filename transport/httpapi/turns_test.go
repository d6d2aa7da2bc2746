package httpapi

import (
	"net/http"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// TestReadsTakeTurns gives each processor of the readers to other work, and checks which requests wait for it.
func TestReadsTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, run := withRun(t, 1)
		w.logs.text = "hello\n"
		w.api.cfg.Backups = &fakeBackups{store: w.store}
		w.api.rewire()
		for path, waits := range map[string]bool{
			"/v1/runs/RUN/logs": true, "/v1/runs/RUN/matches?grep=x": true, "/v1/runs?per_page=1000": true,
			"/v1/jobs/a/source": true, "/v1/account": true, api.BackupPath + "?stale": true, "/healthz": false, "/readyz": false,
		} {
			const busyFor = 50 * time.Millisecond
			for range max(1, runtime.GOMAXPROCS(0)/2) {
				go func() {
					_ = limits.Do(w.api.limits.Processors.Admit(t.Context(), "other", "other"), func() error {
						<-time.After(busyFor)
						return nil
					})
				}()
			}
			synctest.Wait()
			began := time.Now()
			rec := w.call("GET", strings.Replace(path, "RUN", run, 1), nil)
			if took := time.Since(began); rec.Code != http.StatusOK || (took >= busyFor) != waits {
				t.Errorf("%s: status %d after %s: %.200q", path, rec.Code, took, rec.Body)
			}
			<-time.After(busyFor)
		}
	})
}
