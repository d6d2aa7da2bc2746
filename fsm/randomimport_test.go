package fsm

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// imported draws a command of the format that brings triggers, calendars, defaults and shadow mode.
func (a *author) imported(v *View) (model.Opcode, any) {
	name := []string{"watcher", "tried"}[a.rng.IntN(4)/3]
	w := v.Watch(key(name))
	switch n := a.rng.IntN(20); {
	case n < 3 || w == nil:
		return a.declare(v, name)
	case n < 4:
		return model.OpDeleteCalendar, DeleteCalendar{a.now, key([]string{"cn", "spare"}[a.rng.IntN(2)])}
	case n < 5:
		return model.OpReleaseJob, ReleaseJob{a.now, key(name)}
	case n < 7:
		a.runs++
		return model.OpStartRun, StartRun{At: a.now, ID: fmt.Sprint("call-", a.runs), Job: key(name), Call: true}
	case n < 9:
		return model.OpSetPaused, SetPaused{At: a.now, Job: key(name), Paused: a.rng.IntN(4) == 0}
	}
	node, trigger := authorNodes[a.rng.IntN(3)], w.Rules.Triggers[a.rng.IntN(len(w.Rules.Triggers))].String()
	return model.OpNoteTrigger, model.NoteTrigger{
		At: a.now, Job: key(name), Epoch: w.Epoch - uint64(a.rng.IntN(10)/9), Node: node, Trigger: trigger,
		Was: w.Seen(node, trigger), Seen: fmt.Sprint(a.rng.IntN(20)), Event: a.rng.IntN(5) > 0, Age: model.Duration(a.rng.IntN(2)) * model.Duration(second),
	}
}

// declare applies a job with triggers, and the calendar that it may name.
func (a *author) declare(v *View, name string) (model.Opcode, any) {
	s := spec(name, a.rng.IntN(2), task("a"), task("b"), task("c", "a"))
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall}, {Kind: model.TriggerBoot}, {Kind: model.TriggerPath, Path: "/in"}}[:2+a.rng.IntN(4)/2]
	s.RunOverlap, s.Paused = model.OverlapPolicies()[a.rng.IntN(4)], a.rng.IntN(6) == 0
	cmd := model.ApplyDeclared{
		Calendars: []model.WorkCalendar{calendar("cn", fmt.Sprint("2026-10-0", 1+a.rng.IntN(8)/7)), calendar("spare")},
		Defaults:  []model.NamespaceDefaults{{Namespace: "other", Defaults: model.Defaults{User: []string{"", "deploy"}[a.rng.IntN(2)]}}},
	}
	put := model.PutJob{Spec: s, Shadow: v.Job(key(name)) == nil && name == "tried"}
	for i := range s.Schedules {
		s.Schedules[i].OnlyOn, s.Schedules[i].Calendar = "cn.workdays", &cmd.Calendars[0]
		put.Next = append(put.Next, (a.now/second+2)*second)
	}
	cmd.Rest.File.PutJobs = model.PutJobs{At: a.now, Jobs: []model.PutJob{put}}
	return model.OpApplyDeclared, cmd
}

// watches: a job has a row if it has rules, nothing stays due that could start, and copies of calendars are right.
func (a *audit) watches() {
	for w := range a.v.Watches() {
		a.require(a.jobs[w.JobKey()] != nil, "job %s is gone, and its triggers are watched", w.JobKey())
	}
	for k, job := range a.jobs {
		spec, w := a.v.Version(k, job.Version).Spec(), a.v.Watch(k)
		a.require(job.Deleting || a.v.checkCalendars(spec) == nil, "job %s has an old copy of a calendar", k)
		if w == nil {
			a.require(spec.WatchRules() == nil, "the triggers of job %s are not watched", k)
			continue
		}
		a.require(sameEncoding(&w.Rules, spec.WatchRules()), "job %s is watched by other rules than its own", k)
		due := slices.ContainsFunc(w.Marks, func(m model.Mark) bool { return m.Due && a.v.isReady(m.Node) })
		a.require(!due || job.Paused || job.Deleting || a.v.hasActiveRuns(k), "job %s is free, and a trigger of it is due: %+v", k, w.Marks)
	}
	for _, r := range a.runs {
		job := a.jobs[r.JobKey()]
		a.require(job == nil || !job.Shadow || r.ByHand(), "run %s of a job in shadow mode", r.ID)
		for s := range a.v.Shards(r.ID) {
			if r.Origin == "" || s.NodeID == r.Origin || a.v.Task(r.ID, s.Task).Placeholder {
				continue
			}
			named := r.BoundByCall() && (s.State.Ended() || a.v.Spec(r).PinnedNode(a.v.TaskSpec(r, s.Task)) != "")
			a.require(named && s.NodeID == "", "%s is bound to %q, and its run began on %s", s.Ref(), s.NodeID, r.Origin)
		}
	}
}

// TestTriggersAtRandom plays logs in which those commands are many.
func TestTriggersAtRandom(t *testing.T) {
	started := map[string]bool{}
	for seed := range uint64(3) {
		a := newAuthor(newLab(t), seed)
		for step := range 700 {
			if a.rng.IntN(4) == 0 {
				a.apply(a.imported(a.view()))
			} else {
				a.apply(a.step())
			}
			if checkAtStep(t, a.view(), step); t.Failed() {
				t.Fatalf("seed %d, index %d", seed, a.index)
			}
			for r := range a.view().AllActiveRuns() {
				started[r.Trigger] = true
			}
		}
	}
	if !started[model.TriggerBoot] || !started[model.TriggerPath] || !started[model.TriggerCall] {
		t.Errorf("only these have started runs: %v", started)
	}
}
