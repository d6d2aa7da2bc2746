package send

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/textproto"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

func TestPermanentAndTemporaryErrors(t *testing.T) {
	const delivered, retried, refused, throttled = "delivered", "retried", "refused", "throttled"
	for _, c := range []struct {
		kind   string
		status int
		body   string
		want   string
	}{
		{"dingtalk", 200, `{"errcode":430101,"errmsg":"x"}`, refused},
		{"dingtalk", 200, `{"errcode":430104,"errmsg":"x"}`, refused},
		{"dingtalk", 200, `{"errcode":660026,"errmsg":"x"}`, throttled},
		{"dingtalk", 200, `{"errcode":90030,"errmsg":"x"}`, throttled},
		{"dingtalk", 200, `{"errcode":310000,"errmsg":"sign not match"}`, retried},
		{"dingtalk", 200, `{"errcode":-1,"errmsg":"busy"}`, retried},
		{"feishu", 200, `{"Extra":null,"StatusCode":0,"StatusMessage":"success"}`, delivered},
		{"feishu", 200, `{"StatusCode":0,"code":19021}`, retried},
		{"feishu", 400, `{"code":9499,"msg":"Bad Request"}`, refused},
		{"feishu", 200, `{"code":9499,"msg":"Too Many Request"}`, throttled},
		{"feishu", 429, `{"code":9499,"msg":"x"}`, retried},
		{"feishu", 500, `{"code":9499,"msg":"x"}`, retried},
		{"webhook", 503, `{"errcode":430102,"errmsg":"x"}`, retried},
		{"wecom", 200, `{"errcode":45002,"errmsg":"x"}`, refused},
		{"wecom", 200, `{"errcode":45033,"errmsg":"x"}`, throttled},
		{"wecom", 200, `{"errcode":93000,"errmsg":"x"}`, retried},
		{"slack", 400, "invalid_blocks", refused},
		{"slack", 400, "invalid_token", retried},
		{"slack", 413, "", refused},
		{"pagerduty", 400, `{"status":"invalid event"}`, refused},
		{"pagerduty", 400, "Invalid routing key", retried},
		{"alertmanager", 422, "{}", refused},
		{"alertmanager", 400, "Client sent an HTTP request to an HTTPS server.", retried},
		{"healthchecks", 413, "", refused},
		{"healthchecks", 400, "invalid url format", retried},
		{"webhook", 400, "too long", refused},
		{"webhook", 401, "", retried},
		{"webhook", 500, "", retried},
		{"webhook", 200, `{"errcode":430102,"errmsg":"x"}`, refused},
		{"webhook", 200, `{"errcode":660026,"errmsg":"x"}`, throttled},
	} {
		r := newRig(t, c.kind)
		r.serve("/hook", func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		})
		err, got := r.send(failure("a")), retried
		switch {
		case err == nil:
			got = delivered
		case IsRefused(err):
			got = refused
		case pauseOf(err) >= time.Minute:
			got = throttled
		}
		if got != c.want {
			t.Errorf("%s %d %s: %s (%v), want %s", c.kind, c.status, c.body, got, err, c.want)
		}
	}
}

func TestRefusedMailAndCommand(t *testing.T) {
	for code, want := range map[int]bool{451: false, 530: false, 552: true, 554: false} {
		r, _ := mailRig(t, "none", sendtest.MailOptions{RefuseContent: code})
		if err := r.send(failure("a")); err == nil || IsRefused(err) != want {
			t.Errorf("SMTP code %d: %v, want refused = %t", code, err, want)
		}
	}
	for result, want := range map[error]bool{&model.ExitError{Code: 65}: true, &model.ExitError{Code: 6}: false, errors.New("exit code 65"): false} {
		r := newRig(t, "command")
		r.sender.cfg.Exec = func(context.Context, model.Program) error { return result }
		if err := r.send(failure("a")); IsRefused(err) != want {
			t.Errorf("%#v: want refused = %t", result, want)
		}
	}
}

func TestRefusedMessageIsShortened(t *testing.T) {
	for _, kind := range httpKinds {
		for forbidden, needed := range map[string]int{"no space left": model.RefusalsWithoutOutput, "exit code 3": model.RefusalsWithoutDetails} {
			r := serviceRig(t, kind, sendtest.Options{Forbidden: forbidden})
			b := r.batch(failure("nightly"))
			for b.Refusals = range needed {
				if err := r.sender.Send(t.Context(), b); !IsRefused(err) {
					t.Errorf("%s with %q after %d refusals: %v", kind, forbidden, b.Refusals, err)
				}
			}
			b.Refusals = needed
			if err := r.sender.Send(t.Context(), b); err != nil || !strings.Contains(r.service.Texts()[0], "nightly") {
				t.Errorf("%s without %q: %v, %q", kind, forbidden, err, r.service.Texts())
			}
		}
	}
}

func TestAlertmanagerResolvesWhenItsClockIsBehind(t *testing.T) {
	for _, lasted := range []time.Duration{10 * time.Millisecond, 10 * time.Second, 2 * time.Minute} {
		r := serviceRig(t, "alertmanager", sendtest.Options{})
		r.sender.cfg.Wall = func() time.Time { return r.now().Add(50 * time.Millisecond) }
		problem := failure("a")
		first := r.send(problem)
		r.pass(lasted)
		if err := errors.Join(first, r.send(recovery(problem))); err != nil || len(r.service.Open()) > 0 {
			t.Errorf("after %s: %v; still open: %q", lasted, err, r.service.Open())
		}
	}
}

func TestMailRepliesThatBlameContent(t *testing.T) {
	for reply, want := range map[textproto.Error]bool{
		{Code: 552, Msg: "too large"}:                              true,
		{Code: 554, Msg: "5.6.0 invalid message"}:                  true,
		{Code: 550, Msg: "5.3.4 message too big"}:                  true,
		{Code: 550, Msg: "5.7.1 rejected as Spam"}:                 true,
		{Code: 550, Msg: "5.7.60 not permitted to send as"}:        false,
		{Code: 550, Msg: "5.4.5 daily sending quota exceeded"}:     false,
		{Code: 554, Msg: "5.2.0 SubmissionQuotaExceededException"}: false,
		{Code: 552, Msg: "5.2.2 mailbox full"}:                     false,
		{Code: 451, Msg: "4.7.1 content filter unavailable"}:       false,
	} {
		if got := mailBlamesContent(&reply); got != want {
			t.Errorf("%v: got %t", &reply, got)
		}
	}
}

func TestAlertmanagerResolvesWhenClusterTimeIsAhead(t *testing.T) {
	r := serviceRig(t, "alertmanager", sendtest.Options{})
	r.sender.cfg.Wall = func() time.Time { return r.now().Add(50 * time.Millisecond) }
	problem := failure("a")
	problem.Since = model.At(r.now().Add(5 * time.Second))
	first := r.send(problem)
	r.pass(100 * time.Millisecond)
	over := recovery(problem)
	over.Resolves[0].Since = problem.Since
	if err := errors.Join(first, r.send(over)); err != nil || len(r.service.Open()) > 0 {
		t.Errorf("%v; still open: %q", err, r.service.Open())
	}
}
