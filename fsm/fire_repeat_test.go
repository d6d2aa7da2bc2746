package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func repeating(delay model.Time) model.JobSpec {
	s := spec("j", 0)
	s.Triggers = []model.Trigger{{Kind: model.TriggerRepeat, Delay: model.Duration(delay)}}
	return s
}

// wantRepeat checks the time until the next repeat of job j. A negative value means that there is none.
func (l *lab) wantRepeat(want model.Time) {
	l.t.Helper()
	got := model.Time(-1)
	if next := l.view().NextRepeat(key("j")); next != nil {
		got = next.WakeAt - l.now
	}
	if got != want {
		l.t.Errorf("the job repeats in %s, want %s", model.Duration(got), model.Duration(want))
	}
	checkInvariants(l.t, l.view())
}

// Each case begins one minute after the failure of the first run of a job that repeats after ten minutes.
func TestTheNextRepeat(t *testing.T) {
	restore := func(after model.Time, opt model.RestoreOptions) func(*lab) {
		return func(l *lab) {
			backup := l.backedUp()
			l.now, opt.Force = l.now+after, true
			l.mustRestore(backup, opt)
		}
	}
	pauseFor := func(d model.Time) func(*lab) {
		return func(l *lab) {
			l.pause("j", true)
			l.wantRepeat(-1)
			l.now += d
			l.pause("j", false)
		}
	}
	for name, c := range map[string]struct {
		want model.Time
		do   func(l *lab)
	}{
		"manual run":  {10 * minute, func(l *lab) { l.succeed("j", "m", false) }},
		"retry":       {10 * minute, func(l *lab) { l.took(l.retry(l.runsOf("j")[0].ID, 1)); work(l, l.runsOf("j")[0].ID, nil) }},
		"cancel":      {10 * minute, func(l *lab) { l.must(model.OpCancelRun, CancelRun{l.now, l.view().NextRepeat(key("j")).ID}) }},
		"new delay":   {2 * minute, func(l *lab) { l.put(repeating(3 * minute)) }},
		"no trigger":  {-1, func(l *lab) { l.put(spec("j", 0)) }},
		"delete":      {-1, func(l *lab) { l.must(model.OpDeleteJob, DeleteJob{l.now, key("j")}) }},
		"short pause": {8 * minute, pauseFor(minute)},
		"long pause":  {0, pauseFor(60 * minute)},
		"clock ahead": {9 * minute, func(l *lab) { l.setClock(model.Day, false) }},
		"clock back":  {9 * minute, func(l *lab) { l.setClock(model.Duration(-5*minute), false) }},
		"restore":     {8 * minute, restore(minute, model.RestoreOptions{NoHistory: true})},
		"old restore": {10 * minute, restore(60*minute, model.RestoreOptions{})},
		"due during a manual run": {10 * minute, func(l *lab) {
			l.took(l.start("j", "m"))
			l.wake(l.view().NextRepeat(key("j")))
			work(l, "m", nil)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			l := labWithNodes(t)
			l.put(repeating(10 * minute))
			l.wantRepeat(0)
			first := l.view().NextRepeat(key("j"))
			l.wake(first)
			l.wantRefusal(l.start("j", "beside"), "another run of this job is active")
			work(l, first.ID, map[string]bool{"main/0": true})
			l.now += minute
			c.do(l)
			l.wantRepeat(c.want)
		})
	}
}

func TestShadowModeStartsNoRepeat(t *testing.T) {
	l := labWithNodes(t)
	l.putShadow(repeating(minute))
	l.succeed("j", "m", false)
	l.wantRepeat(-1)
	l.must(model.OpReleaseJob, ReleaseJob{l.now, key("j")})
	l.wantRepeat(minute)
}
