package model

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// gets asks the functions that decide about a notification.
func (r *ReceiverSpec) gets(event string) bool {
	if slices.Contains(ClusterEvents(), event) {
		return r.Watches(&Condition{Event: event, Namespace: r.Namespace})
	}
	return r.Gets(&JobSpec{}, event)
}

func TestReceiverGetsExactlyTheChosenEvents(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, name := range ReceiverKinds() {
		kind := ReceiverKindOf(name)
		defaults := &ReceiverSpec{Namespace: DefaultNamespace, Name: "ops", Kind: name, On: kind.Default}
		choices := [][]string{kind.Default, defaults.Events(), {}}
		for range 100 {
			choices = append(choices, slices.DeleteFunc(kind.acceptedEvents(), func(string) bool { return random.IntN(8) == 0 }))
		}
		for _, chosen := range choices {
			r := defaults.WithEvents(chosen)
			for _, event := range slices.Concat(JobEvents(), ClusterEvents()) {
				if want := slices.Contains(chosen, event); r.gets(event) != want {
					t.Fatalf("%s with %v: gets %s is %t", name, chosen, event, !want)
				}
			}
			v := &validator{}
			if v.receiverEvents(r); len(v.errs) > 0 {
				t.Fatalf("%s with %v: %v", name, chosen, v.errs)
			}
		}
	}
}

func TestRemovingOneEventKeepsTheImpliedOnes(t *testing.T) {
	stored := &ReceiverSpec{Name: "ops", Kind: ReceiverSlack}
	stored.Complete(DefaultNamespace)
	edited := stored.Explicit()
	if !edited.HasDefaultEvents() {
		t.Errorf("%v are not the default events", edited.On)
	}
	edited.On = slices.DeleteFunc(edited.On, func(event string) bool { return event == EventSlow || event == EventDiskFull })
	for _, event := range ImpliedEvents() {
		if !edited.gets(event) {
			t.Errorf("the receiver no longer gets %s", event)
		}
	}
}
