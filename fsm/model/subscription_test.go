package model

import (
	"errors"
	"testing"
)

func TestWhoGetsApprovals(t *testing.T) {
	plain := &JobSpec{}
	for _, name := range ReceiverKinds() {
		kind := ReceiverKindOf(name)
		r := &ReceiverSpec{Name: "ops", Kind: name, On: kind.Default}
		if got, want := r.Gets(plain, EventApproval), !kind.Incidents && !kind.Latest; got != want {
			t.Errorf("a default receiver of the kind %s gets approvals: %t, want %t", name, got, want)
		}
		if r.Gets(&JobSpec{Receivers: []Subscription{{Name: "ops", Mute: []string{EventApproval}}}}, EventApproval) {
			t.Errorf("%s: a muted approval is sent", name)
		}
	}
	r := &ReceiverSpec{Name: "ops", Kind: ReceiverSlack, On: []string{EventFailure}}
	if r.Gets(plain, EventApproval) || !r.Gets(&JobSpec{Receivers: []Subscription{{Name: "ops", Add: []string{EventApproval}}}}, EventApproval) {
		t.Error("a receiver with its own list must get approvals only if the job adds them")
	}
	r.On = []string{EventApproval}
	older := &Settings{Format: FeaturePipelines.Format() - 1}
	if err := older.CheckReceiver(r); !errors.Is(err, ErrFormat) || !r.Gets(plain, EventApproval) {
		t.Errorf("an older format: %v", err)
	}
}
