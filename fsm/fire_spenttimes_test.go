package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// releaseOf returns the command that releases the spent times of up to 200 jobs.
func releaseOf(v *View, now model.Time) ReleaseTimes {
	cmd := ReleaseTimes{At: now, Seen: v.Index(), First: true, Last: true}
	for job := range v.Jobs(model.JobKey{}) {
		if spent := v.SpentTimes(job, now); len(spent) > 0 && len(cmd.Jobs) < 200 {
			cmd.Jobs = append(cmd.Jobs, SpentJob{job.Key(), spent.End()})
		}
	}
	return cmd
}

// runFor lets the given number of ten-second periods pass, and returns how many runs the job j had.
func (l *lab) runFor(periods int) (runs int) {
	l.t.Helper()
	l.next("j")
	for range periods {
		l.now += 10 * second
		for l.view().cursor(key("j"), 0).Next <= l.now {
			run, err := l.decide("j", on("n1"))
			l.took(err)
			if run != nil && !run.State.Ended() {
				runs++
				l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
			}
		}
	}
	return runs
}

// withSpentTimes runs a test for both ways in which cluster time goes back. The next 30 times of the job j are spent.
func withSpentTimes(t *testing.T, test func(t *testing.T, l *lab)) {
	const back = 295 * second
	for name, goBack := range map[string]func(*lab){
		"set back": func(l *lab) { l.setClock(-model.Duration(back), false) },
		"rebooted": func(l *lab) { l.now -= back },
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			l.put(spec("j", 1))
			l.runFor(40)
			end := l.now + 1
			goBack(l)
			if got := l.view().SpentTimes(l.view().Job(key("j")), l.now).FirstFree(l.now); got != end {
				t.Fatalf("the times are spent until %s, want %s", got, end)
			}
			test(t, l)
		})
	}
}

func TestSpentTimesRunOnceAfterTheirRelease(t *testing.T) {
	withSpentTimes(t, func(t *testing.T, l *lab) {
		if runs := l.runFor(5); runs != 0 {
			t.Errorf("%d spent times ran before their release", runs)
		}
		release := releaseOf(l.view(), l.now)
		l.must(model.OpReleaseTimes, release)
		checkInvariants(t, l.view())
		if spent := l.view().SpentTimes(l.view().Job(key("j")), l.now); spent != nil {
			t.Errorf("still spent: %v", spent)
		}
		runs := l.runFor(10)
		l.must(model.OpReleaseTimes, release) // delivered again, late
		runs += l.runFor(20)
		if runs != 30 {
			t.Errorf("30 times had %d runs", runs)
		}
	})
}

func TestAReleaseKeepsPastTimesSpent(t *testing.T) {
	withSpentTimes(t, func(t *testing.T, l *lab) {
		l.must(model.OpReleaseTimes, releaseOf(l.view(), l.now))
		l.setClock(-model.Duration(50*second), false)
		if runs := l.runFor(8); runs != 3 {
			t.Errorf("5 past and 3 released times had %d runs, want 3", runs)
		}
	})
}

func TestAReleaseCoversAJobThatWasUpdated(t *testing.T) {
	withSpentTimes(t, func(t *testing.T, l *lab) {
		changed := spec("j", 1)
		changed.Timeout = hour
		l.put(changed)
		l.must(model.OpReleaseTimes, releaseOf(l.view(), l.now))
		if runs := l.runFor(10); runs != 10 {
			t.Errorf("10 released times had %d runs", runs)
		}
	})
}

func TestFollowersIgnoreReleasedSuccesses(t *testing.T) {
	for _, when := range []string{"", model.AfterSameDay} {
		l := newLab(t)
		l.node("n1", 1)
		l.put(spec("j", 1))
		l.put(spec("other", 0))
		both := follower("both", "j", "other")
		both.AfterWhen = when
		l.put(both)
		l.runFor(10)
		l.setClock(-model.Duration(95*second), false)
		l.must(model.OpReleaseTimes, releaseOf(l.view(), l.now))
		if f := l.view().Follow(key("both"), "j"); f.RunID != "" || len(f.Days) > 0 {
			t.Errorf("after_when %q: a success still counts: %+v", when, f)
		}
	}
}

func TestAReleaseShortensARangeOfSkippedTimes(t *testing.T) {
	l, _ := passed(t)
	l.must(model.OpReleaseTimes, releaseOf(l.view(), l.now))
	checkInvariants(t, l.view())
	if past, future := l.view().FireCovering(key("j"), l.now-10*second), l.view().FireCovering(key("j"), l.now+10*second); past == nil || future != nil {
		t.Errorf("the past is covered by %+v and the future by %+v, want only the past", past, future)
	}
}

func TestAReleaseKeepsTheSuccessOfAManualRun(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("j", 1))
	l.put(spec("other", 0))
	l.put(follower("both", "j", "other"))
	l.runFor(10)
	l.succeed("j", "manual", false)
	l.setClock(-model.Duration(95*second), false)
	l.must(model.OpReleaseTimes, releaseOf(l.view(), l.now))
	if f := l.view().Follow(key("both"), "j"); f.RunID != "manual" {
		t.Errorf("the follower has lost a success that will not be repeated: %+v", f)
	}
}
