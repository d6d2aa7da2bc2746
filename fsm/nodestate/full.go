package nodestate

import (
	"context"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// OpenSecret returns the value of a secret. Its error explains what to do.
type OpenSecret func(v *fsm.View, namespace, name string) (string, error)

// Full is the State of a node that has a replica.
type Full struct {
	Store      *fsm.Store
	NodeID     string
	OpenSecret OpenSecret
}

// Read implements State.
func (f Full) Read() View { return &fullView{f.Store.Read(), f.NodeID, f.OpenSecret} }

// Watch implements State.
func (f Full) Watch() View { return &fullView{f.Store.Watch(), f.NodeID, f.OpenSecret} }

type fullView struct {
	replica    *fsm.View
	node       string
	openSecret OpenSecret
}

func (v *fullView) Index() uint64                { return v.replica.Index() }
func (v *fullView) Settings() *model.Settings    { return v.replica.Settings() }
func (v *fullView) Self() *model.Node            { return v.replica.Node(v.node) }
func (v *fullView) Held() iter.Seq[*model.Shard] { return v.replica.HeldBy(v.node) }
func (v *fullView) HasInputs(*model.Shard) bool  { return true }

func (v *fullView) Run(id string) *model.Run { return v.openRun(v.replica.Run(id)) }

// openRun returns a run with its exact parameters, or with the reason why they are unavailable. It returns nil for nil.
func (v *fullView) openRun(run *model.Run) *model.Run {
	if run == nil {
		return nil
	}
	opened, err := v.replica.OpenRun(run)
	if err != nil {
		opened = new(*run)
		opened.Masked = &model.MaskedParams{Shown: run.Masked.Shown, Error: err.Error()}
	}
	return opened
}

func (v *fullView) Shard(run, task string, index int) *model.Shard {
	return v.replica.Shard(run, task, index)
}

func (v *fullView) Wait(ctx context.Context, others ...<-chan struct{}) error {
	return v.replica.Wait(ctx, others...)
}

func (v *fullView) Definition(s *model.Shard) *Definition {
	return v.definitionOf(v.versionOf(s.RunID), s.Task)
}

// versionOf returns the version of a run's job, or nil if the run or the version no longer exists.
func (v *fullView) versionOf(runID string) *model.JobVersion {
	run := v.replica.Run(runID)
	if run == nil {
		return nil
	}
	return v.replica.Version(run.JobKey(), run.Version)
}

// definitionOf returns nil if the version is nil or has no such task.
func (v *fullView) definitionOf(version *model.JobVersion, name string) *Definition {
	if version == nil {
		return nil
	}
	spec := version.Spec()
	d := &Definition{Task: version.Task(name)}
	if d.Task == nil {
		return nil
	}
	_, d.PassesLine = slices.BinarySearch(version.Reads.Lines, name)
	_, d.PassesBody = slices.BinarySearch(version.Reads.Bodies, name)
	d.Zone, _ = spec.Zone()
	if len(d.Task.Exprs) > 0 || d.Task.HTTP != nil {
		d.Params = spec.Params
	}
	if _, d.PassesList = slices.BinarySearch(version.Reads.Lists, name); d.PassesList {
		d.ItemsFormat = spec.ItemsFormatOf(name)
	}
	if d.PassesLine || d.PassesList {
		d.OutputKey = v.replica.OutputKey(spec.Key(), name)
	}
	if d.Files = spec.FilesOf(d.Task); len(d.Task.Files) > 0 {
		d.Task = new(*d.Task)
		d.Task.Files = nil
	}
	if d.Task.Shards != nil {
		task, shards := *d.Task, *d.Task.Shards
		d.NamesShards = len(shards.Names) > 0
		shards.Items, shards.Names = nil, nil
		task.Shards, d.Task = &shards, &task
	}
	return d
}

func (v *fullView) Blockers(run *model.Run) iter.Seq[*Blocker] {
	return func(yield func(*Blocker) bool) {
		for other := range v.replica.Blockers(run) {
			if !yield(blockerOf(other.ID, other)) {
				return
			}
		}
	}
}

func (v *fullView) WatchCondition(run *model.Run) {
	for _, id := range run.Condition {
		v.replica.Run(id)
	}
}

// blockerOf describes the run with the given ID. run is nil if it no longer exists.
func blockerOf(id string, run *model.Run) *Blocker {
	switch {
	case run == nil || run.State.Ended():
		return &Blocker{ID: id, Ended: true}
	case run.TasksTotal == 1:
		return &Blocker{ID: id, OnlyTask: run.Gate}
	}
	return &Blocker{ID: id}
}

func (v *fullView) Share(s *model.Shard) *Share {
	slice, secrets, err := v.replica.OpenSlice(s)
	if err != nil {
		return &Share{Error: err.Error()}
	}
	share := &Share{Slice: slice, Secrets: secrets}
	if len(share.Items) == 0 {
		return share
	}
	if source := v.itemsSource(s, v.Definition(s)); source != nil {
		share.Relays = source.Relays
	}
	return share
}

// itemsSource returns the task whose output lists the items of a shard, or nil. d may be nil.
func (v *fullView) itemsSource(s *model.Shard, d *Definition) *model.RunTask {
	if d == nil || d.Task.Shards == nil || d.Task.Shards.ItemsFrom == "" {
		return nil
	}
	return v.replica.Task(s.RunID, d.Task.Shards.ItemsFrom)
}

func (v *fullView) Output(run, task string) *Value {
	output, secrets, err := v.replica.OpenOutput(run, task)
	value := valueOf(output, err)
	value.Secrets = secrets
	if source := v.replica.Task(run, task); source != nil {
		value.LessTrusted, value.Relays = source.LessTrusted, source.Relays
	}
	return value
}

func (v *fullView) Secret(namespace, name string) *Value {
	value := valueOf(v.openSecret(v.replica, namespace, name))
	if value.Error == "" {
		value.Secrets = []string{value.Text}
	}
	return value
}

func valueOf(text string, err error) *Value {
	if err != nil {
		return &Value{Error: err.Error()}
	}
	return &Value{Text: text}
}
