package security

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestCheckKeysFindsSecretsOfAMissingKey(t *testing.T) {
	state, old, current := fsmtest.New(t), clusterkey.NewLine(), clusterkey.NewLine()
	with := func(lines string) *Manager {
		keys, err := clusterkey.Parse([]byte(lines))
		if err != nil {
			t.Fatal(err)
		}
		return New(Config{Keys: keys, Store: state.Store, Replayed: func() bool { return true }})
	}
	sealed, err := with(old).Seal("default", "db", "value")
	if err != nil {
		t.Fatal(err)
	}
	state.Do(model.OpPutSecret, fsm.PutSecret{At: 1, Namespace: "default", Name: "db", Sealed: sealed})
	if err := with(current + "\n" + old).CheckKeys(); err != nil {
		t.Errorf("while the key is being replaced: %v", err)
	}
	if with(current).CheckKeys() == nil {
		t.Error("the missing key was not found")
	}
}
