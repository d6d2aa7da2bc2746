package runs

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"unicode/utf8"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxLiveHosts is how many running attempts are streamed at once, and maxEndedHosts how many ended ones are read.
	maxLiveHosts  = 16
	maxEndedHosts = 8
	// maxHostLine is the length at which a line is broken, in bytes.
	maxHostLine = 1 << 20
)

// hostPrinter prints the output of a per_node task, with the name of the host before each line.
//
// Up to maxLiveHosts running attempts are streamed at once. Any other attempt is printed when a stream becomes free, or
// when it has ended. The output of an attempt that has ended usually arrives with the run, and needs no request.
type hostPrinter struct {
	f           *follower
	group       *errgroup.Group
	live, ended *semaphore.Weighted
	width       int
	hosts       map[string]*host
	// lastEnded is closed once the ended attempts so far have been printed. They take turns, so that their lines do not mix.
	lastEnded <-chan struct{}
}

// host has the state that the attempts of one host share. They are printed one after the other.
type host struct {
	f    *follower
	done <-chan struct{}
}

// printHosts calls feed to print attempts by host, and returns when they have been printed.
func (f *follower) printHosts(ctx context.Context, feed func(context.Context, *hostPrinter) error) error {
	out, notes := f.out, f.notes
	var mu sync.Mutex
	f.screen, f.out, f.notes = cmp.Or(f.screen, out), lockedWriter{&mu, out}, lockedWriter{&mu, notes}
	defer func() { f.out, f.notes = out, notes }()
	group, ctx := errgroup.WithContext(ctx)
	p := &hostPrinter{f: f, group: group, live: semaphore.NewWeighted(maxLiveHosts), ended: semaphore.NewWeighted(maxEndedHosts), hosts: map[string]*host{}}
	group.Go(func() error { return feed(ctx, p) })
	err := group.Wait()
	for _, h := range p.hosts {
		f.incomplete, f.truncated = f.incomplete || h.f.incomplete, f.truncated || h.f.truncated
	}
	return err
}

// follow prints the attempts of a task until it has ended, or the run has.
func (p *hostPrinter) follow(ctx context.Context, run *api.Run, changes runChanges, task string, start *followStart) error {
	f, began := p.f, p.f.now()
	noteWaiting := sync.OnceFunc(func() {
		fmt.Fprintf(f.notes, "The output of %d hosts is printed as it is written. That of the others follows, at the latest when they end.\n", maxLiveHosts)
	})
	for {
		i := slices.IndexFunc(run.Tasks, func(t api.Task) bool { return t.Name == task })
		if i < 0 {
			return nil // it has ended without a change of its shards, or an update of the run has removed it
		}
		isOver := run.State.Ended() || run.Tasks[i].State.Ended()
		attempts := slices.DeleteFunc(f.attemptsOf(run), func(a attempt) bool { return a.ref.Task != task })
		p.fit(attempts)
		for k, a := range f.withOutput(ctx, attempts, f.mayFetchFollowed) {
			if !f.isNew(a) {
				continue
			}
			if inTurn := a.ended || isOver; inTurn || p.live.TryAcquire(1) {
				f.shown[a.ref] = true
				if k > 0 {
					f.noteRestart(attempts[k-1], a)
				}
				if err := p.print(ctx, a, inTurn, start.queryForHost(a, f.now())); err != nil {
					return err
				}
			} else if !f.quiet && f.now().Sub(began) > blockedFor {
				noteWaiting()
			}
		}
		if isOver {
			return nil
		}
		f.noteProgress(run)
		f.noteBlocked(run)
		next, err := changes.next(ctx, blockedFor)
		if err != nil {
			return err
		}
		run = &next
	}
}

// printAll prints what the attempts have written so far, in their order.
func (p *hostPrinter) printAll(ctx context.Context, attempts []attempt) error {
	p.fit(attempts)
	for _, a := range p.f.withOutput(ctx, attempts, anyAttempt) {
		if err := p.print(ctx, a, true, p.f.query); err != nil {
			return err
		}
	}
	return nil
}

// fit widens the labels, so that the lines of these attempts are aligned.
func (p *hostPrinter) fit(attempts []attempt) {
	for i := range attempts {
		p.width = max(p.width, render.Width(attempts[i].host))
	}
}

// print begins to print an attempt. If the attempt does not wait for its turn, the caller has acquired p.live.
func (p *hostPrinter) print(ctx context.Context, a attempt, inTurn bool, q api.LogQuery) error {
	done, slot := make(chan struct{}), p.live
	var turn <-chan struct{}
	if inTurn {
		if err := p.ended.Acquire(ctx, 1); err != nil {
			return err
		}
		slot, turn, p.lastEnded = p.ended, p.lastEnded, done
	}
	h := p.hosts[a.host]
	if h == nil {
		h = &host{f: p.f.forHost()}
		p.hosts[a.host] = h
	}
	earlierDone := h.done
	h.done = done
	label := render.Pad(render.Clean(a.host), p.width) + " | "
	out, notes := &labelWriter{w: p.f.out, label: label, turn: turn}, &labelWriter{w: p.f.notes, label: label, turn: turn}
	p.group.Go(func() error {
		defer close(done)
		defer slot.Release(1)
		await(earlierDone)
		h.f.out, h.f.notes = out, notes
		return cmp.Or(h.f.print(ctx, a, false, q), out.Close())
	})
	return nil
}

// forHost returns a follower that may run concurrently with f. The caller sets its writers.
func (f *follower) forHost() *follower {
	h := &follower{client: f.client, screen: f.screen, raw: f.raw, standalone: f.standalone, quiet: f.quiet, now: f.now, printCalled: f.printCalled, ofHost: true}
	h.throttled = f.throttleWait()
	h.reset()
	return h
}

// await returns once a channel is closed. It does not wait for nil.
func await(done <-chan struct{}) {
	if done != nil {
		<-done
	}
}

// labelWriter writes whole lines, each after a label. It writes nothing before turn is closed.
type labelWriter struct {
	w     io.Writer
	label string
	turn  <-chan struct{}
	rest  []byte
}

func (l *labelWriter) Write(p []byte) (int, error) {
	var lines []byte
	for piece := range bytes.Lines(p) {
		if len(l.rest) >= maxHostLine && utf8.RuneStart(piece[0]) || len(l.rest) >= 2*maxHostLine {
			lines, l.rest = fmt.Appendf(lines, "%s%s\n", l.label, l.rest), nil
		}
		l.rest = append(l.rest, piece...)
		if bytes.HasSuffix(piece, []byte("\n")) {
			lines, l.rest = fmt.Appendf(lines, "%s%s", l.label, l.rest), l.rest[:0]
		}
	}
	if len(lines) == 0 {
		return len(p), nil
	}
	await(l.turn)
	_, err := l.w.Write(lines)
	return len(p), err
}

// Close waits for the turn, and completes the last line.
func (l *labelWriter) Close() (err error) {
	await(l.turn)
	if len(l.rest) > 0 {
		_, err = l.Write([]byte("\n"))
	}
	return err
}

// lockedWriter keeps concurrent writes apart.
type lockedWriter struct {
	mu *sync.Mutex
	w  io.Writer
}

func (l lockedWriter) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(p)
}
