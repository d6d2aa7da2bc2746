package check

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Check judges the evidence. It changes nothing of it, and may be called from
// many goroutines.
func Check(e Evidence) *Verdict {
	c := &checker{
		Evidence: e, due: map[fireKey]bool{}, wanted: map[fireKey]uint64{}, fires: map[fireKey][]model.Fire{},
		begun: map[fireKey][]Process{}, madeUp: map[fireKey][]Process{}, shards: map[string][]Process{},
		attempts: map[string]Attempt{}, terms: map[model.JobKey]Terms{}, runs: map[string]model.Run{},
		found: Verdict{Skipped: map[string]int{}},
	}
	c.index()
	for _, d := range e.Due {
		c.found.Due += len(d.Instants)
		for _, at := range d.Instants {
			c.instant(fireKey{d.Job, at})
		}
		c.undue(d)
	}
	c.times()
	c.together()
	c.exclusive()
	c.history()
	c.replicas()
	c.recovery()
	c.followers()
	c.makeUps()
	c.restored()
	slices.Sort(c.found.Late)
	return &c.found
}

// fireKey is the key of a fire.
type fireKey struct {
	job model.JobKey
	at  model.Time
}

// checker holds the evidence by key.
type checker struct {
	Evidence
	due map[fireKey]bool
	// wanted are those of due at which a schedule is in no blackout, with the version of
	// their job.
	wanted map[fireKey]uint64
	fires  map[fireKey][]model.Fire
	// begun and shards hold the processes in the order of their begins.
	// begun has those of the runs that a schedule has created, and madeUp those of the runs of a heal or a backfill.
	begun    map[fireKey][]Process
	madeUp   map[fireKey][]Process
	shards   map[string][]Process
	attempts map[string]Attempt
	terms    map[model.JobKey]Terms
	runs     map[string]model.Run
	found    Verdict
}

func (c *checker) index() {
	for _, d := range c.Due {
		c.terms[d.Job] = d.Terms
		for _, at := range d.Instants {
			c.due[fireKey{d.Job, at}] = true
		}
		for _, at := range d.Wanted {
			c.wanted[fireKey{d.Job, at}] = d.Version
		}
	}
	// The times of followers belong to no schedule.
	c.Fires = slices.DeleteFunc(slices.Clone(c.Fires), func(f model.Fire) bool { return f.Upstream != nil })
	own := map[fireKey]bool{}
	for _, f := range c.Fires {
		if f.Until == 0 {
			own[fireKey{model.JobKey{Namespace: f.Namespace, Name: f.Job}, f.ScheduledAt}] = true
		}
	}
	for _, f := range c.Fires {
		for _, at := range c.covered(f, own) {
			key := fireKey{model.JobKey{Namespace: f.Namespace, Name: f.Job}, at}
			c.fires[key] = append(c.fires[key], f)
		}
	}
	for _, r := range c.Runs {
		c.runs[r.ID] = r
	}
	c.Processes = slices.Clone(c.Processes)
	slices.SortStableFunc(c.Processes, func(a, b Process) int { return a.Begin.Compare(b.Begin) })
	for _, p := range c.Processes {
		c.shards[shardOf(p)] = append(c.shards[shardOf(p)], p)
		switch key := keyOf(p); {
		case p.ScheduledAt == 0:
		case c.isMakeUp(p):
			c.madeUp[key] = append(c.madeUp[key], p)
		default:
			c.begun[key] = append(c.begun[key], p)
		}
	}
	for _, a := range c.Attempts {
		c.attempts[attemptKey(a.Run, a.Task, a.Shard, a.Number)] = a
	}
}

// covered returns the instants that a row of the ledger stands for. One that does
// not know how many those are stands for what has no row of its own.
func (c *checker) covered(f model.Fire, own map[fireKey]bool) []model.Time {
	if f.Until == 0 {
		return []model.Time{f.ScheduledAt}
	}
	var all []model.Time
	for _, d := range c.Due {
		if d.Job.Name != f.Job || d.Job.Namespace != f.Namespace {
			continue
		}
		for _, at := range d.Instants {
			if at >= f.ScheduledAt && at <= f.Until && !(f.Count == 0 && own[fireKey{d.Job, at}]) {
				all = append(all, at)
			}
		}
	}
	return all
}

// termsOf returns what a process's job allows.
func (c *checker) termsOf(p Process) Terms {
	if p.Terms != nil {
		return *p.Terms
	}
	return c.terms[p.Job]
}

func keyOf(p Process) fireKey { return fireKey{p.Job, p.ScheduledAt} }

func shardOf(p Process) string { return fmt.Sprintf("%s/%s/%d", p.Run, p.Task, p.Shard) }

func attemptKey(run, task string, shard, number int) string {
	return fmt.Sprintf("%s/%s/%d/%d", run, task, shard, number)
}

// add notes a violation of a fire.
func (c *checker) add(kind string, key fireKey, detail string) {
	c.found.Violations = append(c.found.Violations, Violation{kind, key.job, key.at, detail, c.story(key, nil)})
}

// addOf notes a violation by processes, which need have no instant.
func (c *checker) addOf(kind string, detail string, list ...Process) {
	v := Violation{Kind: kind, Job: list[0].Job, At: list[0].ScheduledAt, Detail: detail}
	v.Story = c.story(fireKey{v.Job, v.At}, list)
	c.found.Violations = append(c.found.Violations, v)
}
