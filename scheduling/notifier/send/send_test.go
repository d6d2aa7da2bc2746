package send

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

func eachKind(t *testing.T, kinds []string, test func(t *testing.T, kind string)) {
	for _, kind := range kinds {
		t.Run(kind, func(t *testing.T) { test(t, kind) })
	}
}

func TestEveryKindTakesEveryEvent(t *testing.T) {
	eachKind(t, httpKinds, func(t *testing.T, kind string) {
		r := serviceRig(t, kind, sendtest.Options{Secret: "SECs3cret", Keyword: "rota"})
		if text := r.deliver(failure("nightly"))[0].Text; kind != "webhook" {
			contains(t, text, "rota: nightly failed on n2", "exit code 3", "no space left", base+"/ui/runs/R1")
		}
		for _, name := range append(model.JobEvents(), "test", "heartbeat", "of_a_later_version") {
			r.deliver(event(name, "nightly"))
		}
		for _, name := range model.ClusterEvents() {
			r.deliver(condition(name, "n2"))
			r.deliver(recovery(condition(name, "n2")))
		}
		bare := &Batch{Receiver: r.spec, Items: []*model.Notification{{}}}
		r.pass(time.Minute)
		if err := r.sender.Send(t.Context(), bare); err != nil {
			t.Errorf("an event without anything: %v", err)
		}
	})
}

func TestAnswersThatAreNoSuccess(t *testing.T) {
	eachKind(t, httpKinds, func(t *testing.T, kind string) {
		for _, c := range []struct {
			status           int
			retryAfter, body string
			pause            time.Duration
		}{
			{200, "", "<html>Please log in</html>", 0}, {202, "", "<html>", 0}, {200, "", `{"hello":1}`, 0}, {200, "", "\xff\x00", 0},
			{500, "90", `{"errcode":0,"code":0}`, 0}, {302, "", "ok", 0},
			{429, "90", "slow down", 90 * time.Second}, {503, "86400", "", 10 * time.Minute},
			{503, noon.Add(time.Hour).Format(http.TimeFormat), "", 10 * time.Minute},
		} {
			if kind == "webhook" && c.status/100 == 2 {
				continue
			}
			r := newRig(t, kind)
			r.serve("/", func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Retry-After", c.retryAfter)
				w.Header().Set("Location", "/elsewhere")
				w.WriteHeader(c.status)
				io.WriteString(w, c.body)
			})
			err := r.send(failure("a"))
			if fails(t, err, fmt.Sprint("answered ", c.status)); pauseOf(err) != c.pause {
				t.Errorf("%+v: a pause of %s", c, pauseOf(err))
			}
		}
	})
}

func TestAServiceThatHangs(t *testing.T) {
	eachKind(t, httpKinds, func(t *testing.T, kind string) {
		r := newRig(t, kind)
		ctx, cancel := context.WithCancel(t.Context())
		r.serve("/", func(_ http.ResponseWriter, req *http.Request) {
			io.Copy(io.Discard, req.Body)
			cancel()
			<-req.Context().Done()
		})
		fails(t, r.sender.Send(ctx, r.batch(failure("a"))), "canceled")
		r.spec.Timeout = model.Duration(20 * time.Millisecond)
		fails(t, r.send(failure("a")), "no answer within 20ms")
	})
}

func TestRateLimits(t *testing.T) {
	for _, c := range []struct {
		kind  string
		most  int
		pause time.Duration
	}{
		{"slack", 1, time.Second}, {"dingtalk", 20, 10 * time.Minute}, {"feishu", 5, time.Minute}, {"wecom", 20, time.Minute},
		{"pagerduty", 120, time.Minute}, {"healthchecks", 5, pingPause},
	} {
		r := serviceRig(t, c.kind, sendtest.Options{})
		for range c.most {
			if err := r.send(failure("a")); err != nil {
				t.Fatalf("%s: %v", c.kind, err)
			}
		}
		if err := r.send(failure("a")); pauseOf(err) != c.pause {
			t.Errorf("%s: a pause of %s: %v", c.kind, pauseOf(err), err)
		}
		r.pass(max(c.pause, time.Minute))
		r.deliver(failure("a"))
	}
}

func TestRefusalsSayWhatToDo(t *testing.T) {
	secret := func(r *rig) { r.spec.Secret = "another" }
	address := func(r *rig) { r.spec.URL += "0" }
	for _, c := range []struct {
		kind, keyword string
		spoil         func(*rig)
		want          string
	}{
		{"dingtalk", "", secret, "set secret"}, {"feishu", "", secret, "set secret"}, {"webhook", "", secret, "401"},
		{"dingtalk", "alarm", func(*rig) {}, `keyword "rota"`}, {"feishu", "alarm", func(*rig) {}, `keyword "rota"`},
		{"dingtalk", "", address, "into url"}, {"feishu", "", address, "into url"}, {"wecom", "", address, "into url"},
		{"slack", "", address, "new webhook"}, {"healthchecks", "", address, "ping URL"},
		{"pagerduty", "", func(r *rig) { r.spec.RoutingKey = "wrong" }, "routing_key"},
		{"pagerduty", "", func(r *rig) { r.spec.URL = "" }, "no route to events.pagerduty.com:443"},
		{"slack", "", func(r *rig) { r.spec.URL = "${secrets.hook}" }, "rota secret put hook"},
		{"slack", "", func(r *rig) { r.spec.URL, r.secrets["hook"] = "${secrets.hook}", "hooks/abc" }, "use a form"},
		{"slack", "", func(r *rig) { r.spec.Kind = "pigeon" }, "upgrade"},
	} {
		r := serviceRig(t, c.kind, sendtest.Options{Secret: "SECs3cret", Keyword: c.keyword})
		c.spoil(r)
		fails(t, r.send(failure("a")), c.want)
	}
}

// TestSecretsNeverShow: a server repeats one part of the request at a time, whole, encoded or cut.
func TestSecretsNeverShow(t *testing.T) {
	echoes := []func(*http.Request) string{
		func(r *http.Request) string { return r.RequestURI },
		func(r *http.Request) string { return url.QueryEscape(r.URL.Path) },
		func(r *http.Request) string { return r.URL.Query().Get("key") + " " + r.URL.Query().Get("sign") },
		func(r *http.Request) string { return strings.ReplaceAll(r.URL.Path, "/", `\/`) },
		func(r *http.Request) string { return r.Header.Get("Authorization") },
		func(r *http.Request) string { _, password, _ := r.BasicAuth(); return password },
		func(r *http.Request) string { return strings.TrimPrefix(r.Header.Get("X-Key"), "Bearer ") },
		func(*http.Request) string { return "HUSH-routing-key-0123456789"[:20] + " HUSH-sign" },
		func(*http.Request) string { return strings.Repeat("-", maxShown-6) + "HUSH-sign" },
	}
	signature := base64MAC("HUSH-sign", fmt.Sprint(noon.UnixMilli(), "\nHUSH-sign"))
	eachKind(t, httpKinds, func(t *testing.T, kind string) {
		for i, echo := range echoes {
			r := newRig(t, kind)
			r.serve("/in/HUSH-path?key=HUSH%2Bquery", func(w http.ResponseWriter, req *http.Request) {
				w.Header().Set("Retry-After", "5")
				http.Error(w, echo(req), http.StatusTooManyRequests)
			})
			r.spec.URL = model.Secret(strings.Replace(r.spec.URL.Reveal(), "://", "://me:HUSH-pass@", 1))
			r.spec.Secret, r.spec.RoutingKey, r.spec.Headers = "HUSH-sign", "HUSH-routing-key-0123456789", map[string]string{"X-Key": "Bearer HUSH-h"}
			if i%2 == 1 {
				r.secrets["url"], r.spec.URL = r.spec.URL.Reveal()+"\n", "${secrets.url}"
			}
			err := r.send(failure("a"))
			fails(t, err, "answered 429", "(red")
			for _, secret := range []string{"HUSH", base64.StdEncoding.EncodeToString([]byte("me:HUSH-pass")), signature[:8]} {
				if text := err.Error() + err.(*BusyError).Err.Error(); strings.Contains(text, secret) {
					t.Errorf("echo %d: %s", i, text)
				}
			}
		}
		r := newRig(t, kind)
		r.secrets["url"], r.spec.URL = "https://hush.example/x", "${secrets.url}"
		fails(t, r.send(failure("a")), "no route to (redacted)")
	})
}

func TestSendNeverPanics(t *testing.T) {
	r := newRig(t, "command")
	for _, b := range []*Batch{nil, {}, r.batch(), r.batch(nil)} {
		fails(t, r.sender.Send(t.Context(), b), "needs a receiver")
	}
	r.sender.cfg.Exec = func(context.Context, model.Program) error { panic("on purpose") }
	fails(t, r.send(failure("a")), "on purpose")
}
