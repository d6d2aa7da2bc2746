package nodestate

import (
	"cmp"
	"context"
	"iter"
	"reflect"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// sliceView is a slice at one log index. It never changes.
type sliceView struct {
	node  string
	index uint64
	rows  map[Key]storedRow
	held  []*model.Shard
	// changed is closed when a view with other rows replaces this one.
	changed chan struct{}
}

// lookup returns the value of a row, or nil if the slice has none.
func lookup[T any](v *sliceView, key Key) *T {
	value, _ := v.rows[key].value.(*T)
	return value
}

// require returns the value of a row whose absence the caller would misinterpret. Install has checked that the slice
// has every row that its shards refer to, so a missing row is a defect in the caller.
func require[T any](v *sliceView, key Key) *T {
	if _, sent := v.rows[key]; !sent {
		panic("nodestate: read of row " + key.String() + ", which is outside the slice of this worker")
	}
	return lookup[T](v, key)
}

func (v *sliceView) Index() uint64                { return v.index }
func (v *sliceView) Self() *model.Node            { return require[model.Node](v, Key{Kind: kindSelf}) }
func (v *sliceView) Held() iter.Seq[*model.Shard] { return slices.Values(v.held) }

func (v *sliceView) Settings() *model.Settings {
	return require[model.Settings](v, Key{Kind: kindSettings})
}

func (v *sliceView) Shard(run, task string, index int) *model.Shard {
	return lookup[model.Shard](v, shardKey(kindShard, run, task, index))
}

func (v *sliceView) Run(id string) *model.Run {
	return cmp.Or(lookup[model.Run](v, Key{Kind: kindRun, Owner: id}), lookup[model.Run](v, Key{Kind: kindPastRun, Owner: id}))
}

func (v *sliceView) Definition(s *model.Shard) *Definition {
	run := v.Run(s.RunID)
	if run == nil {
		return nil
	}
	return require[Definition](v, definitionKey(run, s.Task))
}

func (v *sliceView) HasInputs(s *model.Shard) bool { return holds(v.node, s) }

func (v *sliceView) Blockers(run *model.Run) iter.Seq[*Blocker] {
	return func(yield func(*Blocker) bool) {
		for _, id := range require[model.Run](v, Key{Kind: kindRun, Owner: run.ID}).Condition {
			if other := require[Blocker](v, Key{Kind: kindBlocker, Owner: id}); !other.Ended && !yield(other) {
				return
			}
		}
	}
}

func (v *sliceView) Share(s *model.Shard) *Share {
	return require[Share](v, shardKey(kindShare, s.RunID, s.Task, s.Index))
}

func (v *sliceView) Output(run, task string) *Value {
	return require[Value](v, Key{Kind: kindOutput, Owner: run, Name: task})
}

func (v *sliceView) Secret(namespace, name string) *Value {
	return require[Value](v, Key{Kind: kindSecret, Owner: namespace, Name: name})
}

// WatchCondition has nothing to do, because every change of a slice ends Wait.
func (*sliceView) WatchCondition(*model.Run) {}

func (v *sliceView) Wait(ctx context.Context, others ...<-chan struct{}) error {
	cases := make([]reflect.SelectCase, 0, 2+len(others))
	for _, ch := range append([]<-chan struct{}{ctx.Done(), v.changed}, others...) {
		cases = append(cases, reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(ch)})
	}
	reflect.Select(cases)
	return ctx.Err()
}
