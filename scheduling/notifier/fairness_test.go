package notifier

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

func TestRefusedJobsStarveNoOther(t *testing.T) {
	bubble(t, func(r *rig) {
		var got atomic.Int64
		r.receiver("hook.test", func(w http.ResponseWriter, req *http.Request) {
			var e struct{ Job string }
			_ = json.NewDecoder(req.Body).Decode(&e)
			if e.Job != "good" {
				w.WriteHeader(http.StatusForbidden)
				return
			}
			got.Add(1)
		})
		r.putReceiver(model.ReceiverSpec{Namespace: model.DefaultNamespace, Name: "hook", Kind: model.ReceiverWebhook, URL: "http://hook.test/", On: []string{model.EventFailure}})
		defer r.lead()()
		for i := range 80 {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		r.job("good")
		r.end("good")
		m := 0
		for ; got.Load() == 0 && m < 3000; m++ {
			r.after(time.Minute)
		}
		if m > 15 {
			t.Errorf("the acceptable message took %d minutes", m)
		}
	})
}

func TestBacklogOfCommandsStopsNoOther(t *testing.T) {
	bubble(t, func(r *rig) {
		var beats, pages atomic.Int64
		r.exec = func(ctx context.Context, c model.Program) error {
			switch c.Argv[0] {
			case "/beat":
				beats.Add(1)
			case "/page":
				pages.Add(1)
			default:
				tick.Sleep(ctx, 5*time.Second)
			}
			return nil
		}
		ns := model.DefaultNamespace
		r.putReceiver(model.ReceiverSpec{Namespace: ns, Name: "archive", Kind: model.ReceiverCommand, Command: "/log", On: []string{model.EventFailure}})
		r.putReceiver(model.ReceiverSpec{Namespace: ns, Name: "pager", Kind: model.ReceiverCommand, Command: "/page", On: []string{model.EventFailure}})
		r.putReceiver(model.ReceiverSpec{Namespace: ns, Name: "heartbeat", Kind: model.ReceiverCommand, Command: "/beat", Every: model.Duration(time.Minute)})
		for i := range 500 {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		defer r.lead()()
		r.after(10 * time.Minute)
		if beats.Load() < 9 || pages.Load() == 0 {
			t.Errorf("%d heartbeats and %d pages in ten minutes", beats.Load(), pages.Load())
		}
	})
}

func TestHangingReceiverHoldsUpNoOther(t *testing.T) {
	bubble(t, func(r *rig) {
		hanging := r.receiver("hangs.test", hang)
		r.putReceiver(model.ReceiverSpec{Namespace: model.DefaultNamespace, Name: "a-hangs", Kind: model.ReceiverWebhook, URL: "http://hangs.test/", On: []string{model.EventFailure}})
		for i := range 100 {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		chat := r.service("chat", model.ReceiverSlack, nil)
		defer r.lead()()
		r.end("j0")
		r.wantTexts(chat, "j0 failed")
		if n := len(hanging.requests()); n != perReceiver {
			t.Errorf("%d tries hang, want %d", n, perReceiver)
		}
	})
}
