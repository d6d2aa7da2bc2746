package httpapi

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	pullRequestEvent = `{"action": "synchronize", "number": 4, "before": "a1", "after": "unmerged", "pull_request": {"id": 1}}`
	releaseEvent     = `{"action": "published", "release": {"tag_name": "v2"}}`
)

func pushEvent(after string) string {
	return fmt.Sprintf(`{"ref": "refs/heads/main", "before": "a0", "after": %q, "repository": {"id": 1}}`, after)
}

// deliver sends a body with GitHub's signature.
func (w *world) deliver(body string, header ...string) *httptest.ResponseRecorder {
	return w.call("POST", deployCall, body, append(header, "X-Hub-Signature-256", "sha256="+sign(hookKey, body))...)
}

// acceptEvents gives the job "deploy" a signed trigger for some kinds of events, and a default that passes a filter for main.
func (w *world) acceptEvents(kinds ...string) {
	s := spec("deploy")
	s.RunOverlap = model.OverlapAllow
	s.Params = []model.Param{{Name: "ref", Default: new("refs/heads/main")}, {Name: "after", Default: new("HEAD")}}
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"ref", "after"}, Secret: "${secrets.hook}", Events: kinds}}
	w.putJob(s, 0)
}

func (w *world) whyDeploy() string {
	return strings.Join(answer[api.Why](w.t, w.as("viewer", "GET", "/v1/jobs/deploy/why", nil), 200).Lines, "\n")
}

func wantIgnored(t *testing.T, response *httptest.ResponseRecorder, says string) {
	t.Helper()
	if called := answer[api.Called](t, response, 200); called.RunID != "" || !strings.Contains(called.Ignored, says) {
		t.Errorf("the response is %+v, want the reason %q", called, says)
	}
}

func TestOnlyNamedKindsOfEventsStartARun(t *testing.T) {
	w := signable(t)
	w.acceptEvents()
	wantIgnored(t, w.deliver(pullRequestEvent, "X-GitHub-Event", "pull_request"), `"pull_request"`)
	wantIgnored(t, w.as("hook", "POST", deployCall, `{"object_kind": "build", "ref": "main"}`, "X-Gitlab-Event", "Job Hook"), `"build"`)
	if why := w.whyDeploy(); !strings.Contains(why, `"pull_request", which is not in the events`) {
		t.Errorf("why says:\n%s", why)
	}

	w.acceptEvents("pull_request")
	wantIgnored(t, w.deliver(pushEvent("a1"), "X-GitHub-Event", "push"), `"push"`)
	called := answer[api.Called](t, w.deliver(pullRequestEvent, "X-GitHub-Event", "pull_request"), 201)
	if params := w.store.Read().Run(called.RunID).Params; params["ref"] != "" || params["after"] != "unmerged" {
		t.Errorf("an event without a ref has the params %v", params)
	}
}

func TestAHeaderCannotChangeTheKindOfASignedEvent(t *testing.T) {
	w := signable(t)
	w.acceptEvents("push", "release")
	for _, body := range []string{pullRequestEvent, payloadForm(pullRequestEvent)} {
		for _, header := range [][]string{{"X-GitHub-Event", "push"}, {"X-Gitea-Event", "push"}, {"X-Gitlab-Event", "Tag Push Hook"}, {"X-GitHub-Event", "release"}} {
			wantIgnored(t, w.deliver(body, header...), "the signed body lacks")
		}
		wantError(t, w.deliver(body), 400, api.CodeBadRequest, "no header that names a Git event")
	}
	wantIgnored(t, w.deliver(`{"ref": "refs/heads/main", "before": "a1", "after": "a1"}`, "X-GitHub-Event", "push"), "only tests")
	wantIgnored(t, w.deliver(`{"ref": "refs/heads/main", "after": "000"}`), "deletes a branch")
	for run := range w.store.Read().Runs(key("deploy")) {
		t.Errorf("run %s was started", run.ID)
	}
	answer[api.Called](t, w.deliver(releaseEvent, "X-GitHub-Event", "release"), 201)
	answer[api.Called](t, w.deliver("ref=v2"), 201) // a script may sign its own params
}

func TestARepeatedEventRunsOnlyAfterItsOwnFailure(t *testing.T) {
	w := signable(t)
	w.acceptEvents()
	w.node(1)
	// send delivers a push several times at once, and returns the runs that it has started.
	send := func(after string, header ...string) (started []string) {
		responses := make([]*httptest.ResponseRecorder, 4)
		var deliveries sync.WaitGroup
		for i := range responses {
			deliveries.Go(func() { responses[i] = w.deliver(pushEvent(after), slices.Clone(header)...) })
		}
		deliveries.Wait()
		for _, response := range responses {
			if response.Code == http.StatusCreated {
				started = append(started, answer[api.Called](t, response, 201).RunID)
			} else if called := answer[api.Called](t, response, 200); !called.Repeated || called.RunID == "" {
				t.Errorf("the response to a repeat is %+v", called)
			}
		}
		return slices.Compact(started) // the clock stands still, so several deliveries may take the one run for their own
	}
	run := func(after string) string {
		t.Helper()
		started := send(after, "X-GitHub-Event", "push")
		if len(started) != 1 {
			t.Fatalf("the push of %s has started the runs %v, want one", after, started)
		}
		return started[0]
	}
	wantRepeat := func(after string) {
		t.Helper()
		for _, header := range [][]string{nil, {"X-GitHub-Event", "push"}, {"X-Gitlab-Event", "Push Hook", "Idempotency-Key", "other"}, {"Webhook-Id", "other", "Webhook-Signature", "v1,b2xk"}} {
			if started := send(after, header...); len(started) > 0 {
				t.Fatalf("the push of %s with %q has run again", after, header)
			}
		}
	}
	finish := func(id string, end func(string)) { w.arm(id, 1); w.started(id); end(id) }

	first := run("old")
	wantRepeat("old")
	finish(first, w.failed)
	finish(run("old"), w.failed)
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run("dropped")})
	finish(run("old"), w.failed)
	finish(run("new"), w.ended)
	for _, after := range []string{"old", "dropped", "new"} {
		wantRepeat(after)
	}
	finish(run("broken"), w.failed)
	w.manual("deploy", 1)
	wantRepeat("broken")
	if why := w.whyDeploy(); !strings.Contains(why, "has already started run") {
		t.Errorf("why says:\n%s", why)
	}
}

const gitLabPush = `{"object_kind": "push", "ref": "refs/heads/main", "before": "a1", "after": "b1"}`

func TestEventsOfGitLabWithATokenDifferByTheirKeys(t *testing.T) {
	for _, body := range []string{gitLabPush, `{"ref": "main"}`} { // the second is from a custom template
		w := callable(t)
		for _, c := range []struct {
			key    string
			status int
		}{{"a", 201}, {"b", 201}, {"a", 200}} {
			answer[api.Called](t, w.as("hook", "POST", deployCall, body, "X-Gitlab-Event", "Push Hook", "Idempotency-Key", c.key), c.status)
		}
	}
}

func TestSignedEventsOfGitLabDifferOnlyByTheirSignedIDs(t *testing.T) {
	w := signable(t)
	const signingKey = "0123456789abcdef0123456789abcdef"
	w.api.cfg.OpenSecret = func(*fsm.View, string, string) (string, error) {
		return "whsec_" + base64.StdEncoding.EncodeToString([]byte(signingKey)), nil
	}
	w.api.rewire()
	send := func(id string, age time.Duration, header ...string) *httptest.ResponseRecorder {
		timestamp := strconv.FormatInt(start.Time().Add(-age).Unix(), 10)
		mac, _ := hex.DecodeString(sign(signingKey, id+"."+timestamp+"."+gitLabPush))
		return w.call("POST", deployCall, gitLabPush,
			append(header, "Webhook-Id", id, "Webhook-Timestamp", timestamp, "Webhook-Signature", "v1,"+base64.StdEncoding.EncodeToString(mac))...)
	}
	for _, id := range []string{"a", "b"} {
		answer[api.Called](t, send(id, time.Minute, "X-Gitlab-Event", "Push Hook", "Idempotency-Key", id), 201)
	}
	for _, header := range [][]string{nil, {"X-Gitlab-Event", "Push Hook", "Idempotency-Key", "other"}} {
		if called := answer[api.Called](t, send("a", 0, header...), 200); !called.Repeated {
			t.Errorf("the response to a repeat with %q is %+v", header, called)
		}
	}
}

func TestRefusedEventsStillAffectHealth(t *testing.T) {
	w := signable(t)
	var statuses []int
	w.api.cfg.CallRefused = func(_ *model.Token, _ model.JobKey, status int) { statuses = append(statuses, status) }
	w.api.rewire()
	wantIgnored(t, w.deliver(releaseEvent, "X-GitHub-Event", "release"), `"release"`)
	wantIgnored(t, w.deliver(`{"ref": "-x", "after": "a1"}`, "X-GitHub-Event", "push"), `param "ref"`)
	if !slices.Equal(statuses, []int{http.StatusForbidden}) {
		t.Errorf("the reported refusals are %v", statuses)
	}
}

func TestGitLabsSignatures(t *testing.T) {
	w := signable(t)
	const signingKey = "0123456789abcdef0123456789abcdef"
	secret := "whsec_" + base64.StdEncoding.EncodeToString([]byte(signingKey))
	w.api.cfg.OpenSecret = func(*fsm.View, string, string) (string, error) { return secret, nil }
	w.api.rewire()
	body := `{"object_kind": "tag_push", "ref": "refs/tags/v2", "before": "00", "after": "a1"}`
	send := func(key, signedID string, age time.Duration) *httptest.ResponseRecorder {
		timestamp := strconv.FormatInt(start.Time().Add(-age).Unix(), 10)
		mac, _ := hex.DecodeString(sign(key, signedID+"."+timestamp+"."+body))
		return w.call("POST", deployCall, body, "X-Gitlab-Event", "Tag Push Hook", "X-Gitlab-Token", "not one of rota", "Webhook-Id", "id-1",
			"Webhook-Timestamp", timestamp, "Webhook-Signature", "v1,b2xk v1,"+base64.StdEncoding.EncodeToString(mac))
	}
	for _, response := range []*httptest.ResponseRecorder{
		send("guess", "id-1", 0), send(signingKey, "id-2", 0), send(signingKey, "id-1", 6*time.Minute), send(signingKey, "id-1", -6*time.Minute),
	} {
		wantError(t, response, 401, api.CodeUnauthorized, "signature")
	}
	answer[api.Called](t, send(signingKey, "id-1", time.Minute), 201)
	for _, secret = range []string{"", "whsec_", "!"} {
		wantError(t, send("", "id-1", 0), 401, api.CodeUnauthorized, "signature")
	}
}

func TestFrequentCallsCannotFloodTheLog(t *testing.T) {
	w := signable(t)
	index := w.store.Index()
	var senders sync.WaitGroup
	for i := range 200 {
		senders.Go(func() { w.call("POST", deployCall, pushEvent("a1"), "X-Gitea-Signature", sign(fmt.Sprint(i), "")) })
	}
	senders.Wait()
	if why := w.whyDeploy(); w.store.Index() != index+1 || !strings.Contains(why, "its signature is not valid") {
		t.Errorf("wrong signatures have caused %d entries, and why says:\n%s", w.store.Index()-index, why)
	}
	for i := range 200 {
		wantIgnored(t, w.deliver(releaseEvent, "X-GitHub-Event", fmt.Sprint("kind", i/4)), "not in the events")
	}
	if n := w.store.Index() - index; n != 20 {
		t.Errorf("the log has grown by %d entries, want 20", n)
	}
}

func TestInvalidKindsOfEvents(t *testing.T) {
	s := spec("deploy")
	for kind, says := range map[string]string{"Push Hook": "service's name", "": "service's name", "tag_push": `write "push"`, "ping": "only tests"} {
		s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Events: []string{kind}}}
		if errs := s.Validate(); len(errs) != 1 || !strings.Contains(errs[0].Error(), says) {
			t.Errorf("%q: %v", kind, errs)
		}
	}
}
