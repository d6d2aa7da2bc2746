package sim

import (
	"bytes"
	"context"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file has the jobs and the faults of TestAdviceDoesAllWorkOnce.

const (
	// weekZone is the zone of the jobs. They are all due between 09:00 and 10:00, and the date in UTC changes at 09:30.
	weekZone = "Australia/Darwin"
	// weekDays is the number of days with faults. The cluster is switched off between their working hours, which saves time.
	weekDays = 6
	// weekStep is the time between two possible scheduled times. Faults happen halfway between them.
	weekStep    = 5 * time.Minute
	weekStretch = 15
	// weekWork is the duration of each process.
	weekWork = 20 * time.Second
	skipExit = 99
)

// weekJobs is completed by week.file. WORK gives a task the arguments that say what work it does.
const weekJobs = `
job "billing" {
  COMMON
  schedule { cron = "10 9 * * *" }
  task "prepare" {
    WORK]
  }
  task "charge" {
    depends_on = ["prepare"]
    shards { items = ["acme", "bolt", "cork"] }
    WORK, "item=${shard.item}"]
  }
  task "report" {
    depends_on = ["charge"]
    WORK]
  }
}
job "load" {
  COMMON
  schedule { cron = "*/10 9 * * *" }
  task "ready" {
    exit_codes { skip = [99] }
    WORK]
  }
  task "load" {
    depends_on = ["ready"]
    WORK, "since=${SINCE}"]
  }
}
job "orders" {
  COMMON
  schedule { cron = "5 9 * * *" }
  task "export" {
    exit_codes { skip = [99] }
    WORK]
  }
}
job "customers" {
  COMMON
  schedule { cron = "45 9 * * *" }
  task "export" {
    WORK]
  }
}
job "audit" {
  COMMON
  schedule { cron = "30 9 * * *" }
  task "billed" {
    driver  = "wait"
    job     = "billing"
    time    = timeadd(run.time, "-20m")
    timeout = "4m"
  }
  task "check" {
    depends_on = ["billed"]
    WORK]
  }
}
job "ship" {
  FOLLOWER
  after = ["orders"]
  task "ship" {
    WORK]
  }
}
job "join" {
  FOLLOWER
  after = ["orders", "customers"]
  # AFTER_WHEN
  task "join" {
    WORK]
  }
}
`

// weekJob describes one of weekJobs. minutes are those of its schedule, and parts lists its tasks and shards.
type weekJob struct {
	name    string
	minutes []int
	parts   []string
}

var weekJobList = []weekJob{
	{"billing", []int{10}, []string{"prepare", "charge acme", "charge bolt", "charge cork", "report"}},
	{"load", []int{0, 10, 20, 30, 40, 50}, []string{"ready", "load"}},
	{"orders", []int{5}, []string{"export"}},
	{"customers", []int{45}, []string{"export"}},
	{"audit", []int{30}, []string{"check"}},
	{"ship", nil, []string{"ship"}},
	{"join", nil, []string{"join"}},
}

// week is a cluster that runs weekJobs, and what the test has done to it.
type week struct {
	*Cluster
	seed       uint64
	rng        *rand.Rand
	zone       *time.Location
	chat, hook *sendtest.Service
	// began and ended bound the time with faults.
	began, ended time.Time
	pauses       map[string][]interval
	kills        map[string][]time.Time
	// story lists the faults, and the commands with their output.
	story []string

	// repaired ends the failures and the skips.
	repaired atomic.Bool

	mu    sync.Mutex
	tries map[string]int
	// skips has the attempts that have exited with skipExit.
	skips map[model.AttemptRef]bool
}

type interval struct{ from, to time.Time }

func newWeek(t *testing.T, seed uint64) *week {
	zone, err := time.LoadLocation(weekZone)
	if err != nil {
		t.Fatal(err)
	}
	w := &week{seed: seed, rng: rand.New(rand.NewPCG(seed, 2)), zone: zone, pauses: map[string][]interval{}, kills: map[string][]time.Time{},
		tries: map[string]int{}, skips: map[model.AttemptRef]bool{}}
	nodes := 1 // a single node is three times as fast
	if seed%5 == 0 {
		nodes = 3
	}
	w.Cluster = NewCluster(t, Options{Nodes: nodes, Stretch: weekStretch, Work: w.outcomeOf})
	w.Wait("the format", time.Hour, func() bool { return w.settings().Format == model.Format })
	services := w.addReceivers(model.ReceiverSpec{Name: "chat", Kind: model.ReceiverSlack}, model.ReceiverSpec{Name: "hook", Kind: model.ReceiverWebhook})
	w.chat, w.hook = services[0], services[1]
	w.nextMorning()
	w.began = time.Now().In(zone)

	file := w.file()
	out, code := w.rotaWith(file, "apply", "-")
	if code != 0 && strings.Contains(out, `"same_day"`) {
		out, code = w.rotaWith(strings.Replace(file, "# AFTER_WHEN", `after_when = "same_day"`, 1), "apply", "-")
	}
	if code != 0 {
		t.Fatal(out)
	}
	return w
}

// file returns the job file. The seed selects the kind of last success, and how soon runs and outcomes go to the archive.
func (w *week) file() string {
	history := []string{"history { runs = 1 }", "history {\nruns = 1\noutcomes = \"36h\"\n}", ""}[w.seed%3]
	follower := history + "\nparam \"dry_run\" { default = \"false\" }"
	return strings.NewReplacer(
		"COMMON", follower+"\ntimezone = \""+weekZone+"\"", "FOLLOWER", follower,
		"SINCE", []string{model.LastSuccessReference, model.TaskLastSuccessReference}[w.seed%2],
		"WORK", `command = "/bin/work"`+"\n"+`args = ["time=${run.time}", "dry=${params.dry_run}"`,
	).Replace(weekJobs)
}

func (w *week) notef(format string, args ...any) {
	w.story = append(w.story, time.Now().UTC().Format(time.RFC3339)+" "+fmt.Sprintf(format, args...))
}

// rota runs a command of the real command line, and returns all that it has printed, and its exit code.
func (w *week) rota(args ...string) (string, int) { return w.rotaWith("", args...) }

func (w *week) rotaWith(stdin string, args ...string) (string, int) {
	w.Wait("a leader", w.scale(time.Minute), w.settled)
	root := cli.New(cli.Options{NoCompletion: true, NewClient: func(string) (*api.Client, error) {
		return api.NewClientOver("http://"+w.Leader().IP+":7700", w.Net.dialer(clientIP, nil))
	}})
	var stdout, stderr bytes.Buffer
	code := cli.Main(context.Background(), root, args, strings.NewReader(stdin), &stdout, &stderr)
	out := stdout.String() + stderr.String()
	w.notef("$ rota %s\n%s", strings.Join(args, " "), out)
	return out, code
}

// deed is one process, described by its arguments and its result.
type deed struct {
	Start
	// part is the task, followed by the item if it has one.
	part string
	// time is run.time, in the zone in which the task has received it.
	time time.Time
	dry  bool
}

func deedOf(s Start) deed {
	text, _ := s.told("time")
	item, _ := s.told("item")
	at, _ := time.Parse(time.RFC3339, text)
	return deed{Start: s, part: strings.TrimSpace(s.Ref.Task + " " + item), time: at, dry: slices.Contains(s.Argv, "dry=true")}
}

// outcomeOf decides what a process does. It depends on the seed, the work and the number of earlier tries.
func (w *week) outcomeOf(req proc.StartRequest) Outcome {
	d := deedOf(Start{Argv: req.Argv, Job: variable(req, "ROTA_JOB"), Ref: model.AttemptRef{Task: variable(req, "ROTA_TASK")}})
	work := fmt.Sprint(d.Job, d.part, d.time.Unix(), d.dry)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.tries[work]++
	hash := fnv.New64a()
	fmt.Fprint(hash, work, w.tries[work])
	chance := rand.New(rand.NewPCG(w.seed, hash.Sum64())).IntN(100)
	maySkip, isScheduled := d.Job == "orders" || d.part == "ready", d.time.Truncate(weekStep).Equal(d.time)
	switch {
	case maySkip && !isScheduled && !d.dry, maySkip && chance >= 88 && !w.repaired.Load():
		ref, _ := fsm.ParseAttemptRef(req.ID)
		w.skips[ref] = true
		return Outcome{After: weekWork, ExitCode: skipExit}
	case chance < 25 && (d.Job != "billing" || chance < 12) && !w.repaired.Load():
		return Outcome{After: weekWork, ExitCode: 1}
	}
	return Outcome{After: weekWork}
}

// nextMorning switches the cluster off until shortly before the next working hour.
func (w *week) nextMorning() {
	year, month, day := time.Now().In(w.zone).Date()
	morning := time.Date(year, month, day+1, 9, 0, 0, 0, w.zone).Add(-weekStep / 2)
	w.outage(w.Nodes(), time.Until(morning)-weekStep)
	w.Run(time.Until(morning))
}

// suffer injects random faults for some days, and then repairs the jobs and ends all pauses.
func (w *week) suffer() {
	for day := range weekDays {
		if day > 0 {
			w.nextMorning()
		}
		for evening := time.Now().Add(time.Hour + weekStep); time.Now().Before(evening); {
			w.act()
			w.Run(time.Until(time.Now().Add(weekStep/2 + time.Second).Truncate(weekStep).Add(weekStep / 2)))
		}
	}
	w.ended = time.Now()
	w.repaired.Store(true)
	for _, job := range weekJobList {
		w.setPaused(job.name, false)
	}
}

func (w *week) act() {
	job := weekJobList[w.rng.IntN(len(weekJobList))]
	switch chance := w.rng.IntN(100); {
	case chance < 8:
		nodes := w.Nodes()
		if chance >= 3 {
			nodes = nodes[w.rng.IntN(len(nodes)):][:1]
		}
		w.Run(weekStep/2 + time.Duration(w.rng.IntN(70)-10)*time.Second) // a process is often running then
		w.outage(nodes, time.Duration(1+w.rng.IntN(40))*time.Minute)
		w.Run(weekStep)
	case chance < 15:
		w.setPaused(job.name, true)
	case chance < 25 && job.minutes != nil && job.name != "audit": // it would wait for a time that does not exist
		w.rota("run", job.name, "--param", "dry_run=true")
	case chance < 33:
		w.rota("run", "orders") // it has nothing to export, and skips
	case chance < 50:
		w.runByHand(job)
	default:
		w.setPaused(job.name, false)
	}
}

// outage kills nodes, and starts them again after the given time.
func (w *week) outage(nodes []*Node, length time.Duration) {
	for _, n := range nodes {
		w.notef("%s is killed for %s", n.Name, length)
		w.kills[n.Name] = append(w.kills[n.Name], time.Now())
		n.Kill()
	}
	w.Run(length)
	for _, n := range nodes {
		n.Start()
	}
}

func (w *week) setPaused(job string, paused bool) {
	pauses := w.pauses[job]
	switch isPaused := len(pauses) > 0 && pauses[len(pauses)-1].to.IsZero(); {
	case paused && !isPaused:
		w.rota("pause", job)
		w.pauses[job] = append(pauses, interval{from: time.Now()})
	case !paused && isPaused:
		w.rota("resume", job)
		pauses[len(pauses)-1].to = time.Now()
	}
}

// runByHand starts a run for a past time of a job, if there is one of which no part has succeeded.
func (w *week) runByHand(job weekJob) {
	deeds := w.deeds()
	times := slices.DeleteFunc(w.timesOf(job, time.Now()), func(at time.Time) bool {
		return slices.ContainsFunc(deeds, func(d deed) bool {
			return d.Job == job.name && d.time.Equal(at) && (d.Outcome == model.AttemptSucceeded || d.End.IsZero())
		})
	})
	if len(times) > 0 {
		w.rota("run", job.name, "--time", times[w.rng.IntN(len(times))].Format(time.RFC3339))
	}
}

// timesOf returns the scheduled times of a job from the start of the week until the given time.
func (w *week) timesOf(job weekJob, until time.Time) (times []time.Time) {
	for at := w.began.Add(weekStep).Truncate(weekStep); at.Before(until); at = at.Add(weekStep) {
		if at.Hour() == 9 && slices.Contains(job.minutes, at.Minute()) {
			times = append(times, at)
		}
	}
	return times
}

// deeds returns the processes that have done real work, or tried to.
func (w *week) deeds() (deeds []deed) {
	for _, s := range w.Record.Starts() {
		if d := deedOf(s); !d.dry {
			deeds = append(deeds, d)
		}
	}
	return deeds
}
