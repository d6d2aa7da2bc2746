package nodestate

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	worker = "worker"
	other  = "other"
	now    = model.Time(1e18)
)

func openSecret(_ *fsm.View, _, name string) (string, error) { return "value-of-" + name, nil }

var source = Source{OpenSecret: openSecret, Watches: func(_ *model.Node, w *model.Watch) bool { return w.Job == "watched" }}

func armPending(state *fsmtest.State, nodes ...string) {
	arm := fsm.ArmShards{At: now}
	for i, s := range slices.Collect(state.Store.Read().Pending()) {
		arm.Placements = append(arm.Placements, fsm.Placement{AttemptRef: s.Ref(), Node: nodes[i%len(nodes)], Incarnation: 1})
	}
	state.Do(model.OpArmShards, arm)
}

func report(state *fsmtest.State, node string, ref model.AttemptRef, kind fsm.ReportKind) {
	r := fsm.AttemptReport{AttemptRef: ref, Kind: kind, StartedAt: now, EndedAt: now, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}}
	state.Do(model.OpReportAttempts, fsm.ReportAttempts{At: now, Node: node, Incarnation: 1, Reports: []fsm.AttemptReport{r}})
}

// blockedRun returns a state in which the worker holds the run "second", which waits for the run "first" on another node.
func blockedRun(t *testing.T, shards *model.Shards) *fsmtest.State {
	state := fsmtest.New(t)
	state.Register(now, worker, 1, 100)
	state.Register(now, other, 1, 100)
	spec := fsmtest.Spec("job")
	spec.RunOverlap = model.OverlapQueue
	spec.Tasks = []model.Task{{Name: "main", Command: "x", Args: []string{"${secrets.token}"}, Shards: shards}}
	state.Put(now, spec)
	state.Do(model.OpStartRun, fsm.StartRun{At: now, ID: "first", Job: spec.Key()})
	armPending(state, other)
	state.Do(model.OpStartRun, fsm.StartRun{At: now, ID: "second", Job: spec.Key()})
	armPending(state, worker)
	return state
}

func install(t *testing.T, s *Slice, u Update) {
	t.Helper()
	if err := s.Install(&u); err != nil {
		t.Fatal(err)
	}
}

func TestAnUpdateWithoutAnyOneRowIsRefused(t *testing.T) {
	whole := NewFeed(worker, source).Next(blockedRun(t, nil).Store.Read(), new(Cache))
	if !slices.ContainsFunc(whole.Put, func(r Row) bool { return r.Key.Kind == kindBlocker }) {
		t.Fatalf("the update has no blocker: %+v", whole)
	}
	for i, row := range whole.Put {
		if row.Key.Kind == kindShard {
			continue // nothing refers to a shard
		}
		s, partial := NewSlice(worker), whole
		partial.Put = slices.Delete(slices.Clone(whole.Put), i, i+1)
		if err := s.Install(&partial); !errors.Is(err, ErrIncomplete) {
			t.Errorf("without row %s: error = %v, want ErrIncomplete", row.Key, err)
		}
		if v := s.Read(); v.Index() != 0 || len(slices.Collect(v.Held())) != 0 {
			t.Errorf("without row %s: a part of the update was installed", row.Key)
		}
	}
}

func TestAnOlderUpdateIsRefused(t *testing.T) {
	state, s := blockedRun(t, nil), NewSlice(worker)
	older := NewFeed(worker, source).Next(state.Store.Read(), new(Cache))
	state.Do(model.OpDisplaceShards, fsm.DisplaceShards{At: now, Kind: fsm.DisplaceMove, Items: []model.AttemptRef{{RunID: "second", Task: "main", Attempt: 1}}})
	install(t, s, NewFeed(worker, source).Next(state.Store.Read(), new(Cache)))
	if err := s.Install(&older); !errors.Is(err, ErrOlder) {
		t.Errorf("error = %v, want ErrOlder", err)
	}
	if held := slices.Collect(s.Read().Held()); len(held) != 0 {
		t.Errorf("the worker holds %+v, which was moved", held[0])
	}
}

func TestAReadOutsideTheSlicePanics(t *testing.T) {
	s := NewSlice(worker)
	install(t, s, NewFeed(worker, source).Next(blockedRun(t, nil).Store.Read(), new(Cache)))
	v := s.Read()
	for name, read := range map[string]func(){
		"blockers": func() { _ = slices.Collect(v.Blockers(&model.Run{ID: "first"})) },
		"share":    func() { v.Share(&model.Shard{RunID: "first", Task: "main"}) },
		"output":   func() { v.Output("second", "main") },
		"secret":   func() { v.Secret(model.DefaultNamespace, "another") },
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s: the read returned", name)
				}
			}()
			read()
		}()
	}
}

// TestALostAttemptKeepsItsRowsButNotItsSecret covers the shard that awaits results from two nodes.
func TestALostAttemptKeepsItsRowsButNotItsSecret(t *testing.T) {
	state := blockedRun(t, nil)
	report(state, other, model.AttemptRef{RunID: "first", Task: "main", Attempt: 1}, fsm.ReportEnded)
	for attempt, node := range []string{worker, other} {
		ref := model.AttemptRef{RunID: "second", Task: "main", Attempt: attempt + 1}
		report(state, node, ref, fsm.ReportStarted)
		state.Do(model.OpDisplaceShards, fsm.DisplaceShards{At: now, Kind: fsm.DisplaceLose, Items: []model.AttemptRef{ref}})
		armPending(state, other)
		update, s := NewFeed(worker, source).Next(state.Store.Read(), new(Cache)), NewSlice(worker)
		install(t, s, update)
		if shard := s.Read().Shard("second", "main", 0); !shard.AwaitsResult(1, worker) || s.Read().Definition(shard) == nil {
			t.Errorf("after %d losses the slice does not show that the result is awaited: %+v", attempt+1, shard)
		}
		if bytes.Contains(model.Marshal(update), []byte("value-of-token")) {
			t.Errorf("after %d losses the worker still receives the secret", attempt+1)
		}
	}
}

func TestTheProgressOfOtherShardsIsNotSent(t *testing.T) {
	state := blockedRun(t, &model.Shards{Count: 3})
	gate := model.AttemptRef{RunID: "first", Task: "main", Attempt: 1}
	report(state, other, gate, fsm.ReportStarted)
	armPending(state, worker, other)
	feed := NewFeed(worker, source)
	feed.Next(state.Store.Read(), new(Cache))
	report(state, other, gate, fsm.ReportEnded)
	if update := feed.Next(state.Store.Read(), new(Cache)); !update.Empty() {
		t.Errorf("the end of another node's shard has changed the slice: %+v", update)
	}
}

func FuzzInstall(f *testing.F) {
	f.Add(model.Marshal(Update{Index: 1, Put: []Row{{Key{Kind: kindDefinition}, model.Marshal(Definition{})}}}))
	f.Add(model.Marshal(Update{Index: 1, Put: []Row{{Key{Kind: kindShard}, model.Marshal(model.Shard{State: model.ShardArmed})}}}))
	f.Fuzz(func(_ *testing.T, data []byte) {
		var u Update
		if s := NewSlice(""); model.Unmarshal(data, &u) == nil && s.Install(&u) == nil {
			_, _ = s.Read().Settings().Format, s.Read().Self()
		}
	})
}
