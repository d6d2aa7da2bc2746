package tokenuse

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

func TestRefusals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		now := func() model.Time { return model.At(time.Now()) }
		s, spec := fsmtest.New(t), fsmtest.Spec("a")
		spec.Triggers = []model.Trigger{{Kind: model.TriggerCall}}
		s.Put(now(), spec, fsmtest.Spec("plain"))
		hook := model.Token{ID: "h", Name: "hook", Role: model.RoleCaller, Job: new(spec.Key())}
		for _, token := range []*model.Token{&hook, {ID: "e", Name: "edge", Role: model.RoleWorker, Namespaces: []string{"*"}}} {
			token.Digest, token.ExpiresAt = model.TokenDigest("secret"), now()+1
			s.Do(model.OpPutToken, fsm.PutToken{At: now(), Token: *token})
		}
		r := Refusals{Store: s.Store, Now: now, Errors: nodeerrors.NewBoard(now)}
		call := func() { r.Call(s.Store.Read().Token("h"), spec.Key(), 401) }
		worker := func(id, secret string, final bool) func() {
			hello := &wire.Hello{Worker: model.WorkerDescription{Name: id}, TokenID: "e", TokenSecret: secret}
			return func() { r.Worker(id, &net.TCPAddr{}, hello, &wire.Refusal{Final: final}) }
		}
		invalid := func() { r.Call(nil, spec.Key(), 400) }
		for _, step := range []struct {
			name string
			do   func()
			want int
		}{
			{"a name that is taken", worker("clone", "secret", false), 1},
			{"that worker has given up", func() { <-time.After(2 * retriesWithin) }, 0},
			{"wrong secret", worker("w1", "guess", true), 0},
			{"refused worker", worker("w1", "secret", true), 1},
			{"worker joins", func() { s.Enroll(now(), "w1", model.Format, "*") }, 0},
			{"a removed worker", func() {
				s.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: now(), ID: "w1", Status: model.NodeLeft, By: "ann"})
				<-time.After(time.Second)
				worker("w1", "", true)()
			}, 0},
			{"a copy of an enrolled worker", func() {
				s.Enroll(now(), "w2", model.Format, "*")
				<-time.After(time.Second)
				worker("w2", "", true)()
			}, 1},
			{"the next day", func() { <-time.After(refusalLasts) }, 0},
			{"no call trigger", func() { r.Call(&hook, fsmtest.Key("plain"), 401) }, 0},
			{"refused call", call, 1},
			{"successful call", func() { s.Do(model.OpStartRun, fsm.StartRun{At: now(), ID: "r", Job: spec.Key(), Call: true}) }, 0},
			{"second refused call", call, 1},
			{"a day later", func() { <-time.After(24 * time.Hour) }, 0},
			{"third refused call", call, 1},
			{"revoked", func() { s.Do(model.OpDeleteToken, fsm.DeleteToken{At: now(), Name: "hook"}) }, 0},
			{"the revoked caller goes on", call, 1},
			{"another successful call", func() { s.Do(model.OpStartRun, fsm.StartRun{At: now(), ID: "r2", Job: spec.Key(), Call: true}) }, 0},
			{"first invalid call", invalid, 0},
			{"second invalid call", invalid, 0},
			{"overlap", func() { r.Call(nil, spec.Key(), 409) }, 0},
			{"third invalid call", invalid, 1},
		} {
			step.do()
			if got := r.Errors.Current(0); len(got) != step.want {
				t.Fatalf("%s: the errors are %+v, want %d", step.name, got, step.want)
			}
		}
	})
}
