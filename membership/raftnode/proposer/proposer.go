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

// Limits and delays of the proposer.
const (
	// maxQueued is the capacity of each queue. When a queue is full, Propose blocks.
	maxQueued = 4096
	// A batch is full once it has maxBatch commands or maxBatchBytes bytes.
	maxBatch      = 512
	maxBatchBytes = 1 << 20
	// The cluster counts as busy after an entry with at least crowd commands. The proposer then waits batchDelay to
	// collect more commands for the next entry, because every entry costs each server a write and two fsyncs.
	crowd      = 5
	batchDelay = 3 * time.Millisecond
	// clientDelay is the longest wait for more commands while many API clients are active (see crowd). Clients tend to
	// send a new request right after each response, so the proposer waits for one request from each client. The delay
	// is longer than batchDelay, because a request that a follower forwards takes longer to arrive.
	clientDelay = 8 * time.Millisecond
)

// Proposer writes commands to the Raft log. It combines concurrent commands into one entry, so that they share the cost
// of an fsync. Propose is safe for concurrent use.
type Proposer struct {
	// apply appends an entry to the log, and waits until this node has applied it.
	apply func(ctx context.Context, entry []byte) (raftnode.Applied, error)
	// leads reports whether this node is the leader and is ready to accept commands.
	leads func() bool
	// allowed returns an error if the cluster's log format does not permit the command.
	allowed func(op model.Opcode, command any) error
	// caller returns the API user or token that a context belongs to, or nil if there is none.
	caller func(context.Context) *model.Actor
	store  *fsm.Store
	// urgent holds claims, and queue holds all other commands. Claims are written first, because a node cannot start an
	// attempt until its claim is in the log (rule 40).
	queue, urgent chan *proposal
}

// proposal is one encoded command whose caller is waiting for the result.
type proposal struct {
	ctx   context.Context
	entry []byte
	// client is true if the command comes from an API request.
	client bool
	// done receives exactly one outcome. It has a buffer of one, so sending never blocks, even if the caller has given
	// up.
	done chan outcome
	// next is a proposal that must follow this one in the same batch, or nil. Nobody waits for its outcome.
	next *proposal
}

type outcome struct {
	result fsm.Result
	index  uint64
	err    error
}

// New returns a Proposer, which writes no queued command until Run is called. See Proposer's fields for the parameters.
func New(
	store *fsm.Store, leads func() bool, allowed func(op model.Opcode, command any) error,
	caller func(context.Context) *model.Actor, apply func(context.Context, []byte) (raftnode.Applied, error),
) *Proposer {
	return &Proposer{
		store: store, apply: apply, leads: leads, allowed: allowed, caller: caller,
		queue: make(chan *proposal, maxQueued), urgent: make(chan *proposal, maxQueued),
	}
}

// Propose commits a command and waits until this node has applied it. It returns the command's result, and the store
// index at which its effects are visible. The error tells the caller whether the command took effect:
//
//   - After transport.ErrNoLeader or model.ErrFormat, the command is certainly not in the log.
//   - After model.ErrUnknownFate, it may have been committed, or may still be committed later.
//   - Any other error is a refusal, and the command has changed nothing.
func (p *Proposer) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	return p.proposeWith(ctx, op, command, nil)
}

// ProposeBefore is like Propose, but writes a second command after the first, so that both cost one log entry. The second
// command is applied even if the first is refused, and its result is discarded.
func (p *Proposer) ProposeBefore(ctx context.Context, op model.Opcode, command any, nextOp model.Opcode, next any) (any, uint64, error) {
	entry, err := p.encode(nil, nextOp, next)
	if err != nil {
		return nil, 0, err
	}
	return p.proposeWith(ctx, op, command, &proposal{ctx: ctx, entry: entry, done: make(chan outcome, 1)})
}

func (p *Proposer) proposeWith(ctx context.Context, op model.Opcode, command any, next *proposal) (any, uint64, error) {
	value, index, err := p.propose(ctx, op, command, next)
	if errors.Is(err, context.DeadlineExceeded) {
		err = fmt.Errorf("the cluster did not respond in time: %w", err)
	}
	return value, index, err
}

// Try is a dry run of Propose. It returns the result that the command would have now, and the index of the state
// against which it was tried. Nothing is written to the log.
func (p *Proposer) Try(op model.Opcode, command any) (any, uint64, error) {
	entry, err := p.encode(nil, op, command)
	if err != nil {
		return nil, 0, err
	}
	result, index := p.store.Try(entry)
	return result.Value, index, result.Err
}

func (p *Proposer) propose(ctx context.Context, op model.Opcode, command any, next *proposal) (any, uint64, error) {
	entry, err := p.encode(p.caller(ctx), op, command)
	if err != nil {
		return nil, 0, err
	}
	prop := &proposal{ctx: ctx, entry: entry, client: p.caller(ctx) != nil, done: make(chan outcome, 1), next: next}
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

// encode checks that a command may be proposed now, and returns its encoding. actor is recorded in the audit log, and
// may be nil.
func (p *Proposer) encode(actor *model.Actor, op model.Opcode, command any) ([]byte, error) {
	if !p.leads() {
		return nil, transport.ErrNoLeader
	}
	if err := p.allowed(op, command); err != nil {
		return nil, err
	}
	if p.store.Settings().BelowFloor() {
		// The operator may have to downgrade this server to version 0.1.0, which cannot read an entry with an actor.
		actor = nil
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

// Run writes the queued commands to the log until ctx is done, and then fails the remaining ones with
// transport.ErrNoLeader.
//
// Only one entry is in flight at a time, and the next batch accumulates meanwhile. With two entries in flight, the
// batches would be half as large, and the number of fsyncs would double.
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
		// Count the waiting clients before sending the results. Otherwise a client that sends its next request
		// immediately would be counted twice.
		p.takeQueued(&next)
		clients.Note(last.clients + next.clients)
		if rest := handOut(live, applied, err); len(rest) > 0 {
			p.commitRest(ctx, rest, len(live)-len(rest))
		}
	}
	handOut(next.proposals, raftnode.Applied{}, transport.ErrNoLeader)
	return nil
}

// commitRest writes new entries for the commands in rest, which Apply did not execute because their entry had used up
// its budget. The commands keep their order, but newly queued claims are written ahead of them.
//
// The parameter fitted is the number of commands that Apply executed in the previous entry. Each new entry takes at
// most twice that many from rest, so that the log does not fill up with commands that Apply again leaves unexecuted.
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

// drain fails all queued commands with transport.ErrNoLeader.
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

// batch collects the commands for one log entry.
type batch struct {
	proposals []*proposal
	bytes     int
	// clients is the number of proposals that come from API requests.
	clients int
}

func (b *batch) add(prop *proposal) {
	b.proposals = append(b.proposals, prop)
	b.bytes += len(prop.entry)
	if prop.client {
		b.clients++
	}
	if prop.next != nil {
		b.add(prop.next)
	}
}

func (b *batch) full() bool { return len(b.proposals) >= maxBatch || b.bytes >= maxBatchBytes }

// live returns the proposals whose context is not done, and fails the others. The leader cancels the contexts of its
// own proposals when its term ends, so a decision from one term is never written in a later term.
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

// gather fills the next batch. It blocks until there is at least one command, waits briefly for more if the cluster is
// busy, and then adds everything that is queued. The parameter crowded is true if the previous entry had many commands.
// The result is false if ctx is done.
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

// await adds commands to b until it holds the given number of API requests, it is full, or delay has passed.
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

// takeQueued adds the commands that are already queued to b, claims first. It does not block.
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

// commit writes the commands as one log entry, and waits until it is applied. It returns model.ErrUnknownFate if the
// entry may or may not be committed, and transport.ErrNoLeader if the entry is certainly not in the log.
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

// handOut sends the result of each proposal in an entry to the waiting caller, or sends err if the entry failed. It
// returns the proposals that Apply did not execute because the entry had used up its budget. Apply always executes the
// first command of an entry, so each time the returned proposals are written again, fewer remain.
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

// Apply writes an encoded command to the log as an entry of its own, bypassing the queue and the checks of Propose.
func (p *Proposer) Apply(ctx context.Context, entry []byte) (raftnode.Applied, error) {
	return p.apply(ctx, entry)
}
