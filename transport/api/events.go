package api

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/transport/tick"
)

// Bounds of an event stream.
const (
	maxEvent = 8 << 20
	// silence is how long a stream may say nothing, heartbeats included,
	// before it counts as broken; the server sends one every 10 s.
	silence      = 35 * time.Second
	firstBackoff = 100 * time.Millisecond
	lastBackoff  = 2 * time.Second
)

// Kinds of events.
const (
	EventRun  = "run"
	EventFire = "fire"
	EventJob  = "job"
	EventNode = "node"
	// EventLeader is sent at the beginning of a stream and after each change of leader.
	EventLeader       = "leader"
	EventPool         = "pool"
	EventNotification = "notification"
	EventAudit        = "audit"
	// EventReset replaces events that the agent no longer has.
	EventReset = "reset"
)

// EventKinds returns the kinds of events that a filter can select.
func EventKinds() []string {
	return []string{EventRun, EventFire, EventJob, EventNode, EventLeader, EventPool, EventNotification, EventAudit}
}

// EventFilter selects events.
type EventFilter struct {
	// Kinds defaults to runs, fires and jobs, and to nodes too if no other field is set.
	Kinds []string
	// These fields restrict the events of runs, fires, jobs and notifications. If Namespace and Job are both empty, all
	// namespaces are selected.
	Namespace, Job, RunID string
}

// errSilent ends a stream on which not even heartbeats arrive.
var errSilent = errors.New("the event stream fell silent")

// Events yields the changes from the given index on, or from now on if the index is 0, until ctx is canceled or the
// caller stops iterating. If the connection breaks, it yields the error once. If the caller continues, it reconnects
// and resumes at the same position.
//
// An event may be delivered twice, and a state that was quickly superseded may be omitted. The outcomes of fires that
// were decided during a long disconnection are omitted.
func (c *Client) Events(ctx context.Context, from uint64) iter.Seq2[Event, error] {
	return c.FilteredEvents(ctx, from, EventFilter{})
}

// FilteredEvents is like Events, but yields only the events that match the filter. Unless the filter is empty, an
// EventReset marks where events were lost.
func (c *Client) FilteredEvents(ctx context.Context, from uint64, f EventFilter) iter.Seq2[Event, error] {
	return func(yield func(Event, error) bool) {
		backoff := firstBackoff
		for ctx.Err() == nil {
			last, goOn, err := c.streamEvents(ctx, from, f, yield)
			if !goOn || ctx.Err() != nil {
				return
			}
			if last > 0 {
				from, backoff = last, firstBackoff
			}
			if !yield(Event{}, err) {
				return
			}
			if !tick.Sleep(ctx, backoff) {
				return
			}
			backoff = min(2*backoff, lastBackoff)
		}
	}
}

// streamEvents yields the events of one connection. It returns the last index
// that it saw, 0 if none, and whether the caller wants more.
func (c *Client) streamEvents(ctx context.Context, from uint64, f EventFilter, yield func(Event, error) bool) (last uint64, goOn bool, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	watchdog := time.AfterFunc(silence, func() { cancel(errSilent) })
	defer watchdog.Stop()

	r := request{method: http.MethodGet, path: "/v1/events", query: queryOf("kinds", strings.Join(f.Kinds, ","), "namespace", f.Namespace, "job", f.Job, "run", f.RunID)}
	if from > 0 {
		n := strconv.FormatUint(from, 10)
		r.query.Set("index", n)
		r.header = http.Header{"Last-Event-Id": {n}}
	}
	resp, err := c.send(ctx, r)
	if err != nil {
		return 0, true, causeOf(ctx, err)
	}
	defer resp.Body.Close()
	lines := bufio.NewScanner(resp.Body)
	lines.Buffer(make([]byte, 0, 64<<10), maxEvent)
	var data []byte
	for lines.Scan() {
		watchdog.Reset(silence)
		line := lines.Bytes()
		if part, ok := bytes.CutPrefix(line, []byte("data:")); ok {
			data = append(data, bytes.TrimPrefix(part, []byte(" "))...)
			continue
		}
		if id, ok := bytes.CutPrefix(line, []byte("id:")); ok {
			last, _ = strconv.ParseUint(string(bytes.TrimSpace(id)), 10, 64) // which comes without an event too
			continue
		}
		if len(line) > 0 || len(data) == 0 {
			continue // a comment, an event's name, which its data holds too, or a heartbeat's end
		}
		var e Event
		if err := json.Unmarshal(data, &e); err != nil {
			return last, true, fmt.Errorf("an event of %s cannot be read: %w", c.Addr(), err)
		}
		data = data[:0]
		last = e.Index
		if !yield(e, nil) {
			return last, false, nil
		}
	}
	err = cmp.Or(lines.Err(), io.EOF)
	return last, true, fmt.Errorf("the event stream of %s ended: %w", c.Addr(), causeOf(ctx, err))
}

// causeOf prefers the reason why ctx was cancelled over what came of it.
func causeOf(ctx context.Context, err error) error {
	return cmp.Or(context.Cause(ctx), err)
}
