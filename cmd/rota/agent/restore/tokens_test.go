package restore

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func mustPropose(t *testing.T, r *Restorer, op model.Opcode, command any) {
	t.Helper()
	if _, _, err := r.cfg.Proposer.Propose(t.Context(), op, command); err != nil {
		t.Fatal(err)
	}
}

// newCluster returns a leader whose key file opens the key of every backup.
func newCluster(t *testing.T, format int, pin string) *Restorer {
	r := restoring(t, func([]byte) {})
	r.cfg.IsLeader, r.cfg.OpensPin = func() bool { return false }, func(backup *model.Security) string { return backup.Pin }
	mustPropose(t, r, model.OpRaiseFormat, fsm.RaiseFormat{Format: format})
	mustPropose(t, r, model.OpKeepPublicKey, fsm.KeepPublicKey{Pin: pin, Sealed: []byte("sealed")})
	return r
}

func TestRevivingTokensNeedsAChoice(t *testing.T) {
	old := newCluster(t, model.MinFormat, "old")
	now, digest := old.cfg.Now(), model.TokenDigest("secret")
	mustPropose(t, old, model.OpPutToken, fsm.PutToken{At: now, Token: model.Token{ID: "a", Name: "former", Role: model.RoleAdmin, Digest: digest}})
	mustPropose(t, old, model.OpPutToken, fsm.PutToken{At: now, Token: model.Token{ID: "b", Name: "farm", Role: model.RoleWorker, Namespaces: []string{"*"}, Digest: digest}})
	worker := model.WorkerDescription{Name: "w1", Incarnation: 1, Host: "h", Capacity: 10, Format: model.Format}
	mustPropose(t, old, model.OpRegisterWorker, fsm.RegisterWorker{At: now, ID: "w1", Token: "b", Worker: worker})
	var backup bytes.Buffer
	if err := old.cfg.Store.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: now}); err != nil {
		t.Fatal(err)
	}
	mustPropose(t, old, model.OpDeleteToken, fsm.DeleteToken{At: now, Name: "former"})
	otherKey := newCluster(t, model.Format, "new")
	otherKey.cfg.OpensPin = func(*model.Security) string { return "" }

	for name, c := range map[string]struct {
		into  *Restorer
		opt   model.RestoreOptions
		err   error
		valid bool
	}{
		"no choice":             {into: newCluster(t, model.Format, "new"), err: model.ErrConflict},
		"keep":                  {into: newCluster(t, model.Format, "new"), opt: model.RestoreOptions{KeepTokens: true}, valid: true},
		"revoke":                {into: newCluster(t, model.Format, "new"), opt: model.RestoreOptions{RevokeTokens: true}},
		"revoke during upgrade": {into: newCluster(t, model.MinFormat, "new"), opt: model.RestoreOptions{RevokeTokens: true}, err: model.ErrFormat},
		"the cluster of origin": {into: old},
		"another key file":      {into: otherKey},
	} {
		_, _, err := c.into.Restore(t.Context(), bytes.NewReader(backup.Bytes()), c.opt)
		token := c.into.cfg.Store.Read().Token("a")
		if valid := token != nil && token.Live(now); !errors.Is(err, c.err) || valid != c.valid {
			t.Errorf("%s: the token is valid: %t, and the error is %v", name, valid, err)
		}
		if errors.Is(err, model.ErrConflict) && !strings.Contains(err.Error(), "former (admin), farm (join token of w1)") {
			t.Errorf("%s: the refusal does not list the tokens: %v", name, err)
		}
	}
}
