package runs

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

const (
	// deletedParam is the param with which a call trigger asks for the pushes that delete a branch or a tag.
	deletedParam = "deleted"
	// refParam is the field of a push that names its branch or tag.
	refParam = "ref"
	// gitLabKindField is the field in which GitLab names the kind of an event.
	gitLabKindField = "object_kind"
)

// eventFields lists the fields that GitHub and Gitea always send in the common kinds of events.
var eventFields = map[string][]string{
	model.GitPush: {refParam, "after"}, "create": {"ref_type"}, "delete": {"ref_type"}, "pull_request": {"pull_request"}, "release": {"release"},
	"issues": {"issue"}, "issue_comment": {"issue", "comment"}, "deployment": {"deployment"}, "workflow_run": {"workflow_run"},
}

// gitEvent describes a call from GitHub, GitLab or Gitea.
type gitEvent struct {
	// kind is the service's name for the event, except that GitLab's tag_push is a push.
	kind string
	// digest is equal for all deliveries of the event.
	digest string
}

// gitEventOf returns the event that a call delivers, or nil if it is no event of a Git service. A signature does not cover
// the header that names the kind, so the body of a signed call takes precedence.
func gitEventOf(r *http.Request, body *callBody, data []byte) *gitEvent {
	header := r.Header
	gitLab := strings.ReplaceAll(strings.ToLower(strings.TrimSuffix(header.Get("X-Gitlab-Event"), " Hook")), " ", "_")
	e := &gitEvent{kind: cmp.Or(header.Get("X-Gitea-Event"), header.Get("X-GitHub-Event"), gitLab)}
	named := body.text(gitLabKindField)
	switch {
	case named != "" && (body.signed || gitLab != ""):
		e.kind = named
	case body.signed && body.hasFieldsOf(model.GitPush):
		e.kind = model.GitPush
	case e.kind == "":
		return nil
	}
	if e.kind == "tag_push" {
		e.kind = model.GitPush
	}
	// Different events of GitLab can have the same body, so their IDs tell them apart. An ID counts only if it is signed or the
	// call has a token, because anyone who has seen a signed call can repeat it with other headers.
	id := auth.SignedEventID(r)
	if gitLab != "" && !body.signed {
		id = header.Get(IdempotencyHeader)
	}
	e.digest = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%x %s", sha256.Sum256(data), id)))
	return e
}

// text returns a field of the event, or "" if it is missing or not a string.
func (b *callBody) text(name string) (value string) {
	_ = json.Unmarshal(b.event[name], &value)
	return value
}

func (b *callBody) hasFieldsOf(kind string) bool {
	return !slices.ContainsFunc(eventFields[kind], func(name string) bool { return b.event[name] == nil })
}

// isTest reports whether a service has sent the event only to test the webhook. GitHub sends a ping. Gitea sends a push
// that leaves its branch at the same commit, which no real push does. GitLab's tests look like real events.
func (b *callBody) isTest() bool {
	return b.git.kind == "ping" || b.git.kind == model.GitPush && b.text("before") != "" && b.text("before") == b.text("after")
}

// deletesRef reports whether the event is a push that deletes a branch or a tag. Its new commit consists of zeros.
func (b *callBody) deletesRef() bool {
	after := b.text("after")
	return b.git.kind == model.GitPush && after != "" && strings.Trim(after, "0") == ""
}

// whyIgnored returns the reason why a trigger starts no run for the event, or "" if it starts one.
func (b *callBody) whyIgnored(trigger *model.Trigger) string {
	switch kind := b.git.kind; {
	case b.isTest():
		return "the event only tests the webhook"
	case !trigger.Accepts(kind):
		return fmt.Sprintf(`the event is of the kind %.64q, which is not in the events of the job's trigger "call"`, kind)
	case b.signed && b.text(gitLabKindField) == "" && !b.hasFieldsOf(kind):
		return fmt.Sprintf("the header names the event %q, but the signed body lacks the fields of one (%s)", kind, strings.Join(eventFields[kind], ", "))
	case b.deletesRef() && !slices.Contains(trigger.Params, deletedParam):
		return fmt.Sprintf("the push deletes a branch or a tag: add %q to the trigger's params to receive such pushes", deletedParam)
	}
	return ""
}

// keyOfEvent returns the idempotency key for a new run of an event, and the ID of the run that the delivery repeats, if any. An event
// runs again only if its last run has failed or was refused, and nothing has superseded that run. Each such run has a key
// of its own, which concurrent deliveries derive alike.
func (a *API) keyOfEvent(v *fsm.View, job *model.Job, e *gitEvent) (key, repeated string) {
	var last *model.Run
	for n := 0; ; n++ {
		key = fmt.Sprintf("\x00%s %d", e.digest, n) // no header can contain a zero byte
		earlier := a.runOfKey(v, job, key, true)
		if earlier.id == "" {
			break
		}
		last, repeated = earlier.run, earlier.id
	}
	if last != nil && (last.State == model.RunFailed || last.Refused()) && !isSuperseded(v, last) {
		return key, ""
	}
	return key, repeated
}

// isSuperseded reports whether a call or a person has started a later run that has done, or may still do, any work.
func isSuperseded(v *fsm.View, run *model.Run) bool {
	for later := range v.RunsBack(run.JobKey()) {
		if later.ID == run.ID {
			return false
		}
		if (later.Trigger == model.TriggerCall || later.ByHand()) && !later.Idle && !later.NeverRan() {
			return true
		}
	}
	return true // the run has left memory, and so may have later ones
}
