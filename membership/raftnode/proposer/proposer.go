package proposer

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport"
)

// Bounds of the proposer.
const (
	// queued commands; more callers wait.
	maxQueued = 4096
	// one entry of the log.
	maxBatch      = 512
	maxBatchBytes = 1 << 20
	// crowd is how many commands an entry must have had for the next to wait batchDelay
	// for more: they come faster than entries, each of which costs every node a write,
	// two syncs and several wakes.
	crowd      = 5
	batchDelay = 3 * time.Millisecond
	// clientDelay takes its place where they are callers of the API, whose number is known: the entry leaves once
	// they are all back. By way of a follower that takes longer than batchDelay, and they would fall into groups
	// with an entry each.
	clientDelay = 8 * time.Millisecond
)

// Proposer turns the commands that are in flight into few entries of the log, so
// that each costs a share of an fsync. Propose may be called concurrently.
type Proposer struct {
	apply func(ctx context.Context, entry []byte) (raftnode.Applied, error)
	leads func() bool
	// allowed refuses a command that other nodes could not apply.
	allowed func(model.Opcode) error
	// caller returns the API caller on whose behalf a context proposes, or nil.
	caller func(context.Context) *model.Actor
	store  *fsm.Store
	// urgent has the claims, which precede the commands in queue: a start waits for each of them (rule 40).
	queue, urgent chan *proposal
}

type proposal struct {
	ctx    context.Context
	entry  []byte
	client bool         // a caller of the API has asked for it
	done   chan outcome // of one: the answer never blocks
}

type outcome struct {
	result fsm.Result
	index  uint64
	err    error
}

// New returns a Proposer that writes entries with apply. It accepts a command only while leads returns true and
// allowed returns nil for its opcode. The caller must call Run.
func New(
	store *fsm.Store, leads func() bool, allowed func(model.Opcode) error, caller func(context.Context) *model.Actor,
	apply func(context.Context, []byte) (raftnode.Applied, error),
) *Proposer {
	return &Proposer{
		store: store, apply: apply, leads: leads, allowed: allowed, caller: caller,
		queue: make(chan *proposal, maxQueued), urgent: make(chan *proposal, maxQueued),
	}
}

// Propose commits a command, and returns the answer to it and the index from which this node's store
// shows it. The error is a refusal of fsm (model.ErrFormat: nothing was written), transport.ErrNoLeader (the
// command is surely not in the log), or model.ErrUnknownFate.
func (p *Proposer) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	value, index, err := p.propose(ctx, op, command)
	if errors.Is(err, context.DeadlineExceeded) {
		err = fmt.Errorf("the cluster did not respond in time: %w", err)
	}
	return value, index, err
}

// Try returns what the answer to a command would be, and the index of the state that it
// was decided on. Nothing is written.
func (p *Proposer) Try(op model.Opcode, command any) (any, uint64, error) {
	entry, err := p.encode(nil, op, command)
	if err != nil {
		return nil, 0, err
	}
	result, index := p.store.Try(entry)
	return result.Value, index, result.Err
}

func (p *Proposer) propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	entry, err := p.encode(p.caller(ctx), op, command)
	if err != nil {
		return nil, 0, err
	}
	prop := &proposal{ctx: ctx, entry: entry, client: p.caller(ctx) != nil, done: make(chan outcome, 1)}
	queue := p.queue
	if op == model.OpClaimAttempts {
		queue = p.urgent
	}
	select {
	case queue <- prop:
	case <-ctx.Done():
		return nil, 0, fmt.Errorf("%w: %w", transport.ErrNoLeader, ctx.Err())
	}
	select {
	case o := <-prop.done:
		if o.err != nil {
			return nil, 0, o.err
		}
		return o.result.Value, o.index, o.result.Err
	case <-ctx.Done():
		return nil, 0, UnknownFate(ctx.Err())
	}
}

// encode makes a command an entry of the log, or refuses it. The actor may be nil.
func (p *Proposer) encode(actor *model.Actor, op model.Opcode, command any) ([]byte, error) {
	if !p.leads() {
		return nil, transport.ErrNoLeader
	}
	if err := p.allowed(op); err != nil {
		return nil, err
	}
	entry := fsm.EncodeBy(actor, op, command)
	fsm.Stamp(entry, p.store.Clock())
	if len(entry) > model.MaxCommandBytes {
		return nil, fmt.Errorf("%w for one log entry: it has %d bytes and the limit is %d; split the request", model.ErrTooLarge, len(entry), model.MaxCommandBytes)
	}
	return entry, nil
}

// UnknownFate marks err as the error of a command that may or may not have been committed.
func UnknownFate(err error) error {
	return fmt.Errorf("%w: %w", model.ErrUnknownFate, err)
}

// Run works until ctx ends, then answers what is still queued. While one entry is under
// way the next gathers: with two at a time each would be about half as full, and cost
// every node as much.
func (p *Proposer) Run(ctx context.Context) error {
	defer p.drain()
	var last, next batch
	var clients transport.Crowd
	for p.gather(ctx, &next, len(last.proposals) >= crowd, &clients) {
		last, next = next, batch{}
		live := last.live()
		if len(live) == 0 {
			continue
		}
		applied, err := p.commit(ctx, live)
		p.takeQueued(&next) // before the answers: a client that is back at once would count twice
		clients.Note(last.clients + next.clients)
		if rest := handOut(live, applied, err); len(rest) > 0 {
			p.commitRest(ctx, rest, len(live)-len(rest))
		}
	}
	handOut(next.proposals, raftnode.Applied{}, transport.ErrNoLeader)
	return nil
}

// commitRest writes the commands for which an entry had no budget left, in their order and before any newer command
// except claims.
// fitted is how many commands that entry applied. It limits the next entry, so that few commands are written many times.
func (p *Proposer) commitRest(ctx context.Context, rest []*proposal, fitted int) {
	for len(rest) > 0 && ctx.Err() == nil {
		size := min(len(rest), 2*max(fitted, 1))
		var next batch
		next.take(p.urgent)
		next.proposals = append(next.proposals, rest[:size]...)
		live := next.live()
		if rest = rest[size:]; len(live) == 0 {
			continue
		}
		applied, err := p.commit(ctx, live)
		again := handOut(live, applied, err)
		rest, fitted = append(again, rest...), len(live)-len(again)
	}
	handOut(rest, raftnode.Applied{}, transport.ErrNoLeader)
}

func (p *Proposer) drain() {
	for {
		select {
		case prop := <-p.queue:
			prop.done <- outcome{err: transport.ErrNoLeader}
		case prop := <-p.urgent:
			prop.done <- outcome{err: transport.ErrNoLeader}
		default:
			return
		}
	}
}

// batch is the commands of one entry.
type batch struct {
	proposals []*proposal
	bytes     int
	clients   int // proposals of callers of the API
}

func (b *batch) add(prop *proposal) {
	b.proposals = append(b.proposals, prop)
	b.bytes += len(prop.entry)
	if prop.client {
		b.clients++
	}
}

func (b *batch) full() bool { return len(b.proposals) >= maxBatch || b.bytes >= maxBatchBytes }

// live returns the commands whose callers still wait, and refuses the others: a term that ended feeds no newer one.
func (b *batch) live() (live []*proposal) {
	for _, prop := range b.proposals {
		if prop.ctx.Err() != nil {
			prop.done <- outcome{err: transport.ErrNoLeader}
			continue
		}
		live = append(live, prop)
	}
	return live
}

// gather waits for one command and takes what else is queued by then, or a moment later if they crowd. It returns
// false once ctx has ended.
func (p *Proposer) gather(ctx context.Context, b *batch, crowded bool, clients *transport.Crowd) bool {
	if len(b.proposals) == 0 {
		select {
		case <-ctx.Done():
		case prop := <-p.queue:
			b.add(prop)
		case prop := <-p.urgent:
			b.add(prop)
		}
	}
	switch expected := clients.Size(); {
	case expected >= crowd:
		p.await(ctx, b, expected, clientDelay)
	case crowded:
		p.await(ctx, b, maxBatch, batchDelay)
	}
	p.takeQueued(b)
	return ctx.Err() == nil
}

// await adds commands until the batch has those of so many clients, or the delay is over.
func (p *Proposer) await(ctx context.Context, b *batch, clients int, delay time.Duration) {
	over := time.After(delay)
	for b.clients < clients && !b.full() {
		select {
		case <-ctx.Done():
			return
		case <-over:
			return
		case prop := <-p.queue:
			b.add(prop)
		}
	}
}

// takeQueued adds what is queued by now.
func (p *Proposer) takeQueued(b *batch) {
	b.take(p.urgent)
	b.take(p.queue)
}

// take adds the commands of a queue until the queue is empty or the batch is full.
func (b *batch) take(queue <-chan *proposal) {
	for !b.full() {
		select {
		case prop := <-queue:
			b.add(prop)
		default:
			return
		}
	}
}

// commit writes commands as one entry.
func (p *Proposer) commit(ctx context.Context, batch []*proposal) (raftnode.Applied, error) {
	entry := batch[0].entry
	if len(batch) > 1 {
		commands := make([][]byte, len(batch))
		for i, prop := range batch {
			commands[i] = prop.entry
		}
		entry = fsm.Encode(model.OpBatch, fsm.Batch{Commands: commands})
	}
	applied, err := p.apply(ctx, entry)
	if err != nil && !errors.Is(err, model.ErrUnknownFate) {
		err = fmt.Errorf("%w: %w", transport.ErrNoLeader, err)
	}
	return applied, err
}

// handOut answers the commands of an entry, except those for which it had no budget left, which it returns. The first
// command of an entry is never among them.
func handOut(batch []*proposal, applied raftnode.Applied, err error) (rest []*proposal) {
	results, ok := applied.Response.(fsm.BatchResult)
	for i, prop := range batch {
		o := outcome{index: applied.Index, err: err}
		switch {
		case err != nil:
		case ok && i < len(results):
			o.result = results[i]
		default:
			o.result, _ = applied.Response.(fsm.Result)
		}
		if errors.Is(o.result.Err, fsm.ErrEntryFull) {
			rest = append(rest, prop)
		} else {
			prop.done <- o
		}
	}
	return rest
}

// Apply writes an encoded entry to the log by itself, bypassing the queue and the checks of Propose.
func (p *Proposer) Apply(ctx context.Context, entry []byte) (raftnode.Applied, error) {
	return p.apply(ctx, entry)
}
