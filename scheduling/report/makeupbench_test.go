package report

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// BenchmarkHealQuestions plans a heal over 30 days of 1,000 jobs with three tasks, whose second task has failed on some nights.
func BenchmarkHealQuestions(b *testing.B) {
	const jobs, days = 1000, 30
	for _, failsEvery := range []int{10, 1} {
		b.Run(fmt.Sprint("failing=1in", failsEvery), func(b *testing.B) {
			state, now := fsmtest.New(b), midnight
			state.Register(now, "n1", 1, 10*jobs)
			for i := range jobs {
				spec := fsmtest.Spec(fmt.Sprint("job", i), model.Schedule{Every: model.Day})
				spec.Tasks = []model.Task{
					{Name: "extract", Driver: model.DriverNoop},
					{Name: "load", Driver: model.DriverNoop, DependsOn: []string{"extract"}},
					{Name: "report", Driver: model.DriverNoop, DependsOn: []string{"load"}},
				}
				state.Put(now, spec)
			}
			for day := range days {
				for i := range jobs {
					times := []fsm.BackfillTime{{Time: midnight.Add(model.Duration(day-days) * model.Day)}}
					night := []fsm.BackfillJob{{Job: fsmtest.Key(fmt.Sprint("job", i)), Times: times}}
					state.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: now, Trigger: model.TriggerBackfill, Jobs: night})
				}
				now = runPending(state, now, map[string]bool{"load": day%failsEvery == 0})
			}
			request := MakeUpRequest{Range: model.Range{From: midnight.Add(-days * model.Day), To: now}}
			for b.Loop() {
				plan, err := (&State{View: state.Store.Read(), Now: now}).ToMakeUp(request)
				if err != nil || len(plan.Questions) != jobs {
					b.Fatalf("the plan has %d questions: %v", len(plan.Questions), err)
				}
			}
		})
	}
}

// runPending ends all shards that can run, and returns the time after that.
func runPending(state *fsmtest.State, now model.Time, fails map[string]bool) model.Time {
	for pending := slices.Collect(state.Store.Read().Pending()); len(pending) > 0; pending = slices.Collect(state.Store.Read().Pending()) {
		now += 1e9
		for _, s := range pending {
			state.Do(model.OpArmShards, fsm.ArmShards{At: now, Placements: []fsm.Placement{{AttemptRef: s.Ref(), Node: "n1", Incarnation: 1}}})
			report := fsm.AttemptReport{AttemptRef: state.Store.Read().Shard(s.RunID, s.Task, s.Index).Ref(), Kind: fsm.ReportEnded, StartedAt: now, EndedAt: now}
			if report.Outcome = model.AttemptSucceeded; fails[s.Task] {
				report.Outcome = model.AttemptFailed
			}
			state.Do(model.OpReportAttempts, fsm.ReportAttempts{At: now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{report}})
		}
	}
	return now
}
