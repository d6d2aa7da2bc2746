package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

func (w *world) why(job, at, want string) {
	w.t.Helper()
	s := w.state()
	j := s.Catalog().Job(fsmtest.Key(job))
	why, err := s.WhyJob(j, time.UTC), error(nil)
	if at != "" {
		why, err = s.WhyAt(j, at, time.UTC)
	}
	lines := slices.IndexFunc(why.Lines, func(line string) bool { return strings.Contains(line, "needs your decision") }) // a question is never cut
	if lines < 0 {
		lines = len(why.Lines)
	}
	if got := strings.Join(why.Lines, " "); err != nil || lines > maxLines || !regexp.MustCompile(want).MatchString(got) {
		w.t.Errorf("why %s %s: %s, %v; want %s", job, at, got, err, want)
	}
}

func TestWhyInChinese(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.now += hour
	w.run("a", model.AttemptFailed, 1)
	s := w.state()
	job := s.Catalog().Job(fsmtest.Key("a"))
	if english := s.WhyJob(job, time.UTC); len(english.Untranslated) > 0 {
		t.Errorf("an English explanation lists untranslated causes: %+v", english.Untranslated)
	}
	s.Language = "zh"
	why := s.WhyJob(job, time.UTC)
	if !strings.HasPrefix(why.Lines[0], "a 失败，耗时 1秒：运行 ") {
		t.Errorf("the first line is %s", why.Lines[0])
	}
	if u := why.Untranslated; len(u) != 1 || u[0].Cause.ExitCode != 7 || why.Lines[u[0].Line] != u[0].Label+"："+u[0].Cause.Text+"。" {
		t.Errorf("the untranslated causes are %+v, in the lines %q", u, why.Lines)
	}

	// The server translates a cause that it finds for the question.
	why, err := s.WhyAt(job, "00:30", time.UTC)
	if err != nil || len(why.Untranslated) > 0 || !strings.Contains(why.Cause.Text, "不包含该时间") {
		t.Errorf("got %+v, %v", why, err)
	}
}

// TestWhyOverTime asks about the same time while less and less is kept of it.
func TestWhyOverTime(t *testing.T) {
	spec := hourly("a")
	spec.History = model.History{Runs: 1, Outcomes: 30 * model.Day}
	w, at := newWorld(t, spec), (midnight + hour).String()
	w.why("a", "", "^a has no runs.*Next due at "+at)
	w.why("a", at, "^a is due at")
	w.now += hour
	w.why("a", "", "no leader has processed that time yet")
	w.run("a", model.AttemptFailed, 1)
	w.why("a", "01:00", "^a failed after 1s.*exit code 7")
	w.why("a", "00:30", "not due.*Due at "+at+": failed")
	for range 20 {
		w.run("a", model.AttemptSucceeded, 2)
	}
	w.why("a", "", "^a succeeded.*Most recent problem: failed for "+at)
	w.run("a", model.AttemptSucceeded, 50)
	w.why("a", "", "Slow: its long-term average is 2(\\.[0-9]+)?s")
	w.now += 20 * day
	w.prune("a")
	w.why("a", at, "^a failed.*no longer kept.*task main on n1: exit code 7")
	w.now += 20 * day
	w.prune("a")
	w.why("a", at, "Only daily totals")
}

func TestWhyFollowsAChain(t *testing.T) {
	specs := []model.JobSpec{hourly("j0")}
	for i := range 20 {
		spec := fsmtest.Spec(fmt.Sprint("j", i+1))
		spec.After = []string{fmt.Sprint("j", i)}
		specs = append(specs, spec)
	}
	w := newWorld(t, specs...)
	w.run("j0", model.AttemptFailed, 1)
	w.why("j2", "", "^j2 is waiting for a successful run of j1. j1 is waiting for a successful run of j0. j0 failed.*exit code 7")
	w.why("j20", "", "j17 is waiting for a successful run of j16.$")
	w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now, Job: fsmtest.Key("j0")})
	w.why("j1", "", "j0 no longer runs")
	w.Do(model.OpPruneHistory, fsm.PruneHistory{Forget: []model.JobKey{fsmtest.Key("j0")}})
	w.why("j1", "", "There is no job j0")
}

func TestWhyInAGap(t *testing.T) {
	w := newWorld(t)
	for zone, date := range map[string]string{"Europe/Berlin": "2025-03-30", "America/New_York": "2025-03-09"} {
		for rule, want := range map[string]string{"run": "is due at .*03:00 " + zone, "skip": `dst_gap = "skip"`} {
			spec := fsmtest.Spec("a", model.Schedule{Cron: "30 2 * * *", Timezone: zone, DSTGap: rule})
			w.Do(model.OpPutJobs, model.PutJobs{At: w.now, Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{w.now + day}}}})
			w.why("a", date+" 02:30", "^There was no "+date+" 02:30.* to 03:00.*"+want)
		}
	}
}

func TestWhyRemembersThatAJobUsedToBeFaster(t *testing.T) {
	for _, fastRuns := range []int{3, 40} {
		spec := hourly("a")
		spec.History = model.History{Age: model.Duration(7 * hour)}
		w := newWorld(t, spec)
		for range fastRuns {
			w.run("a", model.AttemptSucceeded, 10)
		}
		for range 6 {
			w.run("a", model.AttemptSucceeded, 100)
			w.prune("a")
		}
		w.why("a", "", "Slow: its long-term average is [12][0-9](\\.[0-9]+)?s")
	}
}

func TestWhyExplainsThatAnOldSuccessDoesNotRecover(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	w.now += hour / 2
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{
		{Job: fsmtest.Key("a"), Times: []fsm.BackfillTime{{Time: midnight - day}}},
	}})
	gate := fsm.First(w.Store.Read().Pending()).Ref()
	w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: gate, Node: "n1", Incarnation: 1}}})
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
	}}})
	w.why("a", "", "^a succeeded.*still counts as failing: task main has not succeeded in a run for "+(midnight+hour).String())
}

func TestWhyDoesNotSuggestARetryOfARepeatedRun(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	failed := fsm.First(w.Store.Read().RunsBack(fsmtest.Key("a")))
	explain := func() string { return fmt.Sprint(w.state().WhyRun(failed, time.UTC)) }
	if got := explain(); !strings.Contains(got, "rota retry") {
		t.Errorf("no retry is suggested for a failed run: %s", got)
	}
	w.Do(model.OpStartRun, fsm.StartRun{At: w.now + hour/2, ID: "again", Job: failed.JobKey(), RetryOf: failed.ID})
	if got := explain(); strings.Contains(got, "rota retry") || !strings.Contains(got, "rota status again") {
		t.Errorf("want the run that repeats it, and no retry: %s", got)
	}
}

func TestAttemptThatARestoreEndedHasAReason(t *testing.T) {
	lost := &model.Attempt{ExitResult: model.ExitResult{Outcome: model.AttemptLost}}
	if got := new(explanation).whyEnded(lost); got != "no result was reported" {
		t.Errorf("the reason is %q", got)
	}
}

func TestWhyNamesTheNodeOfABoundShard(t *testing.T) {
	s := newWorld(t, hourly("a")).state()
	for want, shard := range map[string]model.Shard{
		"The node for task main is n1, the reason.":   {Count: 1},
		"The only possible node for task main is n1.": {Count: 1, NodeID: "n1"},
		"": {Count: 3, NodeID: "n1", Label: "n1"},
	} {
		shard.Task, shard.State, shard.Current = "main", model.ShardRunning, model.Attempt{Number: 1, Node: "n1", Placed: "the reason"}
		e := s.explanationOf(s.Catalog().Job(fsmtest.Key("a")), time.UTC)
		e.verdict(stateDue, "is due")
		e.place(&shard)
		same(t, "the explanation", strings.Join(e.finish().Lines[1:], " "), want)
	}
}

func TestWhyNamesTheChangeOfJitterThatOmittedATime(t *testing.T) {
	spec := hourly("a")
	spec.Schedules[0].Jitter = model.Duration(hour)
	w := newWorld(t)
	delayed := (midnight + hour).Add(model.Duration(cronspec.Offset(spec.Key(), spec.Schedules[0].Jitter)))
	w.Put(midnight+hour-1, spec)
	spec.Description = "an unrelated change"
	w.now = midnight + hour + 1
	w.Put(w.now, spec)
	w.why("a", (midnight + hour).String(), "is due at "+delayed.Seconds())

	w.Put(delayed-1, hourly("a"))
	w.now = midnight + 2*hour
	w.why("a", delayed.String(), `version 3 was applied.*changed from every 1h\w*, jitter 1h\w* to every 1h\w*\..*rota diff a 2 3`)
	w.why("a", (midnight + hour).String(), `jitter 1h\w*\) did not include that time; version 3 does.*rota diff a 1 3`)
}

func TestWhyNamesAChangeBetweenATimeAndItsJitter(t *testing.T) {
	spec := hourly("a")
	spec.Schedules[0].Jitter = model.Duration(hour)
	w := newWorld(t)
	w.Put(midnight+hour-1, spec)
	w.Put(midnight+hour+1, fsmtest.Spec("a", model.Schedule{Every: model.Day, Jitter: model.Duration(hour)}))
	w.now = midnight + 2*hour
	w.why("a", (midnight + hour).String(), `not due.*version 2 was applied.*changed from every 1h`)
}

func TestWhyAtNamesADeletionThatWaitsForARun(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.skip("a", "", 1) // starts a run
	w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now + 1, Job: fsmtest.Key("a")})
	w.why("a", (w.now + hour).String(), "it was deleted.*The deletion is waiting for run")
}

func TestAnOldRunDoesNotHideLaterSkips(t *testing.T) {
	w := newWorld(t, fsmtest.Spec("a", model.Schedule{Every: model.Duration(hour), NotAfter: midnight + 2*hour + 1}))
	w.run("a", model.AttemptSucceeded, 1)
	w.skip("a", model.ReasonMissed, 1)
	w.now += 30 * day
	w.prune("a")
	w.why("a", "", "succeeded.*due again later, last at .*T02:00:00Z")
}

func TestWhyKnowsWhenAPauseEnds(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: fsmtest.Key("a"), Paused: true, Until: w.now + 3*hour/2, Reason: "upgrade"})
	w.why("a", (w.now + hour).Seconds(), "will be skipped")
	w.why("a", (w.now + 2*hour).Seconds(), "whether it will run")
	w.Do(model.OpPauseMany, fsm.PauseMany{At: w.now, Paused: true, Binding: true, Until: w.now + day})
	w.why("a", "", "upgrade.*a bulk pause keeps.*resumed automatically.*binding.*rota resume --all")
}
