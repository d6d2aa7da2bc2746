package supervisor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/scheduling/executor/failpoint"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// endSlack is what an answer to "end" may take longer than the end itself, whose
// last resort takes two seconds more than its limit.
const endSlack = 3 * time.Second

// Start implements proc.Processes. When ctx ends the start is cancelled, and
// the answer reports whether that was in time.
func (c *Client) Start(ctx context.Context, req proc.StartRequest) error {
	if err := checkText(req); err != nil {
		return err
	}
	select {
	case c.starts <- struct{}{}:
		defer func() { <-c.starts }()
	case <-ctx.Done():
		return ctx.Err()
	}
	failpoint.Hit(failpoint.StartDecided)
	id, p, err := c.send(request{Op: opStart, Start: &req}, func() { failpoint.Hit(failpoint.StartSent) })
	if err != nil {
		return err
	}
	done := ctx.Done()
	for {
		select {
		case r := <-p.answer:
			failpoint.Hit(failpoint.StartAnswered)
			return errorOf(r.Code, r.Text)
		case <-c.lost:
			return fmt.Errorf("start %s: %w", req.ID, ErrGone)
		case <-done:
			done = nil
			c.cancelStart(id)
		}
	}
}

// checkText refuses what JSON would change on the way. Of a variable it shows the name alone: the value
// may be a secret.
func checkText(req proc.StartRequest) error {
	c := cmp.Or(req.Container, &podman.Container{})
	for _, text := range slices.Concat([]string{req.ID, req.Dir, req.OutputDir, c.Entrypoint, c.Dir}, req.Argv, c.Args, c.Volumes) {
		if !utf8.ValidString(text) {
			return fmt.Errorf("%w: attempt %q: %q is not UTF-8", proc.ErrInvalid, req.ID, text)
		}
	}
	for _, variable := range slices.Concat(req.Env, c.Env) {
		if !utf8.ValidString(variable) {
			name, _, _ := strings.Cut(variable, "=")
			return fmt.Errorf("%w: attempt %q: the variable %q is not UTF-8", proc.ErrInvalid, req.ID, name)
		}
	}
	return nil
}

// cancelStart cancels a start. It takes no slot: there is one for each start.
func (c *Client) cancelStart(id uint64) {
	frame, err := encodeFrame(request{ID: id, Op: opCancel}, maxRequest)
	if err == nil { // it is short, and cannot fail
		c.out.put(outFrame{bytes: frame})
	}
}

// Kill implements proc.Processes.
func (c *Client) Kill(ctx context.Context, id, reason string) error {
	_, err := c.call(ctx, request{Op: opKill, Attempt: id, Reason: reason})
	return err
}

// Contact implements proc.Processes. A base of 0 renews nothing, and shows
// whether the supervisor answers.
func (c *Client) Contact(ctx context.Context, base int64) error {
	_, err := c.call(ctx, request{Op: opContact, Base: base})
	return err
}

// Tombstone implements proc.Processes.
func (c *Client) Tombstone(ctx context.Context, id string, note []byte) error {
	_, err := c.call(ctx, request{Op: opTombstone, Attempt: id, Note: note})
	failpoint.Hit(failpoint.Tombstoned)
	return err
}

// List implements proc.Processes.
func (c *Client) List(ctx context.Context) ([]proc.Status, error) {
	r, err := c.call(ctx, request{Op: opList})
	return r.List, err
}

// Forget implements proc.Processes.
func (c *Client) Forget(ctx context.Context, ids ...string) error {
	failpoint.Hit(failpoint.ForgetDecided)
	_, err := c.call(ctx, request{Op: opForget, Attempts: ids})
	failpoint.Hit(failpoint.Forgotten)
	return err
}

// Ready reports to the supervisor that this agent works.
func (c *Client) Ready(ctx context.Context) error {
	_, err := c.call(ctx, request{Op: opReady})
	return err
}

// Close has the supervisor end every attempt, waits for it, and makes it refuse
// new ones; the supervisor will then not start another agent. All results have
// been delivered when it returns. ctx ends the attempts' grace, as in
// proc.Manager.End. The Client stays usable: Disconnect is another thing.
func (c *Client) Close(ctx context.Context) error {
	limit := defaultEndLimit
	if deadline, ok := ctx.Deadline(); ok {
		limit = max(time.Until(deadline), time.Millisecond)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit+endSlack)
	defer cancel()
	_, err := c.call(ctx, request{Op: opEnd, Limit: limit})
	return err
}

// call sends a request and waits for its answer.
func (c *Client) call(ctx context.Context, req request) (reply, error) {
	select {
	case c.others <- struct{}{}:
	case <-ctx.Done():
		return reply{}, fmt.Errorf("supervisor: %s: %w", req.Op, ctx.Err())
	case <-c.lost:
		return reply{}, fmt.Errorf("supervisor: %s: %w", req.Op, ErrGone)
	}
	id, p, err := c.send(req, func() {
		<-c.others
		if req.Op == opTombstone {
			failpoint.Hit(failpoint.TombstoneSent)
		}
	})
	if err != nil {
		<-c.others
		return reply{}, err
	}
	select {
	case r := <-p.answer:
		return r, errorOf(r.Code, r.Text)
	case <-c.lost:
		return reply{}, fmt.Errorf("supervisor: %s: %w", req.Op, ErrGone)
	case <-ctx.Done():
		c.mu.Lock()
		delete(c.calls, id)
		c.mu.Unlock()
		return reply{}, fmt.Errorf("supervisor: %s: no response: %w", req.Op, ctx.Err())
	}
}

// send puts a request on its way. An error means that it was not sent, and that
// written is never called.
func (c *Client) send(req request, written func()) (uint64, *call, error) {
	p := &call{answer: make(chan reply, 1)}
	c.mu.Lock()
	c.last++
	req.ID = c.last
	c.mu.Unlock()
	frame, err := encodeFrame(req, maxRequest)
	if err != nil {
		return 0, nil, fmt.Errorf("%w: %w", proc.ErrInvalid, err)
	}
	c.mu.Lock()
	c.calls[req.ID] = p
	c.mu.Unlock()
	c.out.put(outFrame{bytes: frame, written: written})
	return req.ID, p, nil
}
