package sim

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// sharedFile is a file at a fixed path. The job export writes its day into it, and the job report reads it.
type sharedFile struct {
	mu      sync.Mutex
	content string
	// failing has "JOB DAY" for the processes that fail.
	failing []string
	reports []string
}

func (f *sharedFile) perform(req proc.StartRequest) Outcome {
	f.mu.Lock()
	defer f.mu.Unlock()
	job, day := variable(req, "ROTA_JOB"), variable(req, "ROTA_RUN_TIME")[8:10]
	switch {
	case slices.Contains(f.failing, job+" "+day):
		return Outcome{ExitCode: 1}
	case variable(req, "ROTA_TASK") == "prepare":
		return Outcome{After: 10 * time.Second}
	case job == "export":
		f.content = day
	default:
		f.reports = append(f.reports, day+" read "+f.content)
	}
	return Outcome{After: time.Second}
}

// TestAHealLetsReadersUseEachResult heals a job and its slow reader with one command.
func TestAHealLetsReadersUseEachResult(t *testing.T) {
	const (
		schedule = "schedule {\ncron = \"0 3 * * *\"\nnot_after = \"1999-12-31T00:00:00Z\"\n}\n"
		follows  = "after = [\"export\"]\n"
		read     = "task \"read\" {\ncommand = \"/bin/work\"\ndepends_on = [\"prepare\"]\n}\n"
		wait     = "task \"ready\" {\ndriver = \"wait\"\njob = \"export\"\ntimeout = \"1h\"\n}\n"
		prepare  = "task \"prepare\" {\ncommand = \"/bin/work\"\n%s}\n"
	)
	follower, waiter := follows+fmt.Sprintf(prepare, "")+read, schedule+wait+fmt.Sprintf(prepare, "depends_on = [\"ready\"]\n")+read
	for name, c := range map[string]struct {
		reader  string
		failing []string
		want    []string
	}{
		"a follower":                  {follower, []string{"export 01", "export 02"}, []string{"01 read 01", "02 read 02"}},
		"a waiter":                    {waiter, []string{"export 01", "export 02"}, []string{"01 read 01", "02 read 02"}},
		"a follower with a later day": {follower, []string{"export 01", "report 02"}, []string{"02 read 02", "01 read 01"}},
		// The earlier day replaces the file, so the later one needs an answer.
		"a waiter with a later day": {waiter, []string{"export 01", "report 02"}, []string{"01 read 01"}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				file := &sharedFile{failing: c.failing}
				cluster := NewCluster(t, Options{Nodes: 1, Stretch: 15, Work: file.perform})
				cluster.Wait("the format", time.Hour, func() bool { return cluster.settings().Format == model.Format })
				jobs := "job \"export\" {\n" + schedule + "task \"write\" {\ncommand = \"/bin/work\"\n}\n}\njob \"report\" {\n" + c.reader + "}\n"
				if out, code := cluster.commandLine(jobs, "apply", "-"); code != 0 {
					t.Fatal(out)
				}
				for _, day := range []string{"1999-12-01", "1999-12-02"} {
					for _, job := range []string{"export", "report"} {
						cluster.commandLine("", "backfill", job, "--from", day+"T00:00:00Z", "--to", day+"T12:00:00Z")
						cluster.Run(time.Minute)
					}
				}
				file.failing = nil
				out, _ := cluster.commandLine("", "heal", "--undone", "--from", "1999-12-01T00:00:00Z", "--yes")
				cluster.Run(5 * time.Minute)
				if !slices.Equal(file.reports, c.want) {
					t.Errorf("the reports are %q, want %q, after:\n%s", file.reports, c.want, out)
				}
			})
		})
	}
}
