package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestSecureClusterWantsTheKeyOnEveryNode(t *testing.T) {
	l := newLab(t)
	register := func(name, key string) {
		l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: name, Name: name, Incarnation: 1, Capacity: 1, Key: key}})
	}
	for _, n := range l.view().WithoutKey("a9c7") {
		register(n, "a9c7")
	}
	register("late", "")
	register("other", "4951")
	secure := func() error { return l.apply(model.OpSecureCluster, SecureCluster{l.now, "ann", "a9c7"}).Err }
	err := secure()
	if !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "late, other") || l.view().Settings().Secured {
		t.Errorf("with nodes without the key: %v; %+v", err, l.view().Settings().Security)
	}
	register("late", "a9c7")
	l.must(model.OpSetNodeStatus, SetNodeStatus{l.now, "other", model.NodeLeft, "ann", 0})
	if err := secure(); err != nil || !l.view().Settings().Secured {
		t.Errorf("%v; %+v", err, l.view().Settings().Security)
	}
}

// Two leaders may make a key, and the tokens of the first must go on to work.
func TestTheFirstPublicKeyStays(t *testing.T) {
	l := newLab(t)
	keep := func(pin, was, sealed string) error {
		return l.apply(model.OpKeepPublicKey, KeepPublicKey{pin, []byte(sealed), was}).Err
	}
	if err := keep("first", "", "1"); err != nil {
		t.Fatal(err)
	}
	if err := keep("second", "", "2"); !errors.Is(err, model.ErrStale) {
		t.Errorf("a second one: %v", err)
	}
	if err := keep("first", "first", "3"); err != nil {
		t.Errorf("sealed anew: %v", err)
	}
	if s := l.view().Settings(); s.Pin != "first" || string(s.PublicKey) != "3" {
		t.Errorf("%+v", s.Security)
	}
}
