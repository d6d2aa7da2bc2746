package executor

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// defaultCallTimeout bounds a call whose task names no timeout.
const defaultCallTimeout = 5 * time.Minute

// startCall makes the request of the http driver, in this process. Nothing can
// fence it: a call that was begun counts as made. So that a later life of the
// agent knows that it may have been, the process manager keeps a note before it
// begins.
func (e *Engine) startCall(ctx context.Context, ref model.AttemptRef, a *attempt, task *model.Task, shownURL string, confidential bool, expiry int64) {
	call := httpcall.Call{
		Method: task.HTTP.Method, URL: expr.RequestURL(task.HTTP), ShownURL: shownURL, Headers: task.HTTP.Headers, Body: []byte(task.HTTP.Body), Confidential: confidential,
		ExpectedStatus: task.HTTP.ExpectedStatus, ExpectedBody: task.HTTP.ExpectedBody, Timeout: time.Duration(task.Timeout), Keep: model.MaxItemBytes,
	}
	if written, err := url.Parse(call.URL); task.Sensitive && shownURL == "" && err == nil {
		call.ShownURL = written.Redacted() // errors would otherwise name the target of a redirect, which is a part of the response
	}
	call.Timeout = cmp.Or(call.Timeout, defaultCallTimeout)
	ctx, cancel := context.WithCancel(ctx)
	e.mu.Lock()
	a.cancel = cancel
	e.mu.Unlock()
	e.starts.Go(func() {
		defer cancel()
		if err := e.cfg.Processes.Tombstone(ctx, ref.String(), []byte(fsm.ReportKilled)); err != nil {
			e.started(ctx, ref, a, err)
			return
		}
		began := e.cfg.Clock.Mono()
		if expiry != 0 && began >= expiry {
			e.queueReport(ref, tombstoned, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportNever})
			return
		}
		e.started(ctx, ref, a, nil)
		output := e.recorders.New(a.dir, task.OutputLimit, a.secrets)
		output.Pack()
		if task.Sensitive {
			output.Hide()
		}
		call.Output = output.WriteBytes
		e.endCall(ctx, ref, began, e.calls.Do(ctx, call), output)
	})
}

// useEncoded records the encoded form of a value that contains a secret. Masking would not recognize a secret of which
// only some characters were encoded.
func (sc *scope) useEncoded(value, encoded string) {
	if mask.New(slices.Concat(sc.secrets, sc.evaluator.DerivedSecrets(sc.secrets))).Text(value) != value {
		sc.use(encoded)
	}
}

// shownURL returns the URL of a call as errors show it, or "" if neither its url nor its query contains a secret. It
// omits the parameters of the query attribute.
func (sc *scope) shownURL(task *model.Task) string {
	set := mask.New(slices.Clone(sc.secrets))
	shown, hidden := sc.shownText(task, task.HTTP.URL, set)
	for _, text := range task.HTTP.Query {
		_, hasSecret := sc.shownText(task, text, set)
		hidden = hidden || hasSecret
	}
	if !hidden {
		return ""
	}
	return shown
}

// shownText expands a text for an error, and reports whether it contains a secret. A reference to a secret stays a
// reference, and a secret that came through an output, an item or a parameter is masked.
func (sc *scope) shownText(task *model.Task, text string, set *mask.Set) (shown string, hidden bool) {
	hidden = task.HasSecretIn(text)
	shown, err := model.ExpandText(text, func(name string) (string, error) {
		value, err := sc.evaluator.Reference(name, func(secret string) (string, error) { return "${" + secret + "}", nil })
		if _, isSecret := model.SecretReference(name); isSecret {
			return value, err
		}
		masked := set.Text(value)
		hidden = hidden || masked != value
		return masked, err
	}, expr.MaxExpanded)
	if err != nil {
		return text, hidden // as it is written, which gives nothing away
	}
	return shown, hidden
}

// endCall takes the answer of a call. One that was cut off because the agent
// stops is left to the note.
func (e *Engine) endCall(ctx context.Context, ref model.AttemptRef, began int64, answer httpcall.Result, output *proc.Recorder) {
	e.mu.Lock()
	a := e.attempts[ref]
	killed := a != nil && a.killed
	if a != nil {
		a.answer = &answer
	}
	e.mu.Unlock()
	r := proc.Result{
		ID: ref.String(), ExitResult: model.ExitResult{Outcome: string(answer.Outcome)}, Error: answer.Error,
		StartedMono: began, EndedMono: e.cfg.Clock.Mono(),
	}
	output.Finish(&r)
	if r.Outcome != model.AttemptSucceeded {
		r.ExitCode = -1 // there is none, and 0 would look like a success
	}
	switch {
	case r.Outcome == model.AttemptSucceeded: // the response came before the call could be cut off
	case killed:
		r.Outcome, r.Error = model.AttemptCancelled, ""
	case ctx.Err() != nil:
		return
	}
	e.Ended(r)
}
