package executor

import (
	"bytes"
	"context"
	"log/slog"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// TestASliceDecidesLikeTheFullStore gives two executors the same processes in many random states. One reads the store,
// and the other a slice that has received only updates.
//
//rota:norace
func TestASliceDecidesLikeTheFullStore(t *testing.T) {
	seeds := uint64(8)
	if testing.Short() {
		seeds = 3
	}
	seen, dir := map[string]int{}, t.TempDir()
	for seed := range seeds {
		c := newRandomCluster(t, seed)
		w := &fedSlice{feed: nodestate.NewFeed(self, nodestate.Source{OpenSecret: openPlainSecret}), slice: nodestate.NewSlice(self)}
		full := nodestate.Full{Store: c.Store, NodeID: self, OpenSecret: openPlainSecret}
		for step := range 250 {
			c.step()
			w.follow(t, c.Store)
			known := randomProcesses(c)
			want, got := decide(t, c, full, known, dir), decide(t, c, w.slice, known, dir)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatalf("seed %d, step %d: decisions differ (-store +slice):\n%s", seed, step, diff)
			}
			want.count(seen)
		}
	}
	for _, kind := range []string{"start", "start with secrets", "start of each", "kill", "forget", "kept result", "never", "skipped", "missed", "killed", "ended"} {
		if seen[kind] == 0 {
			t.Errorf("the random states never led to %q: %v", kind, seen)
		}
	}
}

// fedSlice is a worker's slice together with the server's feed for it.
type fedSlice struct {
	feed    *nodestate.Feed
	slice   *nodestate.Slice
	watched *fsm.View
}

// follow brings the slice up to date through the encoding of an update, and checks what the update contains.
func (w *fedSlice) follow(t *testing.T, store *fsm.Store) {
	t.Helper()
	noticed := w.watched == nil || w.watched.Watched().Changed()
	w.watched = store.Watch()
	sent := w.feed.Next(w.watched, new(nodestate.Cache))
	if !sent.Empty() && !noticed {
		t.Fatalf("the slice has changed although nothing that its feed had read has: %+v", sent)
	}
	wire := model.Marshal(sent)
	if bytes.Contains(wire, []byte(foreign)) {
		t.Fatalf("the update has data of work that is not placed on the worker: %q", wire)
	}
	var received nodestate.Update
	if err := model.Unmarshal(wire, &received); err != nil {
		t.Fatal(err)
	}
	if err := w.slice.Install(&received); err != nil {
		t.Fatal(err)
	}
}

// randomProcesses chooses what the process manager knows of the attempts that were ever placed on the node.
func randomProcesses(c *randomCluster) map[string]proc.Status {
	known, v := map[string]proc.Status{}, c.Store.Read()
	for run := range v.AllRuns("") {
		for s := range v.Shards(run.ID) {
			for _, a := range append([]model.Attempt{s.Current}, s.Past...) {
				ref := s.Ref()
				ref.Attempt = a.Number
				status := proc.Status{ID: ref.String(), State: proc.Running, StartedMono: 1}
				if a.Node != self || c.random.IntN(2) == 0 || run.State.Ended() && !a.Awaited && c.random.IntN(10) > 0 {
					continue
				}
				if c.random.IntN(2) == 0 {
					result := oneOf(c.random, model.ExitResult{Outcome: model.AttemptSucceeded}, model.ExitResult{Outcome: model.AttemptFailed, ExitCode: model.ExitNotFound})
					status.State, status.Result = proc.Ended, &proc.Result{ID: status.ID, ExitResult: result, StartedMono: 1, EndedMono: 2}
				}
				known[status.ID] = status
			}
		}
	}
	return known
}

type stoppedClock model.Time

func (c stoppedClock) Now() model.Time    { return model.Time(c) }
func (c stoppedClock) Latest() model.Time { return model.Time(c) }
func (c stoppedClock) Wall() model.Time   { return c.Now() }
func (stoppedClock) Mono() int64          { return int64(time.Hour) }

// decisions are the effects of one reconciliation.
type decisions struct {
	Starts    map[string]proc.StartRequest
	Kills     map[string]string
	Forgotten []string
	Reports   map[model.AttemptRef]fsm.AttemptReport
	Next      model.Time
	Load      int
	// KeptResults counts the reports of attempts that the node no longer holds.
	KeptResults int
}

func decide(t *testing.T, c *randomCluster, state nodestate.State, known map[string]proc.Status, dir string) decisions {
	procs := &processes{t: t, clock: clock{time.Now()}, known: map[string]*proc.Status{}, requests: map[string]proc.StartRequest{}, startsAt: map[string]time.Time{}, killed: map[string]string{}}
	for id, status := range known {
		procs.known[id] = &status
	}
	now, lease := stoppedClock(c.now), NewLease(leaseLength)
	lease.Renew(now.Mono(), model.Grant{OK: true, Floor: c.Store.Index()})
	e := New(Config{
		State: state, Processes: procs, Clock: now, Lease: lease, NodeID: self, NodeName: self, Incarnation: c.lives, Capacity: 1 << 20,
		OutputDir: dir, Logger: slog.New(slog.DiscardHandler),
	})
	ctx := context.Background()
	if err := e.adopt(ctx); err != nil {
		t.Fatal(err)
	}
	// The watched view may be older than the view used for decisions. An empty slice is the oldest possible view.
	rc := e.reconcile(ctx, nodestate.NewSlice(self).Watch())
	e.starts.Wait()
	e.collectEnded()
	d := decisions{Starts: procs.requests, Kills: procs.killed, Forgotten: slices.Sorted(slices.Values(procs.forgotten)), Next: rc.next, Load: e.Load()}
	d.Reports = map[model.AttemptRef]fsm.AttemptReport{}
	for ref, a := range e.attempts {
		if a.report != nil {
			d.Reports[ref] = *a.report
		}
		if a.hasResult() && !e.holds(state.Read(), ref) {
			d.KeptResults++
		}
	}
	return d
}

// count records which kinds of decisions have occurred.
func (d *decisions) count(seen map[string]int) {
	seen["kill"] += len(d.Kills)
	seen["forget"] += len(d.Forgotten)
	seen["kept result"] += d.KeptResults
	for id, start := range d.Starts {
		ref, _ := fsm.ParseAttemptRef(id)
		seen["start"]++
		seen["start of "+ref.Task]++
		seen["start with secrets"] += len(start.Secrets)
	}
	for r := range maps.Values(d.Reports) {
		seen[string(r.Kind)]++
	}
}
