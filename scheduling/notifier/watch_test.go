package notifier

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// hold has the nodes have these problems for a time.
func (r *rig) hold(d time.Duration, conditions ...model.Condition) {
	r.mu.Lock()
	r.conditions = conditions
	r.mu.Unlock()
	r.after(d)
}

func TestConditionsLastBeforeTheyAreSent(t *testing.T) {
	lost := model.Condition{Event: model.EventNodeLost, Subject: "n1", Text: "node n1 is down"}
	full := model.Condition{Event: model.EventDiskFull, Subject: "n1", Text: "the disk of node n1 is nearly full"}
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, func(spec *model.ReceiverSpec) { spec.GroupFor = model.Duration(time.Second) })
		stop := r.lead()
		for range 5 { // restarts of an agent
			r.hold(27*time.Second, lost)
			r.hold(5 * time.Second)
		}
		r.wantTexts(chat)
		r.hold(35*time.Second, full)
		r.wantTexts(chat, full.Text)
		stop()
		defer r.lead()()
		r.hold(25 * time.Second) // it hovers about the limit
		r.hold(time.Hour, full)
		r.hold(time.Hour, lost) // its disk has no more room for that
		r.wantTexts(chat, full.Text, lost.Text)
		r.hold(time.Hour, full)
		r.wantTexts(chat, full.Text, lost.Text, "node n1 is back")
		r.hold(35 * time.Second)
		r.wantTexts(chat, full.Text, lost.Text, "is back", "has room again")
	})
}

func TestALostNodeIsReportedAlthoughTheLeaderKeepsChanging(t *testing.T) {
	lost := model.Condition{Event: model.EventNodeLost, Subject: "n9", Text: "node n9 is down"}
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, func(spec *model.ReceiverSpec) { spec.GroupFor = model.Duration(time.Second) })
		r.apply(model.OpRegisterNode, fsm.RegisterNode{At: r.now(), Node: model.Node{ID: "n9", Name: "n9", Incarnation: 1}})
		term := func(silent time.Duration) {
			r.apply(model.OpRevokeLeases, fsm.RevokeLeases{Nodes: []fsm.SilentNode{{ID: "n9", Silent: model.Duration(silent)}}})
			defer r.lead()()
			r.hold(15*time.Second, lost)
		}
		term(15 * time.Second)
		r.wantTexts(chat)
		term(30 * time.Second)
		r.wantTexts(chat, lost.Text)
	})
}

func TestRunThatDoesNotStartIsLate(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		defer r.lead()()
		r.job("a")
		r.apply(model.OpStartRun, fsm.StartRun{At: r.now(), ID: "waits", Job: model.JobKey{Namespace: model.DefaultNamespace, Name: "a"}})
		r.apply(model.OpNoteWaits, fsm.NoteWaits{Waits: []fsm.Wait{{RunID: "waits", Cause: model.Cause{Kind: model.CauseBehind, Text: "no node has a GPU"}}}})
		r.after(59 * time.Second)
		r.wantTexts(chat)
		r.after(3 * time.Second)
		r.wantTexts(chat, "no node has a GPU")
		r.after(time.Hour)
		r.wantTexts(chat, "a is late")
	})
}

func TestOneFailureIsNoFailingReceiver(t *testing.T) {
	bubble(t, func(r *rig) { // one try fails just before the quiet hours
		night := r.service("night", model.ReceiverSlack, func(s *model.ReceiverSpec) { s.Quiet = []model.QuietHours{{From: "00:01", To: "08:00"}} })
		other := r.service("other", model.ReceiverSlack, nil)
		defer r.lead()()
		r.job("a")
		r.after(59500 * time.Millisecond)
		night.down.Store(true)
		r.end("a")
		r.after(100 * time.Millisecond)
		night.down.Store(false)
		r.after(time.Hour)
		if all := strings.Join(other.Texts(), "\n"); strings.Contains(all, "is failing") {
			t.Errorf("after %d failed try: receiver_failing", len(night.web.requests()))
		}
	})
}
