package send

import (
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// detailsRefused explains a message that has only its title and its list.
const detailsRefused = "Details are left out because the service refused the full message."

// refusedContent returns the error for a response that rejects the content of a message.
func (a *answer) refusedContent(advice string) error {
	err := a.refusal(advice, 0)
	if a.isOverloaded() {
		return err
	}
	// A server that expects TLS also responds with 400, whatever the content is.
	if text := strings.ToLower(a.text()); strings.Contains(text, "http request") && strings.Contains(text, "https") {
		return err
	}
	return &RefusedError{err}
}

// isOverloaded reports whether the status blames the service, whatever error code the body contains.
func (a *answer) isOverloaded() bool {
	return a.status == http.StatusTooManyRequests || a.status >= http.StatusInternalServerError
}

// blamesContent reports whether a status means that the body of the request was the problem.
func blamesContent(status int) bool {
	return status == http.StatusBadRequest || status == http.StatusRequestEntityTooLarge || status == http.StatusUnprocessableEntity
}

// shortened returns the batch without the content that the service may have objected to in earlier tries.
func (b *Batch) shortened() *Batch {
	if b.Refusals < model.RefusalsWithoutOutput {
		return b
	}
	items := make([]*model.Notification, len(b.Items))
	for i, item := range b.Items {
		n := *item
		n.Tail, n.ErrorLine = nil, ""
		if b.withoutDetails() {
			n.Reason, n.Cause = "", ""
			if n.Group != nil {
				n.Group = &model.ParamGroup{ID: n.Group.ID}
			}
			if n.EventAttempt != nil {
				n.EventAttempt = &model.EventAttempt{
					Task: n.Task, Shard: n.Shard, Attempt: n.Attempt, Node: n.Node,
					ExitResult: model.ExitResult{Outcome: n.Outcome, ExitCode: n.ExitCode},
				}
			}
		}
		items[i] = &n
	}
	return b.with(items...)
}

// withoutDetails reports whether reasons, errors and links are left out.
func (b *Batch) withoutDetails() bool { return b.Refusals >= model.RefusalsWithoutDetails }
