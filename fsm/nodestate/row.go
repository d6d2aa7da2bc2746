package nodestate

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Kind is the type of a row. The numbers are part of the protocol between servers and workers.
type Kind uint8

// The kinds of rows, with the fields of their keys.
const (
	kindSettings   Kind = 1  // no fields
	kindSelf       Kind = 2  // no fields
	kindShard      Kind = 3  // run, task, index
	kindShare      Kind = 4  // run, task, index
	kindRun        Kind = 5  // run
	kindPastRun    Kind = 6  // run; it has no parameters, because the node only owes a result
	kindBlocker    Kind = 7  // run
	kindDefinition Kind = 8  // job, task, version
	kindOutput     Kind = 9  // run, task
	kindSecret     Kind = 10 // namespace, name
	kindTrigger    Kind = 11 // namespace, job
	kindWorkspace  Kind = 12 // workspace ID
)

// newValue makes an empty value for each kind of row.
var newValue = map[Kind]func() any{
	kindSettings:   func() any { return new(model.Settings) },
	kindSelf:       func() any { return new(model.Node) },
	kindShard:      func() any { return new(model.Shard) },
	kindShare:      func() any { return new(Share) },
	kindRun:        func() any { return new(model.Run) },
	kindPastRun:    func() any { return new(model.Run) },
	kindBlocker:    func() any { return new(Blocker) },
	kindDefinition: func() any { return new(Definition) },
	kindOutput:     func() any { return new(Value) },
	kindSecret:     func() any { return new(Value) },
	kindTrigger:    func() any { return new(triggerRow) },
	kindWorkspace:  func() any { return new(Workspace) },
}

// Key identifies a row of a slice.
type Key struct {
	Kind   Kind   `codec:"k"`
	Owner  string `codec:"o,omitempty"`
	Name   string `codec:"n,omitempty"`
	Number uint64 `codec:"i,omitempty"`
}

func (k Key) String() string { return fmt.Sprintf("%d/%q/%q/%d", k.Kind, k.Owner, k.Name, k.Number) }

func shardKey(kind Kind, run, task string, index int) Key {
	return Key{kind, run, task, uint64(index)} //nolint:gosec // an index is never negative
}

func definitionKey(run *model.Run, task string) Key {
	return Key{kindDefinition, run.Namespace + "/" + run.Job, task, run.Version}
}

// Row is an encoded row of a slice.
type Row struct {
	Key Key `codec:"k"`
	// Data is empty if the state has no such row.
	Data []byte `codec:"d,omitempty"`
}

// Update changes a slice, so that it is complete for one log index (rule W1). An update without rows means that the
// slice is unchanged through that index (rule W3).
type Update struct {
	Index uint64 `codec:"i"`
	// Whole is true if Put replaces all rows.
	Whole  bool  `codec:"w,omitempty"`
	Put    []Row `codec:"p,omitempty"`
	Delete []Key `codec:"d,omitempty"`
}

// Empty reports whether the update changes only the index.
func (u *Update) Empty() bool { return !u.Whole && len(u.Put)+len(u.Delete) == 0 }

// holds reports whether the current attempt of a shard is bound to a node.
func holds(node string, s *model.Shard) bool { return s.State.Held() && s.Current.Node == node }

// references are the names of the outputs and secrets that a task refers to.
type references struct{ outputs, secrets []string }

// referencesOf returns the references of a task. d may be nil.
func referencesOf(d *Definition) (refs references) {
	if d == nil || d.Task == nil {
		return refs
	}
	for _, name := range d.Task.References() {
		if task, ok := model.TaskReference(name); ok {
			refs.outputs = append(refs.outputs, task)
		} else if secret, ok := model.SecretReference(name); ok {
			refs.secrets = append(refs.secrets, secret)
		}
	}
	return refs
}
