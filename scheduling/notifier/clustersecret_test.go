package notifier

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

func (r *rig) secret(name, value string) {
	r.apply(model.OpPutSecret, fsm.PutSecret{At: r.now(), Namespace: model.DefaultNamespace, Name: name, Sealed: []byte(value)})
}

// lastErrors returns what the API and the log say of the notifications that wait.
func (r *rig) lastErrors() string {
	var all []string
	for n := range r.store.Read().Notifications(0) {
		all = append(all, n.To+" "+n.LastError)
	}
	return strings.Join(all, "\n")
}

// TestSecretsOfTheCluster: a webhook's URL and its secret; the queue holds neither, also when the receiver
// repeats them.
func TestSecretsOfTheCluster(t *testing.T) {
	bubble(t, func(r *rig) {
		var taken atomic.Bool
		w := r.receiver("hooks.example", func(w http.ResponseWriter, req *http.Request) {
			if !taken.Load() {
				http.Error(w, strings.Repeat("-", maxShown-20)+" no "+req.URL.Path+" here", http.StatusNotFound)
			}
		})
		r.job("j", model.Notify{URL: "${secrets.hook}", Secret: "${secrets.sign}"})
		defer r.lead()()
		r.end("j")
		r.after(time.Second)
		if got := r.lastErrors(); !strings.Contains(got, `rota secret put hook`) {
			t.Errorf("without the secret: %s", got)
		}
		r.secret("hook", "http://hooks.example/T0/s3cret-path")
		r.secret("sign", "s3cret-key")
		r.after(time.Minute)
		if got := r.lastErrors(); !strings.Contains(got, "${secrets.hook} answered 404") || strings.Contains(got, "s3c") || strings.Contains(got, "T0") || strings.Contains(got, "hooks.example") {
			t.Errorf("a refusal: %s", got)
		}
		taken.Store(true)
		r.after(time.Hour)
		all := w.requests()
		last := all[len(all)-1]
		if want := send.Sign("s3cret-key", last.header.Get(send.HeaderTimestamp), last.body); last.header.Get(send.HeaderSignature) != want || r.stats().Delivered != 1 {
			t.Errorf("%+v, %+v", last.header, r.stats())
		}
	})
}

// TestSecretsOfACommand: it gets them in its environment, and what it says of them is hidden.
func TestSecretsOfACommand(t *testing.T) {
	bubble(t, func(r *rig) {
		r.secret("pager", "s3cret")
		var got model.Program
		r.exec = func(_ context.Context, c model.Program) error {
			got = c
			return errors.New("exit code 1: no such key s3cret")
		}
		r.job("j", model.Notify{Kind: model.NotifyExec, Command: "/bin/page", Env: map[string]string{"KEY": "k-${secrets.pager}"}})
		defer r.lead()()
		r.end("j")
		r.after(time.Millisecond)
		if !slices.Contains(got.Env, "KEY=k-s3cret") {
			t.Errorf("environment %q", got.Env)
		}
		if text := r.lastErrors(); !strings.Contains(text, "no such key (redacted)") {
			t.Errorf("it says %s", text)
		}
	})
}

// TestASecretThatIsNoURL: what cannot be read is not shown either.
func TestASecretThatIsNoURL(t *testing.T) {
	bubble(t, func(r *rig) {
		r.secret("hook", "http://host:s3cret/")
		r.job("j", model.Notify{URL: "${secrets.hook}"})
		defer r.lead()()
		r.end("j")
		r.after(time.Millisecond)
		if text := r.lastErrors(); !strings.Contains(text, "the url ${secrets.hook} is not valid") || strings.Contains(text, "s3cret") {
			t.Errorf("it says %s", text)
		}
	})
}
