package leader

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// office drives the firing loop, the placing loop and one node step by step, so that weeks pass in milliseconds.
// Its job is "pay", and its time begins on Saturday, 1 January 2000.
type office struct {
	*world
	firer *firer
	// down is true while there is no leader.
	down bool
}

func newOffice(w *world) *office {
	o := &office{world: w}
	w.register("n1", 1, 100)
	o.elect()
	return o
}

// elect starts the term of a leader that remembers nothing.
func (o *office) elect() {
	o.down, o.firer = false, &firer{Leader: o.leader(), broken: map[scheduleKey]model.Time{}, refused: map[scheduleKey]model.Time{}}
}

// work does everything that is due now, and returns when more will be.
func (o *office) work() (next model.Time) {
	for range 100 {
		index, wake := o.store.Index(), model.Time(0)
		if !o.down {
			o.open("n1")
			var decisions []fsm.FireDecision
			if decisions, wake = o.firer.collect(o.store.Read()); len(decisions) > 0 {
				o.firer.propose(o.t.Context(), decisions)
			}
			o.lead(o.firer.placeShards)()
		}
		if next = model.Earliest(wake, o.nodePass(o.store.Read(), "n1")); o.store.Index() == index {
			return next
		}
	}
	o.t.Fatal("the cluster does not come to rest")
	return 0
}

func (o *office) until(end model.Time) {
	for range 10_000 {
		next := o.work()
		if o.now() >= end {
			return
		}
		o.after(max(model.Earliest(next, end).Sub(o.now()), time.Millisecond))
	}
	o.t.Fatalf("time does not reach %s", end)
}

// january returns a time of January 2000, such as "05 09:00:00".
func january(text string) model.Time {
	t, err := time.Parse(time.DateTime, "2000-01-"+text)
	if err != nil {
		panic(err)
	}
	return model.At(t)
}

// moving returns a schedule whose calendar has no weekend and the given days of January 2000 as holidays.
func moving(expr, otherwise string, holidays ...string) model.Schedule {
	calendar := &model.WorkCalendar{Namespace: "default", Name: "c", Weekend: []string{model.NoWeekend}, Holidays: []model.DaySpan{{From: "1999-06-01"}}}
	for _, day := range holidays {
		calendar.Holidays = append(calendar.Holidays, model.DaySpan{From: "2000-01-" + day})
	}
	return model.Schedule{Cron: expr, OnlyOn: "c.workdays", Otherwise: otherwise, Calendar: calendar}
}

// prepare computes the command that applies a job, as the API does.
func (o *office) prepare(spec model.JobSpec) (*model.ApplyDeclared, []string) {
	job := model.PutJob{Spec: spec}
	var err error
	if job.Next, err = FirstInstants(&spec, o.now()); err != nil {
		o.t.Fatal(err)
	}
	warnings, err := PinMovedTimes(o.store.Read(), &job, o.now())
	if err != nil {
		o.t.Fatal(err)
	}
	cmd := &model.ApplyDeclared{}
	cmd.Rest.File.PutJobs = model.PutJobs{At: o.now(), Jobs: []model.PutJob{job}}
	_, reviewed := warn.Review(o.store.Read(), &model.Edit{PutJobs: cmd.Rest.File.PutJobs})
	warnings = append(warnings, reviewed...)
	if c := spec.Schedules[0].Calendar; c != nil {
		cmd.Calendars = []model.WorkCalendar{*c}
	}
	return cmd, warnings
}

func (o *office) edit(schedules ...model.Schedule) (warnings []string) {
	cmd, warnings := o.prepare(specOf("pay", schedules...))
	o.apply(model.OpApplyDeclared, cmd)
	return warnings
}

func (o *office) pause(paused bool) {
	o.apply(model.OpSetPaused, fsm.SetPaused{At: o.now(), Job: key("pay"), Paused: paused})
}

// outcomes lists the ledger as "05 09:00:00 ran".
func (o *office) outcomes() (rows []string) {
	for f := range o.store.Read().Fires(key("pay")) {
		rows = append(rows, strings.TrimSpace(f.ScheduledAt.Time().Format("02 15:04:05 ")+f.Outcome+" "+f.Reason))
	}
	return rows
}

func TestEachOriginalTimeRunsOnce(t *testing.T) {
	const fifth, previous, next = "0 9 5 * *", model.OtherwisePrevious, model.OtherwiseNext
	type step struct {
		at       string
		schedule model.Schedule
	}
	with := func(s model.Schedule, change func(*model.Schedule)) model.Schedule { change(&s); return s }
	listed := func(s *model.Schedule) { s.Cron, s.At = "", []model.Time{january("05 09:00:00")} }
	tests := map[string]struct {
		first   model.Schedule
		edits   []step
		want    []string
		warning string
	}{
		"ran early, and the holiday is dropped": {
			moving(fifth, previous, "05"), []step{{"04 12:00:00", moving(fifth, previous)}},
			[]string{"04 09:00:00 ran"}, "2000-01-05 09:00:00 keeps its outcome of 2000-01-04T09:00:00Z, so it is not due again at 2000-01-05T09:00:00Z",
		},
		"a new holiday moves it into the past": {
			moving(fifth, previous), []step{{"04 12:00:00", moving(fifth, previous, "05")}},
			[]string{"04 12:00:02 ran"}, "moves to 2000-01-04T09:00:00Z, which has passed, so it runs at 2000-01-04T12:00:02Z",
		},
		"ran, and its day becomes a holiday": {
			moving(fifth, next), []step{{"05 12:00:00", moving(fifth, next, "05")}}, []string{"05 09:00:00 ran"}, "not due again",
		},
		"postponed, and the holiday is dropped": {
			moving(fifth, next, "05"), []step{{"05 12:00:00", moving(fifth, next)}}, []string{"05 12:00:02 ran"}, "has passed",
		},
		"both times are in the future": {
			moving(fifth, previous), []step{{"03 12:00:00", moving(fifth, previous, "05")}}, []string{"04 09:00:00 ran"}, "",
		},
		"otherwise changes its direction": {
			moving(fifth, previous, "05"), []step{{"04 12:00:00", moving(fifth, next, "05")}}, []string{"04 09:00:00 ran"}, "not due again",
		},
		"only_on is removed": {
			moving(fifth, previous, "05"), []step{{"04 12:00:00", model.Schedule{Cron: fifth}}}, []string{"04 09:00:00 ran"}, "not due again",
		},
		"a skipped time stays skipped": {
			moving(fifth, "", "05"), []step{{"05 12:00:00", moving(fifth, next, "05")}}, []string{"05 09:00:00 skipped calendar"}, "not due again",
		},
		"an edit and its reversal": {
			moving(fifth, previous), []step{{"04 12:00:00", moving(fifth, previous, "05")}, {"04 13:00:00", moving(fifth, previous)}},
			[]string{"04 12:00:02 ran"}, "",
		},
		"an edit within the horizon": {
			moving(fifth, previous, "05"), []step{{"04 08:59:58", moving(fifth, previous)}}, []string{"04 09:00:00 ran"}, "not due again",
		},
		"another day is added to the expression": {
			moving(fifth, previous, "05"), []step{{"04 12:00:00", moving("0 9 5,7 * *", previous)}}, []string{"04 09:00:00 ran", "07 09:00:00 ran"}, "not due again",
		},
		"a list of times": {
			with(moving("", previous, "05"), listed), []step{{"04 12:00:00", with(moving("", previous), listed)}}, []string{"04 09:00:00 ran"}, "not due again",
		},
		"only the first of several passed times runs at once": {
			moving("0 9,10 5 * *", previous), []step{{"04 12:00:00", moving("0 9,10 5 * *", previous, "05")}},
			[]string{"04 12:00:02 ran", "05 10:00:00 ran"}, "(and 1 more)",
		},
		"a blackout keeps the old time": {
			moving(fifth, previous), []step{{"04 12:00:00", with(moving(fifth, previous, "05"), func(s *model.Schedule) {
				s.Blackout = []model.Blackout{{From: january("04 11:00:00"), To: january("04 13:00:00")}}
			})}}, []string{"05 09:00:00 ran"}, "runs at 2000-01-05T09:00:00Z",
		},
		"a time joins the run of the day before": {
			moving("0 9 4,5 * *", previous), []step{{"04 12:00:00", moving("0 9 4,5 * *", previous, "05")}}, []string{"04 09:00:00 ran"}, "",
		},
		"a new working day gets its own run": {
			moving("0 9 4,5 * *", previous, "05"), []step{{"04 12:00:00", moving("0 9 4,5 * *", previous)}}, []string{"04 09:00:00 ran", "05 09:00:00 ran"}, "",
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				o := newOffice(w)
				o.edit(tt.first)
				var warnings []string
				for _, e := range tt.edits {
					o.until(january(e.at))
					warnings = o.edit(e.schedule)
					version := o.store.Read().Job(key("pay")).Version
					if o.edit(e.schedule); o.store.Read().Job(key("pay")).Version != version {
						t.Error("applying the same job again made a new version")
					}
				}
				o.until(january("20 00:00:00"))
				if diff := cmp.Diff(tt.want, o.outcomes()); diff != "" {
					t.Errorf("outcomes (-want +got):\n%s", diff)
				}
				if got := strings.Join(warnings, "\n"); !strings.Contains(got, tt.warning) || tt.warning == "" && got != "" {
					t.Errorf("warnings are %q, want %q", got, tt.warning)
				}
			})
		})
	}
}

func TestCalendarEditsAndTheStateOfTheJob(t *testing.T) {
	plain, early := moving("0 9 5 * *", model.OtherwisePrevious), moving("0 9 5 * *", model.OtherwisePrevious, "05")
	for name, tt := range map[string]struct {
		play func(*office)
		want string
	}{
		"a paused job keeps the old time": {func(o *office) {
			o.edit(plain)
			o.until(january("04 12:00:00"))
			o.pause(true)
			o.edit(early)
			o.until(january("04 13:00:00"))
			o.pause(false)
		}, "05 09:00:00 ran"},
		"a time from before the job existed was never used up": {func(o *office) {
			o.until(january("04 12:00:00"))
			o.edit(early)
			o.edit(plain)
		}, "05 09:00:00 ran"},
		"a deleted job remembers its times": {func(o *office) {
			o.edit(early)
			o.until(january("04 12:00:00"))
			o.apply(model.OpDeleteJob, fsm.DeleteJob{At: o.now(), Job: key("pay")})
			o.edit(plain)
		}, "04 09:00:00 ran"},
		"two edits while a committed run is being withdrawn": {func(o *office) {
			o.edit(plain)
			o.until(january("05 08:59:57"))
			o.edit(moving("0 9 5 * *", model.OtherwiseSkip, "05"))
			o.edit(early)
		}, "05 09:00:00 ran"},
		"the cluster is restored without its history": {func(o *office) {
			o.edit(moving("0 9 5,9 * *", model.OtherwisePrevious, "05"))
			o.until(january("04 12:00:00"))
			var backup bytes.Buffer
			if err := o.store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: o.now()}); err != nil {
				o.t.Fatal(err)
			}
			o.state = fsmtest.New(o.t)
			o.store = o.state.Store
			*o = *newOffice(o.world)
			o.apply(model.OpStageBackup, fsm.StageBackup{ID: "r", Data: backup.Bytes()})
			o.apply(model.OpRestoreBackup, fsm.RestoreBackup{At: o.now(), ID: "r", Pieces: 1, RestoreOptions: model.RestoreOptions{NoHistory: true}})
			o.edit(moving("0 9 5,9 * *", model.OtherwisePrevious))
		}, "09 09:00:00 ran"},
		"cluster time is set back": {func(o *office) {
			o.edit(early)
			o.until(january("04 12:00:00"))
			o.apply(model.OpSetClock, fsm.SetClock{At: o.now(), Correction: -model.Day})
			o.edit(plain)
		}, "04 09:00:00 ran"},
		"schedules change places": {func(o *office) {
			other := model.Schedule{Cron: "0 9 1 6 *"}
			o.edit(early, other)
			o.until(january("04 12:00:00"))
			o.apply(model.OpApplyDeclared, func() any {
				cmd, _ := o.prepare(specOf("pay", other, plain))
				cmd.Calendars = []model.WorkCalendar{*plain.Calendar}
				return cmd
			}())
		}, "04 09:00:00 ran"},
		"the time ran under the previous log format": {func(o *office) {
			o.state = fsmtest.NewOf(o.t, model.FeatureNodeFaults.Format())
			o.store = o.state.Store
			*o = *newOffice(o.world)
			o.edit(early)
			o.until(january("04 12:00:00"))
			o.apply(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
			o.edit(plain)
		}, "04 09:00:00 ran"},
		"the time is decided between the preparation and the commit": {func(o *office) {
			o.edit(early)
			o.until(january("04 08:59:50"))
			cmd, _ := o.prepare(specOf("pay", plain))
			o.until(january("04 09:00:01"))
			if result, _ := o.entry(model.OpApplyDeclared, cmd); !errors.Is(result.Err, model.ErrPinsStale) {
				o.t.Errorf("the outdated command: %v", result.Err)
			}
		}, "04 09:00:00 ran"},
		"another edit comes between the preparation and the commit": {func(o *office) {
			o.edit(plain)
			o.until(january("04 12:00:00"))
			cmd, _ := o.prepare(specOf("pay", moving("0 9 5 * *", model.OtherwiseNext, "05")))
			o.edit(early)
			if result, _ := o.entry(model.OpApplyDeclared, cmd); !errors.Is(result.Err, model.ErrPinsStale) {
				o.t.Errorf("the outdated command: %v", result.Err)
			}
		}, "04 12:00:02 ran"},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				o := newOffice(w)
				tt.play(o)
				o.until(january("20 00:00:00"))
				if diff := cmp.Diff([]string{tt.want}, o.outcomes()); diff != "" {
					t.Errorf("outcomes (-want +got):\n%s", diff)
				}
			})
		})
	}
}
