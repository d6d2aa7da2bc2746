package fsm

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// deliver records tries to deliver some of the notifications: most succeed.
func (a *author) deliver(v *View) (model.Opcode, any) {
	cmd := RecordDeliveries{At: a.now}
	for n := range v.DueNotifications() {
		d := Delivery{Seq: n.Seq, Try: n.Tries + 1}
		switch a.rng.IntN(6) {
		case 0:
			d.Error, d.Next = "refused", a.now+second
		case 1:
			d.Error = "refused for good"
		case 2:
			d.Try-- // told before
		case 3:
			cmd.Deliveries = append(cmd.Deliveries, d) // told twice
		}
		if cmd.Deliveries = append(cmd.Deliveries, d); len(cmd.Deliveries) > 20 {
			break
		}
	}
	return model.OpRecordDeliveries, cmd
}

// nonsense is a command of legal bytes and absurd content.
func (a *author) nonsense() (model.Opcode, any) {
	odd := []string{"", "\x00", "forbid\x00", "n1", "m1", "a", strings.Repeat("long", 100)}
	text := func() string { return odd[a.rng.IntN(len(odd))] }
	number := func() int { return []int{-1 << 62, -1, 0, 1, 1 << 40, 1<<63 - 1}[a.rng.IntN(6)] }
	k := model.JobKey{Namespace: text(), Name: text()}
	ref := model.AttemptRef{RunID: text(), Task: text(), Shard: number(), Attempt: number()}
	at := model.Time(number())
	switch a.rng.IntN(17) {
	case 15:
		return model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: text(), Limit: number()}, {}}, PutJobs: model.PutJobs{At: at}}
	case 13:
		return model.OpRecordDeliveries, RecordDeliveries{at, []Delivery{{uint64(number()), number(), text(), model.Time(number())}, {}}}
	case 14:
		return model.OpNoteSlowRuns, NoteSlowRuns{at, []string{text(), ""}}
	case 11:
		return model.OpTimeoutRuns, TimeoutRuns{at, []string{text(), ""}}
	case 12:
		return model.OpRetryRun, RetryRun{At: max(at, 1), ID: text(), Number: number()} // a run that is retried before 1970 gets no deadline
	case 0:
		return model.OpDecideFires, DecideFires{at, []FireDecision{{Job: k, Version: uint64(number()), Schedule: number(), Instant: model.Time(number()), Count: number(), Arm: &Placement{}}}}
	case 1:
		return model.OpArmShards, ArmShards{at, []Placement{{AttemptRef: ref, Node: text()}, {}}}
	case 2:
		return model.OpReportAttempts, ReportAttempts{at, text(), uint64(a.rng.Int()), []AttemptReport{{AttemptRef: ref, Kind: ReportEnded}, {}}}
	case 3:
		return model.OpDisplaceShards, DisplaceShards{at, DisplaceKind(text()), []model.AttemptRef{ref, {}}, text()}
	case 4:
		return model.OpStartRun, StartRun{At: at, ID: text(), Job: k}
	case 5:
		return model.OpCancelRun, CancelRun{at, text()}
	case 6:
		return model.OpDeleteJob, DeleteJob{at, k}
	case 7:
		return model.OpSetPaused, SetPaused{At: at, Job: k, Paused: true}
	case 8:
		return model.OpPruneHistory, PruneHistory{At: at, Jobs: []model.JobKey{k, {}}}
	case 9:
		return model.OpReplaceRuns, ReplaceRuns{at, text()}
	case 10:
		return model.OpRegisterNode, RegisterNode{At: at, Node: model.Node{ID: text(), Name: text(), Capacity: number()}}
	}
	return model.OpPutJobs, model.PutJobs{At: at, Jobs: []model.PutJob{{Spec: model.JobSpec{Namespace: text(), Name: text(), Tasks: []model.Task{{}}, Schedules: make([]model.Schedule, 3)}, Next: []model.Time{at}}}}
}
