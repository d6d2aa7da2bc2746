package nodestate

import (
	"context"
	"iter"

	"github.com/rota-scheduler/rota/fsm/model"
)

// State gives consistent views of what concerns one node. Any goroutine may call its methods.
type State interface {
	// Read returns the current state.
	Read() View
	// Watch is like Read, but the view supports Wait.
	Watch() View
}

// View is one consistent state. What it returns is shared and must not be changed. A shard that has not changed is the
// same pointer in later views.
type View interface {
	// Index is the log index for which the view is complete.
	Index() uint64
	// Settings returns the cluster's settings. Only the log format and the correction of the clock are certain to be set.
	Settings() *model.Settings
	// Self returns the node's own row, or nil if it has not registered.
	Self() *model.Node
	// Held yields the shards whose current attempt is bound to the node, in the order of run, task and index.
	Held() iter.Seq[*model.Shard]
	// Shard returns a shard, or nil. It may return nil for any shard that the node neither holds nor owes a result for.
	Shard(run, task string, index int) *model.Shard
	// Run returns a run, or nil. It may return nil for any run of which Shard returns no shard.
	Run(id string) *model.Run
	// Definition returns the task of a shard in the version of its run, or nil if that version no longer exists.
	Definition(s *model.Shard) *Definition

	// HasInputs reports whether the following methods may be called for a shard and its run. That is always true for a
	// shard that the node holds.
	HasInputs(s *model.Shard) bool
	// Blockers yields the runs that must end before a run may start (rule 22).
	Blockers(run *model.Run) iter.Seq[*Blocker]
	// Share returns the part of its task's work that a shard does.
	Share(s *model.Shard) *Share
	// Output returns the output that a task of a run passes on to the tasks that refer to it. For a response that is read
	// as a whole, that has several lines; see [model.LastLine].
	Output(run, task string) *Value
	// Secret returns a secret that a task refers to.
	Secret(namespace, name string) *Value

	// WatchedJobs yields the jobs with boot or path triggers, in no particular order. It may omit those that the node
	// does not watch. The marks in the results must not be used.
	WatchedJobs() iter.Seq[*model.Watch]
	// WatchOn returns the triggers of a job that WatchedJobs yields, with the marks of the node, or nil.
	WatchOn(job model.JobKey) *model.Watch
	// TriggerUser returns the user as whom the paths of such a job are read. It is empty if the job names no user. ok is
	// false if there is no such job.
	TriggerUser(job model.JobKey) (user string, ok bool)

	// Workspaces yields the workspaces that the node must keep, each once and in no particular order.
	Workspaces() iter.Seq[Workspace]

	// WatchCondition makes the end of a run's blockers end Wait. The run may come from a later view.
	WatchCondition(run *model.Run)
	// Wait returns nil once something that was read through a view from Watch has changed, or one of the channels can
	// be read. It returns the error of ctx if that ends first. Channels may be nil. It may return early.
	Wait(ctx context.Context, others ...<-chan struct{}) error
}

// Definition is a task, and what the other tasks of its job read of its output.
type Definition struct {
	// Task omits the items and the names of all shards; see Share.
	Task *model.Task `codec:"t"`
	// NamesShards is true if the job file names the shards of the task.
	NamesShards bool `codec:"n,omitempty"`
	// PassesLine is true if another task reads the last line of the output.
	PassesLine bool `codec:"l,omitempty"`
	// PassesList is true if another task takes its items from the output, which has the format ItemsFormat.
	PassesList  bool   `codec:"i,omitempty"`
	ItemsFormat string `codec:"f,omitempty"`
	// PassesBody is true if another task reads the whole HTTP response. PassesLine is then true as well.
	PassesBody bool `codec:"b,omitempty"`
	// Zone is the time zone of run.time; empty means UTC.
	Zone string `codec:"z,omitempty"`
	// Params are the parameters of the job. They are set only if the task has expressions or sends a request.
	Params []model.Param `codec:"p,omitempty"`
	// Files are the files of the job and of the task that an attempt gets. Task omits them.
	Files []model.File `codec:"fi,omitempty"`
	// OutputKey encrypts the exact output on the node's disk. It is nil if no task reads that output, or if the cluster has no key.
	OutputKey []byte `codec:"ok,omitempty"`
}

// Blocker is a run that another run waits for. It has only the fields that rule 23 needs.
type Blocker struct {
	ID string `codec:"id"`
	// OnlyTask is the name of the run's task if it has exactly one.
	OnlyTask string `codec:"t,omitempty"`
	// Ended is true if the run has ended or no longer exists. Blockers yields no such run.
	Ended bool `codec:"e,omitempty"`
}

// Share is the part of a task's work that one shard does.
type Share struct {
	model.Slice
	// Secrets are the secret values that occur in the items.
	Secrets []string `codec:"s,omitempty"`
	// Relays describes the values of less trusted jobs that the items may repeat.
	Relays model.Relay `codec:"rl,omitempty"`
	// Error explains why the items are unavailable. It is empty if they are available.
	Error string `codec:"er,omitempty"`
}

// Value is the result of a reference in a task.
type Value struct {
	Text string `codec:"t,omitempty"`
	// Secrets are the secret values that occur in the text.
	Secrets []string `codec:"s,omitempty"`
	// Error explains why there is no value. It is empty if there is one.
	Error string `codec:"e,omitempty"`
	// LessTrusted is true for the output of a job whose author may have fewer rights than the author of this job.
	LessTrusted bool `codec:"l,omitempty"`
	// Relays describes the values of less trusted jobs that an output may repeat.
	Relays model.Relay `codec:"r,omitempty"`
}
