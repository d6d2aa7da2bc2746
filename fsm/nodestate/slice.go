package nodestate

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Errors of Install.
var (
	// ErrOlder means that an update is for an earlier log index than the slice (rule W2).
	ErrOlder = errors.New("the update is older than the installed state")
	// ErrIncomplete means that an update lacks a row that another row refers to (rule W1).
	ErrIncomplete = errors.New("the update is incomplete")
)

// Slice is the State of a worker. It is empty, at index 0, until the first update.
type Slice struct {
	node string
	// install serializes Install. Readers need no lock.
	install sync.Mutex
	current atomic.Pointer[sliceView]
}

// NewSlice returns the empty slice of a node.
func NewSlice(node string) *Slice {
	s := &Slice{node: node}
	settings := storedRow{value: &model.Settings{Format: model.BaseFormat}}
	rows := map[Key]storedRow{{Kind: kindSettings}: settings, {Kind: kindSelf}: {}}
	s.current.Store(&sliceView{node: node, rows: rows, changed: make(chan struct{})})
	return s
}

// Read implements State.
func (s *Slice) Read() View { return s.current.Load() }

// Watch implements State. Any change of a row ends the wait of its views.
func (s *Slice) Watch() View { return s.current.Load() }

// storedRow is a row of a slice on the worker.
type storedRow struct {
	// value is nil if the state has no such row.
	value any
	// data is the encoding of a shard. It lets a whole update keep the pointers of the shards that have not changed.
	data []byte
}

// Install applies an update atomically. After an error the slice is unchanged, and the next update must be a whole one.
func (s *Slice) Install(u *Update) error {
	s.install.Lock()
	defer s.install.Unlock()
	old := s.current.Load()
	if u.Index < old.index {
		return fmt.Errorf("%w: it is for log index %d, and %d is installed", ErrOlder, u.Index, old.index)
	}
	next := *old
	next.index = u.Index
	if u.Empty() {
		s.current.Store(&next)
		return nil
	}
	var err error
	if next.rows, err = updatedRows(old.rows, u); err != nil {
		return err
	}
	if next.held, err = next.checkComplete(); err != nil {
		return err
	}
	next.changed = make(chan struct{})
	s.current.Store(&next)
	close(old.changed)
	return nil
}

func updatedRows(old map[Key]storedRow, u *Update) (map[Key]storedRow, error) {
	rows := make(map[Key]storedRow, len(u.Put))
	if !u.Whole {
		rows = maps.Clone(old)
	}
	for _, key := range u.Delete {
		delete(rows, key)
	}
	for _, put := range u.Put {
		var row storedRow
		switch empty := newValue[put.Key.Kind]; {
		case empty == nil:
			continue // a newer server has sent it, for a feature that this worker is not given
		case len(put.Data) == 0:
		case bytes.Equal(old[put.Key].data, put.Data):
			row = old[put.Key]
		default:
			row.value = empty()
			if err := model.Unmarshal(put.Data, row.value); err != nil {
				return nil, fmt.Errorf("decoding row %s: %w", put.Key, err)
			}
			if put.Key.Kind == kindShard {
				row.data = put.Data
			}
		}
		rows[put.Key] = row
	}
	return rows, nil
}

// checkComplete returns an error unless every row that the executor may read exists. It returns the held shards in order.
func (v *sliceView) checkComplete() (held []*model.Shard, err error) {
	if lookup[model.Settings](v, Key{Kind: kindSettings}) == nil {
		return nil, fmt.Errorf("%w: it has no settings", ErrIncomplete)
	}
	if err := v.checkRows(Key{Kind: kindSelf}); err != nil {
		return nil, err
	}
	for _, row := range v.rows {
		switch value := row.value.(type) {
		case *model.Shard:
			err = v.checkShard(value)
			if holds(v.node, value) {
				held = append(held, value)
			}
		case *model.Run:
			for _, id := range value.Condition {
				err = cmp.Or(err, v.checkValues(Key{Kind: kindBlocker, Owner: id}))
			}
		case *Definition:
			if value.Task == nil {
				err = fmt.Errorf("%w: a definition has no task", ErrIncomplete)
			}
		}
		if err != nil {
			return nil, err
		}
	}
	slices.SortFunc(held, func(a, b *model.Shard) int {
		return cmp.Or(cmp.Compare(a.RunID, b.RunID), cmp.Compare(a.Task, b.Task), cmp.Compare(a.Index, b.Index))
	})
	return held, nil
}

func (v *sliceView) checkShard(s *model.Shard) error {
	runKey := Key{Kind: kindPastRun, Owner: s.RunID}
	if holds(v.node, s) {
		runKey.Kind = kindRun
	}
	run := v.Run(s.RunID)
	if err := v.checkRows(runKey); err != nil || run == nil {
		return err
	}
	if err := v.checkRows(definitionKey(run, s.Task)); err != nil || !holds(v.node, s) {
		return err
	}
	inputs := []Key{shardKey(kindShare, s.RunID, s.Task, s.Index)}
	refs := referencesOf(v.Definition(s))
	for _, task := range refs.outputs {
		inputs = append(inputs, Key{Kind: kindOutput, Owner: run.ID, Name: task})
	}
	for _, name := range refs.secrets {
		inputs = append(inputs, Key{Kind: kindSecret, Owner: run.Namespace, Name: name})
	}
	return v.checkValues(inputs...)
}

// checkRows returns an error if a row was not sent.
func (v *sliceView) checkRows(key Key) error {
	if _, sent := v.rows[key]; !sent {
		return fmt.Errorf("%w: it has no row %s", ErrIncomplete, key)
	}
	return nil
}

// checkValues is checkRows for the kinds of rows that always have a value.
func (v *sliceView) checkValues(keys ...Key) error {
	for _, key := range keys {
		if v.rows[key].value == nil {
			return fmt.Errorf("%w: it has no row %s", ErrIncomplete, key)
		}
	}
	return nil
}
