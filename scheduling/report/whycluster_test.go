package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// runLate runs the next hour of a job five seconds late.
func (w *world) runLate(job string) {
	w.skip(job, "", 1)
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now + 5e9, EndedAt: w.now + 6e9,
		ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
	}}})
}

func TestWhyNamesASlowDisk(t *testing.T) {
	const named, unexplained = "Started 5s late: the disk of node n[12] was slow: a write to the log took 1s.*heartbeat timeout 300ms", "late: [^:]*\\. Next|late: [^:]*\\. The node"
	due := midnight + hour
	for name, tc := range map[string]struct {
		disk model.SlowDisk
		want string
	}{
		"a voter":            {model.SlowDisk{Node: "n2", Voter: true, From: midnight}, named},
		"the run's node":     {model.SlowDisk{Node: "n1", From: midnight, Until: due + 1}, named},
		"noticed just after": {model.SlowDisk{Node: "n1", From: due + 20e9}, named},
		"another worker":     {model.SlowDisk{Node: "n2", From: midnight}, unexplained},
		"recovered before":   {model.SlowDisk{Node: "n1", From: midnight, Until: due - 1}, unexplained},
		"slow much later":    {model.SlowDisk{Node: "n1", From: due + hour}, unexplained},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, hourly("a"))
			w.Register(w.now, "n2", 1, 100)
			tc.disk.LogWrite = 1e9
			begun := tc.disk
			begun.Until = 0
			w.Do(model.OpNoteSlowDisk, fsm.NoteSlowDisk{SlowDisk: begun})
			w.Do(model.OpNoteSlowDisk, fsm.NoteSlowDisk{SlowDisk: tc.disk})
			w.runLate("a")
			w.why("a", "", tc.want)
		})
	}
}

func TestWhyNamesRepeatedElections(t *testing.T) {
	w := newWorld(t, hourly("a"))
	for i := range model.Time(3) {
		w.Do(model.OpNoteElection, fsm.NoteElection{Election: model.Election{Term: uint64(i + 1), At: midnight + hour - 60e9 + i*31e9}})
	}
	w.runLate("a")
	w.why("a", "", "Started 5s late: the leader was lost 3 times from")
	w.runLate("a")
	w.why("a", "", "late: [^:]*\\. The node")
}
