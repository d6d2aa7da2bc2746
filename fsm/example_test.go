package fsm_test

import (
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This example takes one fire through the store, from the applied job to the succeeded run. In a cluster, the leader
// proposes these commands and Raft passes them to Apply on every server. See docs/design/fire.md.
func ExampleStore_Apply() {
	store := fsm.NewStore(func(err error) { panic(err) })

	// apply stands in for Raft: it passes one command to the store as the next log entry.
	apply := func(op model.Opcode, command any) error {
		result := store.Apply(&raft.Log{Index: store.Index() + 1, Data: fsm.Encode(op, command)}).(fsm.Result)
		if itemErrors, ok := result.Value.([]error); ok {
			return errors.Join(itemErrors...)
		}
		return result.Err
	}
	must := func(err error) {
		if err != nil {
			panic(err)
		}
	}

	// Apply never reads a clock, so every command carries its times.
	due := model.At(time.Date(2026, time.March, 2, 3, 0, 0, 0, time.UTC))
	at := func(offset time.Duration) model.Time { return due.Add(model.Duration(offset)) }

	// A new cluster sets its log format, and a node registers.
	must(apply(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format}))
	must(apply(model.OpRegisterNode, fsm.RegisterNode{
		At:   at(-time.Hour),
		Node: model.Node{ID: "n1", Name: "n1", Incarnation: 1, Capacity: 100, Format: model.Format},
	}))

	// A user applies a job. The leader has computed the first time of its schedule.
	spec := model.JobSpec{
		Namespace: model.DefaultNamespace,
		Name:      "nightly",
		Schedules: []model.Schedule{{Cron: "0 3 * * *"}},
		Tasks:     []model.Task{{Name: "backup", Driver: model.DriverShell, Command: "./backup.sh"}},
	}
	must(apply(model.OpPutJobs, model.PutJobs{
		At:   at(-time.Hour),
		Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{due}}},
	}))

	// A few seconds before the scheduled time, the leader decides to run it on n1. This one command advances the
	// schedule's cursor, creates the fire and the run, and arms the first attempt.
	decide := fsm.DecideFires{At: at(-5 * time.Second), Decisions: []fsm.FireDecision{{
		Job: spec.Key(), Version: 1, Instant: due, Next: at(24 * time.Hour),
		Arm: &fsm.Placement{Node: "n1", Incarnation: 1},
	}}}
	must(apply(model.OpDecideFires, decide))

	runID := store.Read().Fire(spec.Key(), due).RunID
	attempt := model.AttemptRef{RunID: runID, Task: "backup", Attempt: 1}
	show := func(step string) {
		v := store.Read()
		shard := v.Shard(runID, "backup", 0)
		fmt.Printf("%s: fire=%q run=%s shard=%s unclaimed=%t\n",
			step, v.Fire(spec.Key(), due).Outcome, v.Run(runID).State, shard.State, shard.AwaitsClaim())
	}
	show("armed")

	// A new leader might propose the same decision again. The cursor has moved, so no second run is created.
	fmt.Println("repeated decision is stale:", errors.Is(apply(model.OpDecideFires, decide), model.ErrStale))

	// Just before the scheduled time, the node claims the attempt.
	must(apply(model.OpClaimAttempts, fsm.ClaimAttempts{
		Claims: []fsm.Claim{{AttemptRef: attempt, Node: "n1", Incarnation: 1}},
	}))
	show("claimed")

	// The node starts the process and reports that.
	must(apply(model.OpReportAttempts, fsm.ReportAttempts{
		At: due, Node: "n1", Incarnation: 1,
		Reports: []fsm.AttemptReport{{AttemptRef: attempt, Kind: fsm.ReportStarted, StartedAt: due}},
	}))
	show("started")

	// The process exits with 0. The node's report ends the shard, its task and the run.
	must(apply(model.OpReportAttempts, fsm.ReportAttempts{
		At: at(time.Minute), Node: "n1", Incarnation: 1,
		Reports: []fsm.AttemptReport{{
			AttemptRef: attempt, Kind: fsm.ReportEnded, StartedAt: due, EndedAt: at(time.Minute),
			ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
		}},
	}))
	show("ended")

	// Output:
	// armed: fire="" run=pending shard=armed unclaimed=true
	// repeated decision is stale: true
	// claimed: fire="" run=pending shard=armed unclaimed=false
	// started: fire="ran" run=running shard=running unclaimed=false
	// ended: fire="ran" run=succeeded shard=succeeded unclaimed=false
}
