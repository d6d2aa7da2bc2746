package clusterkey

import (
	"bytes"
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestValuesSurviveAReplacementOfTheKey(t *testing.T) {
	oldLine, newLine := NewLine(), NewLine()
	old, both, next := newRing(t, oldLine), newRing(t, newLine, oldLine), newRing(t, newLine)
	before, _, _ := old.RenewValueKeys(nil)
	if _, changed, err := old.RenewValueKeys(before); changed || err != nil {
		t.Fatalf("current keys were renewed: %v", err)
	}
	early, _ := old.SealValue(before, []byte("early"))
	if _, err := both.SealValue(before, nil); !errors.Is(err, model.ErrNoValueKey) {
		t.Errorf("a value was sealed with a key that the old line opens: %v", err)
	}
	if _, err := next.OpenValue(before, early); !errors.Is(err, ErrSealed) {
		t.Errorf("without the old line: %v", err)
	}

	after, _, _ := both.RenewValueKeys(before)
	late, _ := next.SealValue(after, []byte("late"))
	for want, sealed := range map[string][]byte{"early": early, "late": late} {
		if got, err := next.OpenValue(after, sealed); string(got) != want || err != nil {
			t.Errorf("%s: %q, %v", want, got, err)
		}
	}
	if _, err := old.OpenValue(before, late); err == nil {
		t.Error("the old line and an old backup open a new value")
	}
	if key := old.DeriveKey(before, "a"); !bytes.Equal(key, next.DeriveKey(after, "a")) || bytes.Equal(key, next.DeriveKey(after, "b")) {
		t.Error("a derived key has changed, or does not depend on its purpose")
	}
	for n := range early {
		if _, err := next.OpenValue(after, early[:n]); err == nil {
			t.Errorf("the first %d bytes of a value were accepted", n)
		}
	}
}
