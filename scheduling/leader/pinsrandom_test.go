package leader

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
)

// TestCalendarEditsAtRandom checks that each original scheduled time has one outcome across calendar edits, and that
// a backfill never gives it a second run.
//
// The job is due on Wednesdays, and only Tuesdays to Thursdays become holidays. Whatever happens, a time therefore stays
// within its own week, and the test can count outcomes by week without knowing how times are moved.
//
//rota:norace
func TestCalendarEditsAtRandom(t *testing.T) {
	seeds := uint64(40)
	if testing.Short() {
		seeds = 8
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			bubble(t, func(w *world) {
				e := &editor{office: newOffice(w), rand: rand.New(rand.NewPCG(seed, 0)), jitter: model.Duration(seed%2) * model.Duration(time.Hour)}
				e.putDrawn()
				for e.now() < epoch.Add(editedWeeks*week) {
					e.pass()
					e.act()
				}
				e.elect()
				e.pause(false)
				e.until(epoch.Add((editedWeeks + 1) * week))
				e.backfill()
				e.work()
				e.check()
			})
		})
	}
}

const (
	week        = 7 * model.Day
	editedWeeks = 4
)

// editor changes a job at random.
type editor struct {
	*office
	rand   *rand.Rand
	jitter model.Duration
	// applied has every schedule that was applied, and log every action.
	applied []model.Schedule
	log     []string
}

func (e *editor) note(format string, args ...any) {
	e.log = append(e.log, e.now().String()+" "+fmt.Sprintf(format, args...))
}

// pass lets time pass: not at all, up to the seconds around the job's next time, or for hours.
func (e *editor) pass() {
	end := e.now().Add(model.Duration(e.rand.Int64N(int64(20 * time.Hour))))
	switch e.rand.IntN(4) {
	case 0:
		return
	case 1:
		for cur := range e.store.Read().Cursors(key("pay")) {
			end = min(end.Add(model.Day/2), max(e.now(), cur.Next.Add(model.Duration(e.rand.Int64N(10e9)-8e9))))
		}
	}
	e.until(end)
}

func (e *editor) act() {
	if e.down { // the new leader may get a request before it has decided the times that were missed
		e.note("a leader is elected")
		e.elect()
	}
	switch e.rand.IntN(12) {
	case 0:
		paused := !e.store.Read().Job(key("pay")).Paused && e.rand.IntN(2) == 0
		e.note("paused = %t", paused)
		e.pause(paused)
	case 1:
		e.note("the leader is lost")
		e.down = true
		e.until(e.now().Add(model.Duration(e.rand.Int64N(int64(model.Day)))))
		e.elect()
	case 2:
		e.note("backfill")
		e.backfill()
	case 3: // an update of something else
		e.put(e.applied[len(e.applied)-1])
	case 4: // a rollback
		e.put(e.applied[e.rand.IntN(len(e.applied))])
	default:
		e.putDrawn()
	}
}

func (e *editor) putDrawn() {
	var holidays []string
	for wednesday := 5; wednesday < 31; wednesday += 7 {
		for day := wednesday - 1; day <= wednesday+1; day++ {
			if e.rand.IntN(2) == 0 {
				holidays = append(holidays, fmt.Sprintf("%02d", day))
			}
		}
	}
	rules := []string{model.OtherwisePrevious, model.OtherwisePrevious, model.OtherwiseNext, model.OtherwiseNext, model.OtherwiseSkip, "none"}
	s := moving("0 9 * * WED", rules[e.rand.IntN(len(rules))], holidays...)
	if s.Otherwise == "none" {
		s = model.Schedule{Cron: s.Cron}
	}
	s.Jitter = e.jitter
	e.put(s)
}

func (e *editor) put(s model.Schedule) {
	spec := specOf("pay", s)
	spec.Description = fmt.Sprint("edit ", len(e.applied))
	cmd, _ := e.prepare(spec)
	e.note("otherwise %q, calendar %v, pins %v", s.Otherwise, s.Calendar, cmd.Rest.File.Jobs[0].Spec.Schedules[0].Pins)
	e.apply(model.OpApplyDeclared, cmd)
	e.applied = append(e.applied, s)
}

func (e *editor) backfill() {
	state := &report.State{View: e.store.Read(), Now: e.now()}
	pay := model.Selector{Namespace: model.DefaultNamespace, Name: "pay"}
	plan, err := state.ToBackfill(report.MakeUpRequest{Jobs: pay, Range: model.Range{From: epoch, To: e.now()}}, 1)
	if err != nil {
		e.t.Fatal(err)
	}
	past := plan.Jobs[0]
	e.apply(model.OpQueueBackfills, fsm.QueueBackfills{At: e.now(), Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{{Job: key("pay"), Times: past.Times}}})
}

func (e *editor) check() {
	v := e.store.Read()
	for n := range model.Duration(editedWeeks + 1) {
		within := model.Range{From: epoch.Add(n * week), To: epoch.Add((n + 1) * week)}
		var outcomes []*model.Fire
		for f := range v.Fires(key("pay")) {
			if within.Has(f.ScheduledAt) {
				outcomes = append(outcomes, f)
			}
		}
		runs := 0
		for r := range v.Runs(key("pay")) {
			if within.Has(r.FireTime()) && r.State == model.RunSucceeded {
				runs++
			}
		}
		// Backfill leaves out the skipped times of days that the calendar excludes, so those may remain without a run.
		if len(outcomes) != 1 || runs > 1 || runs == 0 && outcomes[0].Outcome != model.OutcomeSkipped {
			e.t.Errorf("the week from %s has %d outcomes and %d runs; the ledger is %q", within.From, len(outcomes), runs, e.outcomes())
		}
	}
	if e.t.Failed() {
		for _, line := range e.log {
			e.t.Log(line)
		}
	}
}
