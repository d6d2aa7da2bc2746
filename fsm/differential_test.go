package fsm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// logEntry is one index of a random log, with all the commands applied at it.
type logEntry struct {
	index    uint64
	commands [][]byte
}

// history watches what may never change from one state to the next.
type history struct {
	t        *testing.T
	outcomes map[string]string
	attempts map[string]string
	last     map[string]model.Attempt
	ends     map[string]model.RunState
	events   map[string]uint64
	used     map[string]int // of each pool, and of each task's max_parallel
}

func newHistory(t *testing.T) *history {
	return &history{t, map[string]string{}, map[string]string{}, map[string]model.Attempt{}, map[string]model.RunState{}, map[string]uint64{}, map[string]int{}}
}

func (h *history) see(v *View) {
	h.t.Helper()
	for f := range scan[model.Fire](v, tableFires, indexID, nil) {
		job := v.Job(model.JobKey{Namespace: f.Namespace, Name: f.Job})
		if job == nil || f.Outcome == "" {
			continue
		}
		k := fmt.Sprint(f.Job, job.CreateIndex, f.ScheduledAt)
		outcome := fmt.Sprint(f.Outcome, f.Reason, f.RunID)
		if old := h.outcomes[k]; old != "" && old != outcome {
			h.t.Errorf("index %d: fire %s of %s was %s and is now %s", v.index, f.ScheduledAt, f.Job, old, outcome)
		}
		h.outcomes[k] = outcome
	}
	for s := range scan[model.Shard](v, tableShards, indexID, nil) {
		h.shard(v, s)
	}
	for n := range v.Notifications(0) {
		event := fmt.Sprint(n.ID, "/", n.Block, n.Receiver)
		if seq, known := h.events[event]; known && seq != n.Seq {
			h.t.Errorf("index %d: event %s (%s) was told by notification %d and again by %d", v.index, event, n.Name, seq, n.Seq)
		}
		h.events[event] = n.Seq
	}
	for p := range v.Pools() {
		if p.Used > p.Limit && p.Used > h.used[p.Name] {
			h.t.Errorf("index %d: pool %s went from %d to %d, its limit is %d", v.index, p.Name, h.used[p.Name], p.Used, p.Limit)
		}
		h.used[p.Name] = p.Used
	}
	for r := range v.AllActiveRuns() {
		h.parallel(v, r)
	}
	for r := range v.AllRuns("") {
		id := fmt.Sprint(r.CreateIndex, r.ID, "/", r.Retries)
		if old := h.ends[id]; old.Ended() && old != r.State && !(old == model.RunFailed && r.LateResult != nil) {
			h.t.Errorf("index %d: run %s was %s and is now %s", v.index, r.ID, old, r.State)
		}
		h.ends[id] = r.State
	}
}

// parallel: the shards that are let in never grow beyond max_parallel. They may be more after it was lowered.
func (h *history) parallel(v *View, r *model.Run) {
	h.t.Helper()
	for rt := range v.Tasks(r.ID) {
		id, admitted := fmt.Sprint(r.CreateIndex, r.ID, "/", rt.Name), rt.Live-len(rt.Deferred)
		if limit := v.parallelOf(v.Spec(r).Task(rt.Name), rt); admitted > max(limit, h.used[id]) {
			h.t.Errorf("index %d: task %s went from %d to %d live shards, at most %d may be", v.index, id, h.used[id], admitted, limit)
		}
		h.used[id] = admitted
	}
}

// shard: an attempt's number belongs to one node and fence for ever; numbers and
// fences only grow.
func (h *history) shard(v *View, s *model.Shard) {
	h.t.Helper()
	// A manual run's ID may come again once its first run is forgotten.
	id := fmt.Sprintf("%d/%s/%s/%d", v.Run(s.RunID).CreateIndex, s.RunID, s.Task, s.Index)
	a := s.Current
	old := h.last[id]
	if a.Late != nil && a.Late.Counted { // an earlier attempt has become the current one again
		if s.HighestAttempt() < old.Number {
			h.t.Errorf("index %d: %s has forgotten attempt %d", v.index, id, old.Number)
		}
		return
	}
	if a.Number < old.Number {
		h.t.Errorf("index %d: %s went from attempt %d to %d", v.index, id, old.Number, a.Number)
	}
	if a.Node == "" {
		h.last[id] = model.Attempt{Number: a.Number, Fence: old.Fence}
		return
	}
	if a.Number > old.Number && a.Fence <= old.Fence {
		h.t.Errorf("index %d: %s has fence %d after %d", v.index, id, a.Fence, old.Fence)
	}
	h.last[id] = a
	made := fmt.Sprint(a.Node, a.Incarnation, a.Fence)
	attempt := fmt.Sprintf("%s/%d", id, a.Number)
	if was := h.attempts[attempt]; was != "" && was != made {
		h.t.Errorf("index %d: attempt %s was made on %s and is now %s", v.index, s.Ref(), was, made)
	}
	h.attempts[attempt] = made
}

// coverage counts what the log did to shards, over all seeds.
type coverage struct {
	ops    map[model.Opcode]int
	events map[string]int
}

// writeLog makes a random log, and checks every state that it goes through.
func writeLog(t *testing.T, seed uint64, steps int, cover *coverage) ([]logEntry, *lab) {
	l := newLab(t)
	var entries []logEntry
	write := func(op model.Opcode, command any) {
		l.index++ // the log begins with the nodes
		data := l.encode(op, command)
		entries = append(entries, logEntry{l.index, [][]byte{data}})
		tried, at := l.store.Try(data)
		applied, _ := l.store.Apply(&raft.Log{Index: l.index, Type: raft.LogCommand, Data: data}).(Result)
		if diff := cmp.Diff(applied, tried, cmp.Comparer(sameError)); diff != "" || at != l.index-1 {
			t.Errorf("seed %d, index %d: trying a command at index %d gave another answer than applying it:\n%s", seed, l.index, at, diff)
		}
	}
	for _, n := range authorNodes {
		write(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: n, Name: n, Incarnation: 1, Capacity: 100}})
	}
	a := &author{lab: l, rng: newAuthor(newLab(t), seed).rng, counts: cover.events}
	h := newHistory(t)
	frozen, digest := l.view(), l.hash()
	for i := range steps {
		op, command := a.step()
		if i > steps/2 && len(cover.ops) <= len(dispatch) { // what is rare must not be left to the luck of a seed
			op, command = a.undrawn(cover.ops, op, command)
		}
		cover.ops[op]++
		l.actor = []*model.Actor{nil, {Kind: model.ActorAnonymous, Address: "127.0.0.1", At: l.now}, {Kind: model.ActorToken, Name: "ci", At: l.now}}[i%3]
		if last := &entries[len(entries)-1]; a.rng.IntN(3) == 0 && len(last.commands) < 8 {
			data := l.encode(op, command) // one more at the same index
			last.commands = append(last.commands, data)
			l.store.Apply(&raft.Log{Index: last.index, Type: raft.LogCommand, Data: data})
		} else {
			write(op, command)
		}
		// The checks below have no concurrency, so the race detector skips them. A failure still reaches the report.
		if slow && !t.Failed() {
			continue
		}
		v := l.view()
		h.see(v)
		if i%4 == 0 { // what is wrong stays wrong for a while
			checkInvariants(t, v)
		}
		if i%50 == 0 { // an older view stays as it was
			if got := digestOf(t, frozen); got != digest {
				t.Errorf("index %d: the view of index %d has changed since", l.index, frozen.index)
			}
			frozen, digest = v, l.hash()
		}
		if t.Failed() {
			t.Fatalf("seed %d, step %d: %d %+v", seed, i, op, command)
		}
	}
	if len(l.faults) > 0 {
		t.Fatal(l.faults)
	}
	return entries, l
}

func sameError(a, b error) bool { return fmt.Sprint(a) == fmt.Sprint(b) }

// digestOf returns the digest of what a view shows now.
func digestOf(t testing.TB, v *View) string {
	t.Helper()
	var b strings.Builder
	if err := writeState(&b, v, snapshotHeader{Version: snapshotVersion}); err != nil {
		t.Fatal(err)
	}
	l := restored(t, []byte(b.String()))
	return l.hash()
}

// asBatch is one entry with all the commands of an index.
func (e *logEntry) asBatch() *raft.Log {
	data := e.commands[0]
	if len(e.commands) > 1 {
		data = Encode(model.OpBatch, Batch{e.commands})
	}
	return &raft.Log{Index: e.index, Type: raft.LogCommand, Data: data}
}

// TestDifferential applies one random log in different ways: the states must be
// equal. One store takes the commands one by one, one takes them in batches, one
// is restored from a snapshot that was taken in the middle and persisted while
// more was applied, and goes on from there.
//
//rota:race
func TestDifferential(t *testing.T) {
	seeds, steps := 6, 3500
	if testing.Short() || slow {
		seeds, steps = 1, 1500
	}
	cover := &coverage{map[model.Opcode]int{model.OpBatch: 1, model.OpRestoreBackup: 1}, map[string]int{}} // see TestRestoreRandomStates
	for _, op := range handlerOpcodes {                                                                    // see TestCallsAtRandom
		cover.ops[op] = 1
	}
	// Each new kind of command changes what a seed draws, so further seeds make up for what the first ones miss.
	for seed := 0; seed < seeds || seed < 4*seeds && len(cover.missingEvents()) > 0; seed++ {
		entries, straight := writeLog(t, uint64(seed), steps, cover)
		batched := newLab(t)
		var snap raft.FSMSnapshot
		var resumed *lab
		var rest []logEntry
		middle := len(entries) / 2
		persisted := make(chan []byte, 1)
		for i, e := range entries {
			batched.store.Apply(e.asBatch())
			if i == middle {
				var err error
				if snap, err = batched.store.Snapshot(); err != nil {
					t.Fatal(err)
				}
				rest = entries[i+1:]
			}
			if i == middle+1 {
				go func() { persisted <- snapshotBytes(t, snap) }()
			}
		}
		resumed = restored(t, <-persisted)
		if resumed.store.Index() != entries[middle].index {
			t.Errorf("seed %d: the snapshot is of index %d, not %d", seed, resumed.store.Index(), entries[middle].index)
		}
		for _, e := range rest {
			resumed.store.Apply(e.asBatch())
		}
		for name, l := range map[string]*lab{"batched": batched, "resumed": resumed} {
			if l.hash() != straight.hash() || l.store.Index() != straight.store.Index() {
				t.Errorf("seed %d: the %s store differs from the straight one", seed, name)
			}
			checkInvariants(t, l.view())
		}
	}
	checkCoverage(t, cover)
}

// checkCoverage: the random logs did everything to shards in every state, or
// they prove little.
func checkCoverage(t *testing.T, cover *coverage) {
	t.Helper()
	for op := range dispatch {
		if cover.ops[op] == 0 {
			t.Errorf("no command of opcode %d was drawn: see random_test.go", op)
		}
	}
	if missing := cover.missingEvents(); len(missing) > 0 {
		t.Errorf("%d pairs of state and event were never drawn: %v", len(missing), missing)
	}
}

// missingEvents returns the pairs of shard state and event that have not been drawn. A short test requires none.
func (cover *coverage) missingEvents() (missing []string) {
	if testing.Short() || slow {
		return nil
	}
	for _, state := range []string{
		"pending", "pending_maybe", "pending_retry", "pending_manual",
		"armed", "armed_maybe",
		"retracting_pause", "retracting_version", "retracting_cancel",
		"running", "running_cancel", "succeeded", "failed", "cancelled",
	} {
		for _, event := range allEvents {
			if cover.events[state+"/"+event] == 0 {
				missing = append(missing, state+"/"+event)
			}
		}
	}
	for _, state := range []string{"armed_retry", "retracting_manual", "retracting_pause_maybe", "retracting_cancel_maybe", "retracting_cancel_retry", "retracting_replace", "running_drain"} {
		if !slices.ContainsFunc(allEvents, func(e string) bool { return cover.events[state+"/"+e] > 0 }) {
			missing = append(missing, state)
		}
	}
	return missing
}
