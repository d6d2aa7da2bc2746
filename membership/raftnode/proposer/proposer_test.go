package proposer

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport"
)

// bench is a proposer over a log in memory, whose writes wait for the test.
type bench struct {
	*Proposer
	t     *testing.T
	store *fsm.Store
	leads bool
	stop  context.CancelFunc
	done  chan struct{}

	mu      sync.Mutex
	entries [][]byte
	under   int // entries under way
	most    int
	release chan error // one for each write
}

// newBench starts a proposer; call it inside a bubble.
func newBench(t *testing.T) *bench {
	b := &bench{t: t, leads: true, done: make(chan struct{}), release: make(chan error)}
	b.store = fsm.NewStore(func(err error) { t.Error(err) })
	b.Proposer = New(b.store, func() bool { return b.leads }, func(op model.Opcode, _ any) error { return b.store.Read().Settings().CheckFormat(op) },
		func(context.Context) *model.Actor { return nil }, b.write)
	ctx, cancel := context.WithCancel(context.Background())
	b.stop = cancel
	go func() {
		defer close(b.done)
		if err := b.Run(ctx); err != nil {
			t.Error(err)
		}
	}()
	synctest.Wait()
	return b
}

func (b *bench) end() {
	b.stop()
	<-b.done
}

func (b *bench) write(ctx context.Context, entry []byte) (raftnode.Applied, error) {
	b.mu.Lock()
	b.entries = append(b.entries, entry)
	index := uint64(len(b.entries))
	b.under++
	b.most = max(b.most, b.under)
	b.mu.Unlock()
	defer func() {
		b.mu.Lock()
		b.under--
		b.mu.Unlock()
	}()
	select {
	case err := <-b.release:
		if err != nil {
			return raftnode.Applied{}, err
		}
	case <-ctx.Done():
		return raftnode.Applied{}, fmt.Errorf("%w: %w", model.ErrUnknownFate, ctx.Err())
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return raftnode.Applied{Index: index, Response: b.store.Apply(&raft.Log{Index: index, Type: raft.LogCommand, Data: entry})}, nil
}

type answer struct {
	value any
	index uint64
	err   error
}

// propose proposes on a goroutine of its own, so that the test may go on.
func (b *bench) propose(ctx context.Context, op model.Opcode, command any) <-chan answer {
	ch := make(chan answer, 1)
	go func() {
		value, index, err := b.Propose(ctx, op, command)
		ch <- answer{value, index, err}
	}()
	synctest.Wait()
	return ch
}

func (b *bench) register(ctx context.Context, id string) <-chan answer {
	return b.propose(ctx, model.OpRegisterNode, fsm.RegisterNode{Node: model.Node{ID: id, Name: id}})
}

func (b *bench) written() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.entries)
}

func onBench(t *testing.T, test func(t *testing.T, b *bench)) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		defer b.end()
		test(t, b)
	})
}

func TestCommandsInFlightShareAnEntry(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx := context.Background()
		first := b.register(ctx, "n0")
		var rest []<-chan answer
		for i := range 51 {
			rest = append(rest, b.register(ctx, fmt.Sprintf("n%d", i+1)))
		}
		bad := b.propose(ctx, model.OpCancelRun, fsm.CancelRun{ID: "none"})
		if n := b.written(); n != 1 {
			t.Fatalf("%d entries are under way, want one", n)
		}
		for range 2 {
			b.release <- nil
			synctest.Wait()
		}
		if a := <-first; a.err != nil || a.index != 1 {
			t.Errorf("first answer: %+v", a)
		}
		for i, ch := range rest {
			if a := <-ch; a.err != nil || a.index != 2 {
				t.Errorf("answer %d: %+v", i, a)
			}
		}
		if a := <-bad; !errors.Is(a.err, model.ErrNotFound) { // a refusal touches no other
			t.Errorf("refusal: %+v", a)
		}
		if n := b.written(); n != 2 || b.most != 1 {
			t.Errorf("%d entries, %d at once", n, b.most)
		}
		for i := range 52 {
			if b.store.Read().Node(fmt.Sprintf("n%d", i)) == nil {
				t.Errorf("node %d is not in the store", i)
			}
		}
	})
}

// TestACrowdSharesEntries: while commands come one by one each has an entry at once;
// after an entry of several the next waits a moment for more.
func TestACrowdSharesEntries(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx := context.Background()
		b.register(ctx, "n0")
		for i := range crowd {
			b.register(ctx, fmt.Sprintf("n%d", i+1))
		}
		for range 2 {
			b.release <- nil
			synctest.Wait()
		}
		b.register(ctx, "a")
		time.Sleep(batchDelay - 1)
		b.register(ctx, "b")
		if n := b.written(); n != 2 {
			t.Fatalf("%d entries, want the two before the crowd lingers", n)
		}
		time.Sleep(time.Nanosecond)
		synctest.Wait()
		if n := b.written(); n != 3 {
			t.Fatalf("%d entries, want a third", n)
		}
		b.release <- nil
		synctest.Wait()
		for _, id := range []string{"a", "b"} {
			if b.store.Read().Node(id) == nil {
				t.Errorf("%s is not in the third entry", id)
			}
		}
		b.register(ctx, "c") // there is no crowd any more
		if n := b.written(); n != 4 {
			t.Errorf("%d entries, want a fourth at once", n)
		}
		b.release <- nil
	})
}

// TestAnEntryWaitsForTheClientsOfTheLast: it leaves with the last of them, and without one that stays away.
func TestAnEntryWaitsForTheClientsOfTheLast(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ask := func(clients int) {
			for range clients {
				entry := fsm.Encode(model.OpCancelRun, fsm.CancelRun{ID: "none"})
				b.queue <- &proposal{ctx: t.Context(), entry: entry, client: true, done: make(chan outcome, 1)}
			}
			synctest.Wait()
		}
		want := func(entries int, when string) {
			t.Helper()
			if synctest.Wait(); b.written() != entries {
				t.Fatalf("%s: %d entries, want %d", when, b.written(), entries)
			}
		}
		ask(1)
		ask(crowd - 1)
		b.release <- nil
		want(1, "one of the crowd is not back")
		ask(1)
		want(2, "all are back")
		b.release <- nil
		ask(crowd - 1)
		time.Sleep(clientDelay - 1)
		want(2, "one is late")
		time.Sleep(time.Nanosecond)
		want(3, "one stays away")
		b.release <- nil
		time.Sleep(time.Second)
		ask(1)
		want(4, "the crowd is gone")
		b.release <- nil
	})
}

func TestEntriesAreBounded(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx := context.Background()
		b.register(ctx, "n0")
		const n = 2*maxBatch + 10
		for i := range n {
			go b.Propose(ctx, model.OpRegisterNode, fsm.RegisterNode{Node: model.Node{ID: fmt.Sprintf("n%d", i), Name: fmt.Sprintf("n%d", i)}})
		}
		synctest.Wait()
		for range 1 + 3 {
			b.release <- nil
			synctest.Wait()
		}
		if got := b.written(); got != 1+3 {
			t.Errorf("%d entries for %d commands", got, n)
		}
	})
}

func TestALargeCommand(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		big := fsm.RegisterNode{Node: model.Node{ID: "n1", Name: "n1", Version: string(make([]byte, model.MaxCommandBytes))}}
		if a := <-b.propose(context.Background(), model.OpRegisterNode, big); !errors.Is(a.err, model.ErrTooLarge) {
			t.Errorf("%+v", a)
		}
		if b.written() != 0 {
			t.Error("it was written")
		}
	})
}

func TestFates(t *testing.T) {
	disk := errors.New("disk on fire")
	for _, tt := range []struct {
		name    string
		err     error
		unknown bool
	}{
		{"surely not in the log", fmt.Errorf("%w: %w", raftnode.ErrNotApplied, disk), false},
		{"unknown", fmt.Errorf("%w: %w", model.ErrUnknownFate, disk), true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			onBench(t, func(t *testing.T, b *bench) {
				ch := b.register(context.Background(), "n1")
				b.release <- tt.err
				a := <-ch
				unknown := errors.Is(a.err, model.ErrUnknownFate)
				if a.err == nil || unknown != tt.unknown || errors.Is(a.err, transport.ErrNoLeader) == tt.unknown {
					t.Errorf("%v", a.err)
				}
				if strings.Count(a.err.Error(), model.ErrUnknownFate.Error()) > 1 {
					t.Errorf("the error repeats itself: %v", a.err)
				}
				if !errors.Is(a.err, disk) {
					t.Errorf("the cause is lost: %v", a.err)
				}
			})
		})
	}
}

func TestNoLeaderTakesNothing(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		b.leads = false
		if a := <-b.register(context.Background(), "n1"); !errors.Is(a.err, transport.ErrNoLeader) {
			t.Errorf("%+v", a)
		}
	})
}

// A caller that gave up while its command was queued adds nothing to the log; one
// whose command is being written does not know its fate.
func TestCancelledCallers(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx, cancel := context.WithCancel(context.Background())
		written := b.register(ctx, "n0")
		b.register(context.Background(), "n1")
		queued := b.register(ctx, "n2")
		cancel()
		synctest.Wait()
		for name, ch := range map[string]<-chan answer{"being written": written, "queued": queued} {
			if a := <-ch; !errors.Is(a.err, model.ErrUnknownFate) || !errors.Is(a.err, context.Canceled) {
				t.Errorf("%s: %+v", name, a)
			}
		}
		b.release <- nil
		b.release <- nil
		synctest.Wait()
		last := b.register(context.Background(), "n3")
		b.release <- nil
		if a := <-last; a.err != nil {
			t.Fatal(a.err)
		}
		if b.store.Read().Node("n2") != nil {
			t.Error("a command whose caller had given up reached the log")
		}
	})
}

func TestTheQueueIsBounded(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		b.register(ctx, "n0")
		command := fsm.RegisterNode{Node: model.Node{ID: "n1", Name: "n1"}}
		for range maxQueued {
			go b.Propose(ctx, model.OpRegisterNode, command)
		}
		synctest.Wait()
		late, giveUp := context.WithCancel(ctx)
		ch := b.propose(late, model.OpRegisterNode, command)
		giveUp()
		if a := <-ch; !errors.Is(a.err, transport.ErrNoLeader) || errors.Is(a.err, model.ErrUnknownFate) {
			t.Errorf("%+v", a)
		}
	})
}

func TestStopAnswersEveryone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t)
		var answers []<-chan answer
		for i := range 10 {
			answers = append(answers, b.register(context.Background(), fmt.Sprintf("n%d", i)))
		}
		b.end()
		for i, ch := range answers {
			a := <-ch
			if a.err == nil {
				t.Errorf("answer %d: %+v", i, a)
			}
			if unknown := errors.Is(a.err, model.ErrUnknownFate); unknown != (i == 0) {
				t.Errorf("answer %d: %v", i, a.err)
			}
		}
	})
}

// TestNewerCommandsWaitForTheFormat: nothing of it is written before.
func TestNewerCommandsWaitForTheFormat(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx := context.Background()
		const newer = model.OpRetryRun + 1
		if a := <-b.propose(ctx, newer, struct{}{}); !errors.Is(a.err, model.ErrFormat) || b.written() != 0 {
			t.Fatalf("%+v, %d entries written", a, b.written())
		}
		raised := b.propose(ctx, model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
		b.release <- nil
		if a := <-raised; a.err != nil {
			t.Fatal(a.err)
		}
		if err := b.allowed(newer, nil); err != nil {
			t.Error(err)
		}
		if err := b.allowed(10_000, nil); !errors.Is(err, model.ErrFormat) {
			t.Errorf("an opcode that nobody knows: %v", err)
		}
	})
}

// TestCommandsBeyondTheBudgetFollow: the commands that an entry has no budget for are written again in their order,
// and their callers get only the final result.
func TestCommandsBeyondTheBudgetFollow(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		ctx := context.Background()
		b.propose(ctx, model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
		var answers []<-chan answer
		for i := range 100 {
			answers = append(answers, b.register(ctx, fmt.Sprintf("n%d", i)))
		}
		gaveUp, cancel := context.WithCancel(ctx)
		b.register(gaveUp, "gone")
		for range 2 {
			b.release <- nil
			synctest.Wait()
		}
		cancel()
		for len(answers[len(answers)-1]) == 0 {
			b.release <- nil
			synctest.Wait()
		}
		var last uint64
		for i, ch := range answers {
			a, node := <-ch, b.store.Read().Node(fmt.Sprintf("n%d", i))
			if a.err != nil || node == nil || node.ModifyIndex != a.index || a.index < last {
				t.Fatalf("command %d: %+v after index %d; its node is %+v", i, a, last, node)
			}
			last = a.index
		}
		if last <= 2 || b.store.Read().Node("gone") != nil {
			t.Errorf("the last command has index %d; the command of a caller that gave up wrote %+v", last, b.store.Read().Node("gone"))
		}
	})
}

func TestAClaimOvertakesQueuedCommands(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		b.propose(t.Context(), model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
		b.release <- nil
		for i := range 2 * maxBatch {
			b.register(t.Context(), fmt.Sprint("n", i))
		}
		claimed := b.propose(t.Context(), model.OpClaimAttempts, fsm.ClaimAttempts{})
		b.release <- nil // the entry that was already in progress
		b.release <- nil
		synctest.Wait()
		select {
		case a := <-claimed:
			if a.err != nil {
				t.Error(a.err)
			}
		default:
			t.Error("the claim waits behind other commands")
		}
	})
}

func TestProposeBeforeWritesBothCommandsInOneEntry(t *testing.T) {
	onBench(t, func(t *testing.T, b *bench) {
		result := make(chan error, 1)
		go func() {
			_, _, err := b.ProposeBefore(t.Context(), model.OpCancelRun, fsm.CancelRun{ID: "none"},
				model.OpRegisterNode, fsm.RegisterNode{Node: model.Node{ID: "n1", Name: "n1"}})
			result <- err
		}()
		b.release <- nil
		if err := <-result; !errors.Is(err, model.ErrNotFound) {
			t.Errorf("got %v, want the refusal of the first command", err)
		}
		if b.written() != 1 || b.store.Read().Node("n1") == nil {
			t.Errorf("%d entries, want one that has the second command too", b.written())
		}
	})
}
