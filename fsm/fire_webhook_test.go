package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestHeldCallsAndSharingWaitForTheirFormat(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureHeldCalls.Format() - 1})
	s := spec("deploy", 0)
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall}}
	l.put(s)
	l.pause("deploy", true)
	if err := l.apply(model.OpStartRun, StartRun{At: l.now, ID: "r", Job: s.Key(), Call: true, Hold: true}).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("a call during a pause: %v", err)
	}
	signed, shared, all := s, s, receiver("ops", model.ReceiverSlack)
	signed.Triggers = []model.Trigger{{Kind: model.TriggerCall, Secret: "${secrets.hook}"}}
	shared.SharedWith, all.AllNamespaces = []string{"web"}, true
	settings := l.view().Settings()
	for name, err := range map[string]error{
		"secret": settings.CheckSpec(&signed), "shared_with": settings.CheckSpec(&shared), "after": settings.CheckSpec(new(follower("b", "shop/a"))),
		"all_namespaces": settings.CheckReceiver(&all),
	} {
		if !errors.Is(err, model.ErrFormat) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestHeldCallsSurviveAnUpdateAndEndWithTheirJob(t *testing.T) {
	l, s := labWithNodes(t), spec("deploy", 0)
	s.Triggers, s.RunOverlap = []model.Trigger{{Kind: model.TriggerCall}}, model.OverlapForbid
	l.put(s)
	l.pause("deploy", true)
	for _, id := range []string{"first", "second", "third"} {
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: s.Key(), Call: true, Hold: true})
	}
	s.Description = "changed"
	l.put(s)
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "first"})
	l.pause("deploy", false)
	if v := l.view(); !v.ConditionMet(v.Run("second")) || v.ConditionMet(v.Run("third")) {
		t.Errorf("the runs do not start in order: %+v, %+v", v.Run("second"), v.Run("third"))
	}
	checkInvariants(t, l.view())
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: s.Key()})
	l.must(model.OpNoteRefusedCall, NoteRefusedCall{At: l.now, Job: s.Key()})
	if v := l.view(); v.Job(s.Key()) != nil || First(v.RefusedCalls(s.Key())) != nil {
		t.Error("the job, or a refusal after its deletion, is recorded")
	}
}
