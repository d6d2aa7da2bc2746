package tokenuse

import (
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

const (
	// refusalLasts is how long the latest refusal is reported at most.
	refusalLasts = 24 * time.Hour
	// retriesWithin is the time within which a worker that keeps trying is refused again.
	retriesWithin = 30 * time.Second
	// repeatedCalls is the number of consecutive refused calls that are no longer taken for a mistyped command.
	repeatedCalls = 3
	// maxStreaks bounds the jobs whose refused calls are counted.
	maxStreaks = 10_000
)

// Refusals reports the calls and the workers that are refused although they are, or were, authorized. It is safe for
// concurrent use.
type Refusals struct {
	Store  *fsm.Store
	Now    func() model.Time
	Errors *nodeerrors.Board

	mu      sync.Mutex
	streaks map[model.JobKey]streak
}

// streak counts the refused calls of a job since its last accepted call. index is that of the latest refusal.
type streak struct {
	count int
	index uint64
}

// Call notes a call that was refused with an HTTP status. token may be nil; otherwise its secret and its right to the job
// have been checked. The error ends when a call through any server starts a run.
func (r *Refusals) Call(token *model.Token, job model.JobKey, status int) {
	v := r.Store.Read()
	e := model.NodeError{Kind: model.NodeErrorCallRefused, Namespace: job.Namespace, Job: job.Name, Fix: "create a new token, and give it to the caller"}
	callable, checked := hasCallTrigger(v, job), v.Index()
	var cause string
	switch {
	case v.Job(job) == nil:
		return
	case !callable:
		cause, e.Fix = "it has no call trigger", `add trigger "call" to the job, or stop the caller`
	case r.hasExpired(token):
		cause = describeExpiry(token)
	case token != nil && token.RevokedAt != 0:
		cause = fmt.Sprintf("token %s was revoked at %s", token.Name, token.RevokedAt.Seconds())
	case status == http.StatusConflict || status == http.StatusTooManyRequests: // a pause, overlap or limit is intended
		return
	default: // the error is not quoted, because it may contain the value of a parameter
		cause, e.Fix = fmt.Sprintf("their parameters are not accepted (status %d)", status), "read the error in the caller's response, and correct the caller or the job's params"
	}
	certain := callable && r.hasExpired(token)
	if r.countRefusal(v, job) < repeatedCalls && !certain {
		return
	}
	e.Text = "calls to the job are refused because " + cause
	r.report(token, e, func(v *fsm.View) bool {
		if calledSince(v, job, checked) {
			return true
		}
		checked = v.Index()
		return hasCallTrigger(v, job) != callable
	})
}

func (r *Refusals) countRefusal(v *fsm.View, job model.JobKey) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.streaks == nil || len(r.streaks) == maxStreaks {
		r.streaks = map[model.JobKey]streak{}
	}
	s := r.streaks[job]
	if calledSince(v, job, s.index) {
		s.count = 0
	}
	r.streaks[job] = streak{s.count + 1, v.Index()}
	return s.count + 1
}

// calledSince reports whether a call has started a run of a job after a log index.
func calledSince(v *fsm.View, job model.JobKey, index uint64) bool {
	for run := range v.RunsBack(job) {
		if run.CreateIndex <= index {
			break
		}
		if run.Trigger == model.TriggerCall {
			return true
		}
	}
	return false
}

func (r *Refusals) hasExpired(t *model.Token) bool {
	return t != nil && t.RevokedAt == 0 && !t.Live(r.Now())
}

func describeExpiry(t *model.Token) string {
	return fmt.Sprintf("token %s expired at %s", t.Name, t.ExpiresAt.Seconds())
}

func hasCallTrigger(v *fsm.View, key model.JobKey) bool {
	job := v.Job(key)
	return job != nil && !job.Deleting && v.Version(key, job.Version).Spec().CallTrigger() != nil
}

// Worker notes that a worker was refused. It ignores strangers, and workers whose access someone has revoked. The error
// ends when the worker has joined, or when a worker that kept trying has stopped doing so.
func (r *Refusals) Worker(id string, remote net.Addr, hello *wire.Hello, refusal *wire.Refusal) {
	v, name := r.Store.Read(), model.Clip(hello.Worker.Name, model.MaxNameLength)
	host, _, _ := net.SplitHostPort(remote.String()) // the host stays empty on a network without ports
	e := model.NodeError{
		Kind: model.NodeErrorWorkerRefused, Subject: name,
		Text: fmt.Sprintf("worker %s at %s is refused: %s", name, host, refusal.Reason), Fix: `run "rota doctor" on that machine`,
	}
	var token *model.Token
	if row := v.Node(id); row != nil {
		if row.Removed() && row.StatusSetBy != "" { // a worker whose name was taken has no such author
			return
		}
	} else {
		token = v.Token(hello.TokenID)
		if !isGenuineJoinToken(token, hello.TokenSecret) {
			return
		}
	}
	if r.hasExpired(token) {
		e.Text, e.Fix = "new workers are refused because "+describeExpiry(token), "create a new join token, and start worker "+name+" with it"
	}
	at, seen, final := r.Now(), time.Now(), refusal.Final
	r.report(token, e, func(v *fsm.View) bool {
		joined := func(n *model.Node) bool { return n != nil && n.JoinedAt >= at }
		return joined(v.Node(id)) || joined(v.NodeByName(name)) || !final && time.Since(seen) > retriesWithin
	})
}

// isGenuineJoinToken reports whether a token, which may be nil or expired, is an unrevoked join token with that secret.
func isGenuineJoinToken(t *model.Token, secret string) bool {
	return t != nil && t.Role == model.RoleWorker && t.RevokedAt == 0 && t.HasSecret(secret)
}

// report sets an error. It lasts until fixed returns true, or until the token, which may be nil, is revoked or removed.
func (r *Refusals) report(token *model.Token, e model.NodeError, fixed func(*fsm.View) bool) {
	at := time.Now()
	if token != nil {
		e.Subject = token.Name
	}
	r.Errors.SetWhile(e, func() bool {
		v := r.Store.Read()
		if token != nil {
			if current := v.Token(token.ID); current == nil || (current.RevokedAt == 0) != (token.RevokedAt == 0) {
				return false
			}
		}
		return time.Since(at) < refusalLasts && !fixed(v)
	})
}
