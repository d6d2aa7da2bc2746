package notifier

import (
	"context"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

// oneServer is a healthy cluster whose only node is n1.
type oneServer struct{}

func (oneServer) Leader() (api.Leader, bool)                          { return api.Leader{ID: "n1", Name: "n1"}, true }
func (oneServer) NoLeader() health.NoLeader                           { return health.NoLeader{} }
func (oneServer) Voters() map[string]bool                             { return map[string]bool{"n1": true} }
func (oneServer) Gossip() map[string]model.Gossip                     { return nil }
func (oneServer) Namesakes() map[string][]string                      { return nil }
func (oneServer) Health() map[string]model.Health                     { return nil }
func (oneServer) Contacts(context.Context) map[string]api.NodeContact { return nil }
func (oneServer) Survey(context.Context) []health.Peer                { return nil }
func (oneServer) Replayed(context.Context) error                      { return nil }

func (oneServer) Loads(context.Context) map[string]api.NodeLoad {
	return map[string]api.NodeLoad{"n1": {}}
}

// The path from the state to an alert consists of a store, a monitor and a notifier. It needs no HTTP API.
func TestAMonitorFindsAMissingSecretForTheNotifier(t *testing.T) {
	bubble(t, func(r *rig) {
		r.monitor = &health.Monitor{Store: r.store, Cluster: oneServer{}, Clock: r.now, NodeName: "n1"}
		chat := r.service("chat", model.ReceiverSlack, nil)
		putSecret := func() {
			r.apply(model.OpPutSecret, fsm.PutSecret{At: r.now(), Namespace: model.DefaultNamespace, Name: "pw", Sealed: []byte("x")})
		}
		putSecret()
		task := model.Task{Name: "main", Driver: model.DriverExec, Command: "true", Env: map[string]string{"PASSWORD": "${secrets.pw}"}}
		spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: "backup", Tasks: []model.Task{task}}
		r.apply(model.OpPutJobs, model.PutJobs{At: r.now(), Jobs: []model.PutJob{{Spec: spec}}})
		defer r.lead()()
		r.after(10 * time.Minute)
		r.wantTexts(chat)

		r.apply(model.OpDeleteSecret, fsm.DeleteSecret{At: r.now(), Namespace: model.DefaultNamespace, Name: "pw"})
		r.after(10 * time.Minute)
		const alert = "secret pw does not exist, but is needed by job backup"
		r.wantTexts(chat, alert)

		putSecret()
		r.after(10 * time.Minute)
		r.wantTexts(chat, alert, "this no longer applies")
	})
}
