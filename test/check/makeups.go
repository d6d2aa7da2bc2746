package check

import (
	"context"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// MakeUp describes a request to run a job for past times.
type MakeUp struct {
	// From and To bound the times.
	From, To model.Time
	// Reasons limits a heal to the times that were skipped for these reasons.
	Reasons []string
	// Undone asks for the times whose runs have not succeeded: "heal --undone" or "backfill --failed".
	Undone bool
	// Again allows a new run for a time that has succeeded.
	Again bool
	// Queued is the number of times that the response has acknowledged.
	Queued int
}

func (m *MakeUp) covers(at model.Time) bool { return m.From <= at && at <= m.To }

func (c *Call) sendMakeUp(ctx context.Context, client *api.Client) (err error) {
	m := &c.MakeUp
	options := api.BackfillOptions{Period: api.Period{From: m.From.String(), To: m.To.String()}}
	var answer api.Backfilled
	if c.Op == Heal {
		job := api.Selection{Namespace: c.Job.Namespace, Job: c.Job.Name}
		answer, err = client.HealWith(ctx, job, api.HealRequest{BackfillOptions: options, Reasons: m.Reasons, Undone: m.Undone, Again: m.Again})
	} else {
		answer, err = client.BackfillWith(ctx, c.Job, api.BackfillRequest{BackfillOptions: options, Failed: m.Undone, Again: m.Again})
	}
	m.Queued = answer.Queued
	return err
}

// isMakeUp reports whether a heal or a backfill has created the run of a process. If the run was deleted with its job,
// a request for its time is taken as proof.
func (c *checker) isMakeUp(p Process) bool {
	if run, known := c.runs[p.Run]; known {
		return run.Trigger == model.TriggerHeal || run.Trigger == model.TriggerBackfill
	}
	return len(c.requestsFor(p)) > 0
}

// requestsFor returns the heals and backfills that may have caused a process.
func (c *checker) requestsFor(p Process) (list []MakeUp) {
	for _, call := range c.Calls {
		if call.Job == p.Job && call.Fate != NotDone && call.MakeUp.covers(p.ScheduledAt) && !call.Begin.After(p.Begin) {
			list = append(list, call.MakeUp)
		}
	}
	return list
}

// makeUps checks the runs that heals and backfills have created, and the requests that were acknowledged.
func (c *checker) makeUps() {
	for key, list := range c.madeUp {
		for i, p := range list {
			if !c.mayFollow(list[:i], p) {
				c.addOf(StartedTwice, "", p)
			}
			if !slices.ContainsFunc(list[:i], func(b Process) bool { return b.Run == p.Run }) {
				c.firstOfMakeUp(p, slices.Concat(c.begun[key], list[:i]))
			}
		}
	}
	for _, call := range c.Calls {
		if call.Fate == Done && call.MakeUp.Queued > 0 {
			c.requestKept(call)
		}
	}
}

// firstOfMakeUp checks the first process of a heal's or backfill's run. others are processes of other runs for its time.
func (c *checker) firstOfMakeUp(p Process, others []Process) {
	if early := p.ScheduledAt.Time().Sub(p.Begin); early > c.Skew {
		c.addOf(Early, fmt.Sprintf("by %s", early), p)
	}
	requests := c.requestsFor(p)
	if len(requests) == 0 {
		c.addOf(NotRequested, "run "+p.Run, p)
		return
	}
	if slices.ContainsFunc(requests, func(m MakeUp) bool { return m.Again }) {
		return
	}
	undone := slices.ContainsFunc(requests, func(m MakeUp) bool { return m.Undone })
	for _, other := range others {
		run, known := c.runs[other.Run]
		if !known { // the deletion of a job also deletes the outcomes of its times
			continue
		}
		succeeded := run.State == model.RunSucceeded && run.EndedAt <= c.runs[p.Run].CreatedAt
		if succeeded || !undone && !c.isMakeUp(other) {
			c.addOf(MadeUpTwice, fmt.Sprintf("run %s follows run %s, which is %s", p.Run, run.ID, run.State), other, p)
			return
		}
	}
}

// requestKept checks that the state lists at least as many times as a response has acknowledged, unless the job may have
// been deleted since.
func (c *checker) requestKept(call Call) {
	if slices.ContainsFunc(c.Calls, func(d Call) bool {
		return d.Op == Delete && d.Job == call.Job && (d.Fate == Unknown || d.Fate == Done && d.End.After(call.Begin))
	}) {
		return
	}
	kept := 0
	for _, b := range c.Backfills {
		if b.JobKey() == call.Job && call.MakeUp.covers(b.Time) {
			kept++
		}
	}
	if kept < call.MakeUp.Queued {
		c.addCall(call, fmt.Sprintf("%d times were queued, and %d are listed", call.MakeUp.Queued, kept))
	}
}
