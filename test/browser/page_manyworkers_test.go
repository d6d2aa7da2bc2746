package browser

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// noProcesses is the process manager of a worker that never gets work.
type noProcesses struct{ proc.Processes }

func (noProcesses) Contact(context.Context, int64) error        { return nil }
func (noProcesses) List(context.Context) ([]proc.Status, error) { return nil, nil }
func (noProcesses) Forget(context.Context, ...string) error     { return nil }
func (noProcesses) Close(context.Context) error                 { return nil }

// startIdleWorkers runs workers named REGION-000 and so on inside the test process. It returns a function that stops them.
func (s *site) startIdleWorkers(region string, count int, tokenFlags ...string) (stop func()) {
	token := s.JoinToken(region, append([]string{"--namespace", "default", "--region", region}, tokenFlags...)...)
	workers := make([]*agent.Worker, count)
	dir := s.t.TempDir()
	stop = sync.OnceFunc(func() {
		var stopping sync.WaitGroup
		for _, w := range workers {
			if w != nil {
				stopping.Go(func() { _ = w.Stop(context.Background()) }) // the server may have stopped already
			}
		}
		stopping.Wait()
	})
	s.t.Cleanup(stop)
	var starting sync.WaitGroup
	for i := range workers {
		starting.Go(func() {
			name := fmt.Sprintf("%s-%03d", region, i)
			cfg := config.Config{Name: name, DataDir: filepath.Join(dir, name), TokenFile: token, Join: s.HTTPAddrs()}
			var err error
			if workers[i], err = agent.StartWorker(context.Background(), cfg, agent.Seams{
				Build: api.Version{Version: "simulated"}, Logger: slog.New(slog.DiscardHandler), ItemsDir: cfg.DataDir, NoDiskWatch: true,
				Processes: func(func(proc.Result)) (agent.Processes, error) { return noProcesses{}, nil },
			}); err != nil {
				s.t.Error(err)
			}
		})
	}
	starting.Wait()
	return stop
}

//rota:suite long
func TestManyWorkersPage(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}})
	s.startIdleWorkers("north", 105, "--label", "gpu=yes", "--label", "os=debian")
	stopSouth := s.startIdleWorkers("south", 6, "--label", "os=debian")
	s.awaitSessions()
	s.browser.Allow(strings.Replace(s.base, "http:", "https:", 1))
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(s.base + "/ui/nodes")
	enterToken(tab, s.token("vera", "--role", "admin"))
	tab.WaitText(".worker-totals", "Workers: 111 of 111 ready")
	stopSouth()
	tab.WaitText(".worker-totals", "Workers: 105 of 111 ready")
	tab.WaitText("main .table", "no jobs")
	tab.WaitText(".workers .pager", "Showing 100 of 111 workers")
	keepPicture(tab, "many-workers")

	expectFirstRow := func(name string) {
		t.Helper()
		tab.WaitFor(name+" at the top", fmt.Sprintf(`document.querySelector(".workers tbody tr a")?.textContent === %q`, name))
	}
	tab.Run(`document.querySelector(".workers .table").scrollTo(0, 1e6)`)
	tab.WaitText(".workers tbody", "north-099")
	tab.ClickText(".worker-totals a", "north")
	expectFirstRow("north-000")
	tab.Back()
	tab.WaitText(".workers .pager", "Showing 100 of 111 workers")
	tab.ClickText(".workers .pager a", "Next page")
	expectFirstRow("north-100")
	tab.WaitText(".workers .pager", "Showing 11 of 111 workers")
	tab.WaitText(".workers tbody", "expired")
	expectEval(t, tab, `[...document.querySelectorAll(".workers td")].filter((cell) => cell.scrollWidth > cell.clientWidth).length`, 0)
	keepPicture(tab, "many-workers-last-page")

	tab.Click(".workers input[name=label]")
	tab.Type("gpu=yes os=debian")
	tab.WaitText(".workers .pager", "Showing 100 of 105 workers")
	expectFirstRow("north-000")
	tab.Click(".workers input[name=q]")
	tab.Type("-104")
	expectFirstRow("north-104")
	tab.WaitText(".workers .pager", "Showing 1 of 1 worker")

	tab.ClickText(".worker-totals a", "6")
	expectFirstRow("south-000")
	tab.WaitText(".workers .pager", "Showing 6 of 6 workers")
	if found := tab.Axe(); len(found) > 0 {
		t.Errorf("violations of accessibility: %q", found)
	}
	keepPicture(tab, "many-workers-unreachable")
}

// Activity is part of proc.Processes. No output is observed.
func (noProcesses) Activity(context.Context, string) (model.Activity, error) {
	return model.Activity{}, proc.ErrUnknown
}

// Updates is part of proc.Processes. No attempt reports progress.
func (noProcesses) Updates(context.Context) ([]proc.Update, error) { return nil, nil }
