package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

// This file plays a random night with incidents, and derives from the records of the processes what is undone.

// nightJobs pass the params that distinguish their work as the first argument.
const nightJobs = `
job "backup" {
  param "mode" { default = "incremental" }
  schedule { cron = "30 * * * * *" }
  schedule {
    cron   = "0 */2 * * * *"
    params = { mode = "full" }
  }
  task "main" {
    command = "/bin/work"
    args    = ["mode=${params.mode}"]
  }
}
job "provision" {
  param "customer" { required = true }
  overlap    = "forbid"
  overlap_by = ["customer"]
  task "main" {
    command = "/bin/work"
    args    = ["customer=${params.customer}"]
  }
}
job "sync" {
  schedule { cron = "0 * * * * *" }
  task "main" { command = "/bin/work" }
}
job "flaky" {
  schedule { cron = "0 * * * * *" }
  task "main" {
    command = "/bin/work"
    retry { attempts = 2 }
  }
}`

// nightJobNames lists the jobs of nightJobs.
var nightJobNames = []string{"backup", "provision", "sync", "flaky"}

// workGroup is the work of a job with one set of params.
type workGroup struct{ job, params string }

// dueAt returns the groups that nightJobs schedule for a time.
func dueAt(t time.Time) (groups []workGroup) {
	switch {
	case t.Second() == 30:
		return []workGroup{{"backup", "mode=incremental"}}
	case t.Second() == 0 && t.Minute()%2 == 0:
		groups = append(groups, workGroup{"backup", "mode=full"})
		fallthrough
	case t.Second() == 0:
		groups = append(groups, workGroup{job: "sync"}, workGroup{job: "flaky"})
	}
	return groups
}

// What the records say about a piece of work.
const (
	workDone      = "done"
	workRunning   = "running"
	workFailed    = "failed"
	workCancelled = "cancelled"
	workMissed    = "missed"
)

// duty is a scheduled time, or a run that a person has started.
type duty struct {
	workGroup
	at        time.Time
	scheduled bool
	state     string
	successes int
}

func (w duty) String() string {
	return fmt.Sprintf("%s %s for %s (%s)", w.job, w.params, w.at.UTC().Format(time.TimeOnly), w.state)
}

func (w duty) isUndone() bool { return w.state != workDone && w.state != workRunning }

// night is a cluster whose jobs have accidents, which follow from a seed.
type night struct {
	*Cluster
	chat, hook *sendtest.Service
	seed       uint64
	rng        *rand.Rand
	began      time.Time
	// repaired makes all further work succeed.
	repaired atomic.Bool
}

func newNight(t *testing.T, seed uint64) *night {
	n := &night{seed: seed, rng: rand.New(rand.NewPCG(seed, 0))}
	n.Cluster = NewCluster(t, Options{Work: n.outcomeOf})
	n.Wait("the format", time.Minute, func() bool { return n.settings().Format == model.Format })
	services := n.addReceivers(model.ReceiverSpec{Name: "chat", Kind: model.ReceiverSlack}, model.ReceiverSpec{Name: "hook", Kind: model.ReceiverWebhook})
	n.chat, n.hook = services[0], services[1]
	content, diags := jobspec.Decode([]jobspec.Source{{Name: "night.hcl", Bytes: []byte(nightJobs)}}, jobspec.Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	n.runUntilSecond(50)
	n.began = time.Now()
	n.Apply(content.Jobs...)
	return n
}

// runUntilSecond lets time pass until the clock shows the given second.
func (n *night) runUntilSecond(second int) {
	at := time.Now().Truncate(time.Minute).Add(time.Duration(second) * time.Second)
	if !at.After(time.Now()) {
		at = at.Add(time.Minute)
	}
	n.Run(time.Until(at))
}

// outcomeOf decides what a process does. It depends only on the seed and the work, and not on the order of the starts.
func (n *night) outcomeOf(req proc.StartRequest) Outcome {
	job, quick := variable(req, "ROTA_JOB"), Outcome{After: time.Second}
	at, _ := time.Parse(time.RFC3339, variable(req, "ROTA_SCHEDULED_AT"))
	chance := rand.New(rand.NewPCG(n.seed, uint64(at.Unix())+uint64(len(job)))).IntN(100)
	failed := Outcome{After: time.Second, ExitCode: 1}
	switch {
	case n.repaired.Load():
	case job == "provision" && strings.HasPrefix(variable(req, "ROTA_RUN_ID"), "fails"):
		return failed
	case job == "backup" && (chance < 10 || chance < 60 && slices.Contains(req.Argv, "mode=full")):
		return failed
	case job == "flaky" && chance < 50 && variable(req, "ROTA_ATTEMPT") == "1":
		return failed
	case job == "sync" && chance < 20:
		return Outcome{After: 70 * time.Second}
	case job == "sync" && chance < 40:
		return Outcome{After: 24 * time.Hour}
	}
	return quick
}

// act does what happens at the second 20 of a minute: a person starts a run, and cancels a run that has hung.
func (n *night) act(minute int) {
	id := fmt.Sprint([]string{"fails", "works", "works"}[n.rng.IntN(3)], minute)
	params := map[string]string{"customer": []string{"acme", "beta", "zeta"}[n.rng.IntN(3)]}
	n.Propose(model.OpStartRun, func(now model.Time) any {
		return fsm.StartRun{At: now, ID: id, Job: jobNamed("provision"), Params: params}
	})
	n.cancelOlderThan(time.Duration(1+n.rng.IntN(2)) * time.Minute)
}

func (n *night) cancelOlderThan(age time.Duration) {
	for _, s := range n.Record.Starts() {
		if s.End.IsZero() && time.Since(s.Begin) > age {
			n.Propose(model.OpCancelRun, func(now model.Time) any { return fsm.CancelRun{At: now, ID: s.Ref.RunID} })
		}
	}
}

func (n *night) isIdle() bool {
	return !slices.ContainsFunc(n.Record.Starts(), func(s Start) bool { return s.End.IsZero() })
}

// works returns all work that was due so far, in the order of time.
func (n *night) works() (all []duty) {
	for at := n.began.Truncate(30 * time.Second).Add(30 * time.Second); at.Before(time.Now()); at = at.Add(30 * time.Second) {
		for _, group := range dueAt(at) {
			all = append(all, duty{workGroup: group, at: at, scheduled: true, state: workMissed})
		}
	}
	for _, s := range n.Record.Starts() {
		w := duty{workGroup: workGroup{s.Job, strings.Join(s.Argv[1:], "")}, at: s.Begin}
		if s.Job != "provision" {
			w.at, _ = time.Parse(time.RFC3339, s.ScheduledAt)
		}
		i := slices.IndexFunc(all, func(other duty) bool { return other.workGroup == w.workGroup && other.at.Equal(w.at) })
		if i < 0 {
			i, all = len(all), append(all, w)
		}
		switch s.Outcome {
		case "":
			all[i].state = workRunning
		case model.AttemptSucceeded:
			all[i].state = workDone
			all[i].successes++
		case model.AttemptFailed:
			all[i].state = workFailed
		default:
			all[i].state = workCancelled
		}
	}
	slices.SortStableFunc(all, func(a, b duty) int { return a.at.Compare(b.at) })
	return all
}

// openWork returns, for each group, the latest undone work that no success of that group has followed.
func openWork(all []duty) map[workGroup]duty {
	open := map[workGroup]duty{}
	for _, w := range all {
		if w.isUndone() {
			open[w.workGroup] = w
		} else if w.state == workDone {
			delete(open, w.workGroup)
		}
	}
	return open
}

// undoneTimes returns the scheduled times of a job that are undone.
func undoneTimes(all []duty, job string) []duty {
	return slices.DeleteFunc(slices.Clone(all), func(w duty) bool { return w.job != job || !w.scheduled || !w.isUndone() })
}
