package events

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// A client that knows no reset catches up from the state itself where the store's ring of changes does not reach.
// That reads every job.

// changedSince lists what is dated at the index or behind it.
func changedSince(v *fsm.View, since uint64) []api.Event {
	var events []api.Event
	add := func(index uint64, e api.Event) {
		if e.Index = index; index >= since {
			events = append(events, e)
		}
	}
	for n := range v.Nodes() {
		add(n.ModifyIndex, api.Event{Kind: api.EventNode, Node: n})
	}
	for j := range v.Jobs(model.JobKey{}) {
		add(j.ModifyIndex, api.Event{Kind: api.EventJob, Job: j})
	}
	for r := range v.AllRuns("") {
		add(r.ModifyIndex, api.Event{Kind: api.EventRun, Run: r})
	}
	return inOrder(events)
}

// Changes compares two views by the identity of their rows: a row that changes
// is a new one. Runs that ended and fires are looked for only in jobs whose
// counts have changed, which every such change does.
func Changes(before, now *fsm.View) []api.Event {
	var events []api.Event
	for n := range now.Nodes() {
		if before.Node(n.ID) != n {
			events = append(events, api.Event{Index: n.ModifyIndex, Kind: api.EventNode, Node: n})
		}
	}
	for _, runs := range []iter.Seq[*model.Run]{now.AllActiveRuns(), now.AllDelayedRuns()} {
		for r := range runs {
			if before.Run(r.ID) != r {
				events = append(events, api.Event{Index: r.ModifyIndex, Kind: api.EventRun, Run: r})
			}
		}
	}
	for j := range now.Jobs(model.JobKey{}) {
		key := j.Key()
		if before.Job(key) != j {
			events = append(events, api.Event{Index: j.ModifyIndex, Kind: api.EventJob, Job: j})
		}
		if before.Stats(key) != now.Stats(key) {
			events = append(events, settled(before, now, key)...)
		}
	}
	for j := range before.Jobs(model.JobKey{}) {
		if now.Job(j.Key()) == nil {
			events = append(events, api.Event{Index: now.Index(), Kind: api.EventJob, Job: j, Deleted: true})
		}
	}
	return inOrder(events)
}

// settled lists the runs of a job that ended and its fires that got an outcome.
func settled(before, now *fsm.View, key model.JobKey) []api.Event {
	var events []api.Event
	for r := range now.Runs(key) {
		if r.State.Ended() && before.Run(r.ID) != r {
			events = append(events, api.Event{Index: r.ModifyIndex, Kind: api.EventRun, Run: r})
		}
	}
	for f := range now.Fires(key) {
		if old := before.Fire(key, f.ScheduledAt); f.Outcome != "" && (old == nil || old.Outcome == "") {
			events = append(events, api.Event{Index: now.Index(), Kind: api.EventFire, Fire: f})
		}
	}
	return events
}

func inOrder(events []api.Event) []api.Event {
	slices.SortStableFunc(events, func(a, b api.Event) int { return cmp.Compare(a.Index, b.Index) })
	return events
}
