package fsm

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func follower(name string, after ...string) model.JobSpec {
	s := spec(name, 0)
	s.After = after
	return s
}

// followed is a lab with a job b that has a schedule and follows a.
func followed(t *testing.T) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	s := spec("b", 1)
	s.After, s.RunOverlap = []string{"a"}, model.OverlapForbid
	l.put(s)
	return l
}

func (l *lab) runsOf(job string) (runs []*model.Run) {
	for r := range l.view().Runs(key(job)) {
		runs = append(runs, r)
	}
	return runs
}

// succeed runs a job to its end.
func (l *lab) succeed(job, id string, fails bool) {
	l.t.Helper()
	l.took(l.start(job, id))
	work(l, id, map[string]bool{"main/0": fails})
}

// TestAfter: every job of the list must have succeeded since the last run.
func TestAfter(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.put(spec("b", 0))
	l.put(follower("both", "a", "b"))
	for i, step := range []struct {
		job   string
		fails bool
		want  int
	}{{"a", false, 0}, {"b", true, 0}, {"a", false, 0}, {"b", false, 1}, {"b", false, 1}, {"a", true, 1}, {"a", false, 2}} {
		id := "m" + string(rune('1'+i))
		l.succeed(step.job, id, step.fails)
		runs := l.runsOf("both")
		if len(runs) != step.want {
			t.Fatalf("step %d: %d runs, want %d", i, len(runs), step.want)
		}
		if i == 3 && (runs[0].Trigger != model.TriggerAfter || runs[0].UpstreamRunID != id || runs[0].ScheduledAt != 0) {
			t.Errorf("run %+v", runs[0])
		}
	}
	checkInvariants(t, l.view())
}

// TestAfterIsKept: a success that its follower cannot take now, because it is at work,
// makes one run afterwards.
func TestAfterIsKept(t *testing.T) {
	for _, c := range []struct {
		name       string
		hold, free func(l *lab)
		// cancelled is how many runs were taken back before they had started.
		cancelled int
	}{
		{"while it runs", func(l *lab) { l.took(l.start("b", "busy")) }, func(l *lab) { work(l, "busy", nil) }, 0},
		{"behind a fire that had started", func(l *lab) {
			l.fired("b", on("n1"))
		}, func(l *lab) {
			run := l.runsOf("b")[0]
			l.took(l.report(l.gate(run), ReportStarted, ""))
			l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		}, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := followed(t)
			c.hold(l)
			l.succeed("a", "m1", false)
			l.now += second
			l.succeed("a", "m2", false)
			c.free(l)
			checkInvariants(t, l.view())
			cancelled, upstream := 0, []string{}
			for _, r := range l.runsOf("b") {
				switch {
				case r.Trigger != model.TriggerAfter:
				case r.State == model.RunCancelled:
					cancelled++
				default:
					upstream = append(upstream, r.UpstreamRunID)
					work(l, r.ID, nil)
				}
			}
			if cancelled != c.cancelled || len(upstream) != 1 {
				t.Errorf("runs for %q, want one; %d cancelled, want %d", upstream, cancelled, c.cancelled)
			}
			if c.cancelled == 0 && upstream[0] != "m2" {
				t.Errorf("the run names %q as the one before it", upstream)
			}
			if n := len(l.runsOf("b")); n > 3 {
				t.Errorf("%d runs in the end", n)
			}
		})
	}
}

// A follower's run retracts two fires, and is refused because the first has started. The second keeps the job busy until
// its node gives it back, and the success must not wait any longer than that.
func TestAFollowerStartsWhenARetractedFireComesBack(t *testing.T) {
	l := followed(t)
	first, second := l.fired("b", on("n1")), l.fired("b", on("n1"))
	l.succeed("a", "m1", false)
	l.took(l.report(l.gate(first), ReportStarted, ""))
	l.took(l.report(l.gate(first), ReportEnded, model.AttemptSucceeded))
	l.took(l.report(l.gate(second), ReportNever, ""))
	checkInvariants(t, l.view())
	if !slices.ContainsFunc(l.runsOf("b"), func(r *model.Run) bool { return r.UpstreamRunID == "m1" && !r.State.Ended() }) {
		t.Errorf("no active run follows the success; the job has noted %+v", l.view().Follow(key("b"), "a"))
	}
}

// TestAfterRefused: circles and unknown jobs, in one request and over several.
func TestAfterRefused(t *testing.T) {
	l := newLab(t)
	put := func(specs ...model.JobSpec) error {
		p := model.PutJobs{At: l.now}
		for _, s := range specs {
			p.Jobs = append(p.Jobs, model.PutJob{Spec: s})
		}
		return l.apply(model.OpPutJobs, p).Err
	}
	if err := put(follower("b", "a")); !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), `there is no job "a"`) {
		t.Errorf("an unknown job: %v", err)
	}
	if err := put(follower("b", "a"), spec("a", 0), follower("c", "b")); err != nil {
		t.Errorf("three in a row: %v", err)
	}
	err := put(follower("a", "c"))
	if !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), "a -> b -> c -> a") && !strings.Contains(err.Error(), "a -> c -> b -> a") {
		t.Errorf("a circle: %v", err)
	}
	if err := put(follower("x", "y"), follower("y", "x")); !errors.Is(err, model.ErrInvalid) {
		t.Errorf("a circle in one request: %v", err)
	}
	if err := put(follower("a"), follower("b")); err != nil {
		t.Errorf("undoing it: %v", err)
	}
	if err := put(follower("a", "c")); err != nil {
		t.Errorf("the circle is open now: %v", err)
	}
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("c")})
	checkInvariants(t, l.view())
}

// TestParams: what a run may be given.
func TestParams(t *testing.T) {
	l := newLab(t)
	s := spec("j", 0)
	s.Params = []model.Param{{Name: "n", Type: model.ParamNumber}, {Name: "env", Default: new("dev"), OneOf: []string{"dev", "prod"}}}
	l.put(s)
	start := func(id string, version uint64, params map[string]string) error {
		return l.apply(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("j"), Params: params, Version: version}).Err
	}
	for name, c := range map[string]struct {
		params  map[string]string
		version uint64
		want    error
	}{
		"fine":          {map[string]string{"n": "1e3", "env": "prod"}, 1, nil},
		"default":       {map[string]string{"n": "-2"}, 0, nil},
		"missing":       {nil, 0, model.ErrInvalid},
		"unknown":       {map[string]string{"n": "1", "m": "2"}, 0, model.ErrInvalid},
		"no number":     {map[string]string{"n": "0x10"}, 0, model.ErrInvalid},
		"not one of":    {map[string]string{"n": "1", "env": "test"}, 0, model.ErrInvalid},
		"other version": {map[string]string{"n": "1"}, 2, model.ErrConflict},
		"too long":      {map[string]string{"n": "1", "env": strings.Repeat("x", model.MaxParamValue+1)}, 0, model.ErrInvalid},
	} {
		if err := start("r-"+strings.ReplaceAll(name, " ", "-"), c.version, c.params); !errors.Is(err, c.want) || (err == nil) != (c.want == nil) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	if run := l.view().Run("r-default"); run == nil || run.Params["env"] != "dev" || run.Params["n"] != "-2" {
		t.Errorf("run %+v", run)
	}
}

// TestAfterWaitsForAGap: a success that came while a fire was taken back from a node makes
// a run once that is settled.
func TestAfterWaitsForAGap(t *testing.T) {
	l := followed(t)
	fire := l.fired("b", on("n1"))
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDraining, By: "t"})
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeReady, By: "t"})
	l.succeed("a", "m1", false)
	if n := len(l.runsOf("b")); n != 1 {
		t.Fatalf("%d runs while a start is in doubt", n)
	}
	l.took(l.report(l.gate(fire), ReportNever, ""))
	if runs := l.runsOf("b"); len(runs) != 2 || runs[1].UpstreamRunID != "m1" {
		t.Errorf("%d runs once it has not started", len(runs))
	}
	checkInvariants(t, l.view())
}

// TestAfterOverlap: a follower's run that has to give way to a fire which had started after
// all is made again.
func TestAfterOverlap(t *testing.T) {
	l := followed(t)
	fire := l.fired("b", on("n1"))
	l.succeed("a", "m1", false)
	l.took(l.report(l.gate(fire), ReportStarted, ""))
	l.took(l.report(l.gate(fire), ReportEnded, model.AttemptSucceeded))
	var states []model.RunState
	for _, r := range l.runsOf("b") {
		if r.Trigger == model.TriggerAfter {
			states = append(states, r.State)
		}
	}
	if !slices.Equal(states, []model.RunState{model.RunCancelled, model.RunPending}) {
		t.Errorf("its runs for the success are %v", states)
	}
}

// TestAfterOfANewList: to apply a job starts nothing, now or at some later end of a run.
func TestAfterOfANewList(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.put(spec("b", 0))
	l.put(follower("f", "a", "b"))
	l.succeed("a", "m1", false)
	l.put(follower("f", "a"))
	l.succeed("f", "by-hand", false)
	if n := len(l.runsOf("f")); n != 1 {
		t.Errorf("%d runs, one was asked for", n)
	}
	l.succeed("a", "m2", false)
	if n := len(l.runsOf("f")); n != 2 {
		t.Errorf("%d runs after the next success", n)
	}
}

// TestAfterOfAnOldNote: what was noted before successes were kept starts nothing by itself.
func TestAfterOfAnOldNote(t *testing.T) {
	l := emptyLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.put(follower("f", "a"))
	l.pause("f", true)
	l.succeed("a", "m1", false)
	l.pause("f", false)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	l.succeed("f", "by-hand", false)
	if n := len(l.runsOf("f")); n != 1 {
		t.Errorf("%d runs, one was asked for", n)
	}
}
