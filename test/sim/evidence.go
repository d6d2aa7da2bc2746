package sim

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
)

// drift is by how much a second cluster time may leave true time, because a
// leader's stepped wall clock draws it.
const drift = 500 * time.Microsecond

// blur is how close to a change of a job an instant is not judged: by whose clock
// it came first is open.
const blur = 300 * time.Millisecond

// ending is what the player has observed after the last fault.
type ending struct {
	recovery  *check.Recovery
	followers []check.Follower
	// quiet is the time up to which scheduled times are judged.
	quiet time.Time
}

// An epoch is a state together with the processes and calls that have led to it. A restore ends an epoch, so a schedule
// without one has a single epoch.
type epoch struct {
	state  *fsm.View
	starts []Start
	calls  []check.Call
	// restore describes the restore with which the epoch began, or is nil.
	restore *check.Restore
}

// judge checks the guarantees in every epoch. The counts of the verdict are those of the last one.
func (p *player) judge(end ending) *check.Verdict {
	base := check.Evidence{
		Skew:     p.c.Timing.Skew + time.Duration(time.Since(p.began).Seconds()*float64(drift)),
		Timeline: p.c.Trace.timeline(p.c),
	}
	last := epoch{state: p.c.freshest().Read(), starts: p.c.Record.Starts(), calls: p.clients.history()}
	hashes, restored := p.c.replay(p.hashes)
	var earlier []check.Violation
	if restored != nil {
		var first epoch
		first, last = p.splitEpoch(last, restored)
		earlier = p.judgeEpoch(base, first, func(job model.JobKey) time.Time { return decidedUntil(first.state, job) }).Violations
		for i := range end.followers { // a restore drops the successes that no follower has taken
			end.followers[i].Since = max(end.followers[i].Since, model.At(restored.at.Add(blur)))
		}
	}
	base.Hashes, base.Recovery, base.Followers = slices.Concat(p.hashes, hashes), end.recovery, end.followers
	verdict := p.judgeEpoch(base, last, func(model.JobKey) time.Time { return end.quiet })
	verdict.Violations = append(earlier, verdict.Violations...)
	return verdict
}

// judgeEpoch adds an epoch to the evidence and checks it. until returns the time up to which a job's scheduled times must
// have an outcome.
func (p *player) judgeEpoch(e check.Evidence, ep epoch, until func(model.JobKey) time.Time) *check.Verdict {
	e.Calls, e.Restore = ep.calls, ep.restore
	gatherState(&e, ep.state, ep.starts, func(job model.JobKey) bool { return job.Name != brief })
	for _, job := range e.Jobs {
		e.Due = append(e.Due, p.due(job.Key, e.Calls, until(job.Key))...)
	}
	p.c.Trace.countMakeUps(&e)
	verdict := check.Check(e)
	verdict.Violations = append(verdict.Violations, checkWaits(ep.state, ep.starts, e.Skew)...)
	return verdict
}

// process is a start as the checker takes it.
func (s Start) process() check.Process {
	q := check.Process{
		Job: jobNamed(s.Job), Run: s.Ref.RunID, Task: s.Ref.Task, Shard: s.Ref.Shard, Attempt: s.Ref.Attempt, Fence: s.Fence,
		Node: s.Node, Begin: s.Begin, End: s.End, Succeeded: s.Outcome == model.AttemptSucceeded,
	}
	if q.End.IsZero() {
		q.End = time.Now() // it lives
	}
	// What a frozen supervisor could not kill may be seen beside its replacement until
	// the thaw, and for its grace: that is an assumption of the protocol.
	if !s.Due.IsZero() && q.End.After(s.Due) && !s.Thawed.IsZero() && !q.End.After(s.Thawed.Add(s.Grace)) {
		q.End = s.Due
	}
	if t, err := time.Parse(time.RFC3339Nano, s.ScheduledAt); err == nil {
		q.ScheduledAt = model.At(t)
	}
	terms := check.Terms{Again: true}
	_, terms.Beside = s.told("idempotent")
	_, terms.Alone = s.told("exclusive")
	text, _ := s.told("deadline")
	terms.Within, _ = time.ParseDuration(text)
	q.Terms = &terms
	return q
}

// due returns the instants at which one version of a job was surely the current
// one, and whose ledger was not deleted with the job since.
func (p *player) due(key model.JobKey, calls []check.Call, quiet time.Time) []check.Due {
	var changes []check.Call
	for _, call := range calls {
		if call.Job == key && call.Fate != check.NotDone && (call.Op == check.Apply || call.Op == check.Delete) {
			changes = append(changes, call)
		}
	}
	slices.SortFunc(changes, func(a, b check.Call) int { return cmp.Or(a.Begin.Compare(b.Begin)) })
	var list []check.Due
	for i, a := range changes {
		if a.Op != check.Apply || a.Fate != check.Done {
			continue
		}
		until, judged := quiet, true
		for j, b := range changes {
			if i == j || b.Fate == check.Done && b.End.Before(a.Begin) {
				continue
			}
			judged = judged && b.Op != check.Delete
			if b.Begin.Before(until) {
				until = b.Begin
			}
		}
		from, until := a.End.Add(blur), until.Add(-blur)
		if !judged || !from.Before(until) {
			continue
		}
		spec := p.specs[a.Mark]
		if instants := p.c.instants(key, &spec, from, until); len(instants) > 0 {
			terms := check.Terms{Cut: key.Name == pipelineJob} // a run that waits may end without a process; see checkWaits
			list = append(list, check.Due{Job: key, Instants: instants, Wanted: p.c.wanted(key, &spec, from, until), Version: a.Version, Terms: terms})
		}
	}
	return list
}
