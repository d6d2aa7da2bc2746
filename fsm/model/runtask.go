package model

// TaskState is the state of a task in a run.
type TaskState string

// States of a task. The last five are final.
const (
	TaskWaiting        TaskState = "waiting"
	TaskPending        TaskState = "pending"
	TaskRunning        TaskState = "running"
	TaskSucceeded      TaskState = "succeeded"
	TaskFailed         TaskState = "failed"
	TaskCancelled      TaskState = "cancelled"
	TaskUpstreamFailed TaskState = "upstream_failed"
	// TaskSkipped means that the task's run_if or when was not met, or that it ended with an exit code that skips it.
	TaskSkipped TaskState = "skipped"
)

// Ended reports whether the state is final.
func (s TaskState) Ended() bool { return s == TaskSucceeded || s == TaskSkipped || s.Failed() }

// Failed reports whether the state is final and prevents the run from succeeding.
func (s TaskState) Failed() bool {
	return s == TaskFailed || s == TaskCancelled || s == TaskUpstreamFailed
}

// RunTask is one task of a run. It summarizes the states of the task's shards.
type RunTask struct {
	// RunID is the ID of the run.
	RunID string `codec:"id" json:"run_id"`
	// Name is the name of the task.
	Name string `codec:"n" json:"name"`
	// State is the state of the task.
	State TaskState `codec:"s" json:"state"`
	// Unmet is the number of dependencies that the task is still waiting for.
	Unmet int `codec:"u,omitempty" json:"unmet,omitempty"`
	// Shards is the number of shards of the task. It is 1 until the task is ready to run.
	Shards int `codec:"sh" json:"shards"`
	// Done is the number of shards that have succeeded.
	Done int `codec:"d,omitempty" json:"done"`
	// Failed is the number of shards that have failed.
	Failed int `codec:"f,omitempty" json:"failed"`
	// Cancelled is the number of shards that were cancelled.
	Cancelled int `codec:"c,omitempty" json:"cancelled,omitempty"`
	// Reason explains the state, such as why the task failed or was skipped.
	Reason string `codec:"r,omitempty" json:"reason,omitempty"`
	// StartedAt is the time at which the task started, or null if it has not started.
	StartedAt Time `codec:"sa,omitempty" json:"started_at"`
	// EndedAt is the time at which the task ended, or null if it has not ended.
	EndedAt Time `codec:"ea,omitempty" json:"ended_at"`
	// Upstream is the name of the task whose failure caused this task to fail, or to run.
	Upstream string `codec:"up,omitempty" json:"upstream,omitempty"`
	// Made is the number of shards that have been created so far, in the order of their indexes. Live is the number of
	// those that have not ended.
	Made int `codec:"m,omitempty" json:"-"`
	Live int `codec:"l,omitempty" json:"-"`
	// Nodes lists the node of each shard of a per_node task.
	Nodes []string `codec:"no,omitempty" json:"-"`
	// Executors are the addresses of the executors of a broadcast, one for each shard.
	Executors []string `codec:"ex,omitempty" json:"-"`
	// Output is the last line of the standard output of the task's last attempt. It is kept only if another task reads
	// it.
	Output string `codec:"o,omitempty" json:"output,omitempty"`
	// Unread explains why the output is unavailable. A task that reads the output then cannot start.
	Unread string `codec:"ur,omitempty" json:"unread,omitempty"`
	// Items is the list that the task wrote, if another task is sharded by it. It is kept until the run has succeeded.
	// Listed distinguishes an empty list from no list.
	Items  []string `codec:"it,omitempty" json:"-"`
	Listed bool     `codec:"li,omitempty" json:"-"`
	// Again specifies which part of the task a retried run repeats. Base is the highest attempt number that any of its
	// shards has had.
	Again string `codec:"ag,omitempty" json:"-"`
	Base  int    `codec:"b,omitempty" json:"-"`
	// Bytes is the approximate memory that the ended shards take.
	Bytes int `codec:"by,omitempty" json:"-"`
	// Skipped is the number of shards that were skipped.
	Skipped int `codec:"sk,omitempty" json:"skipped,omitempty"`
	// LeftOut lists the nodes that a per_node task has skipped because they were unavailable. A node that became
	// unavailable after the task had begun also has a shard, which was skipped or moved to another node.
	LeftOut []string `codec:"lo,omitempty" json:"left_out,omitempty"`
	// OmitsDrained is set if a node has no shard of a per_node task because it was draining or in maintenance.
	OmitsDrained bool `codec:"od,omitempty" json:"-"`
	// MaxParallel overrides the task's max_parallel for this run, if it is set.
	MaxParallel int `codec:"mp,omitempty" json:"max_parallel,omitempty"`
	// Deferred lists the indexes of the live shards that are deferred, in order.
	Deferred []int `codec:"df,omitempty" json:"-"`
	// Masked is set if Output or Items contain secrets.
	Masked *MaskedOutput `codec:"ms,omitempty" json:"-"`
	// Decided is set once the task's when has been found to be true.
	Decided bool `codec:"de,omitempty" json:"-"`
	// Placeholder is set if the task has one shard that only waits, in place of the shards that its definition asks for.
	Placeholder bool `codec:"ph,omitempty" json:"-"`
	// UpdateChild is set if a retry has asked for the run Child to be resumed with the current version of its job.
	UpdateChild bool `codec:"uc,omitempty" json:"-"`
	// LessTrusted is set if Output comes from a job whose author may have fewer rights than the author of this job.
	LessTrusted bool `codec:"lt,omitempty" json:"-"`
	// Child is the ID of the run that a task with the job driver has started. If the task has shards, each has its own.
	Child string `codec:"ch,omitempty" json:"child_run_id,omitempty"`
	// Approval is the decision on a task with the approval driver.
	Approval *Approval `codec:"ap,omitempty" json:"approval,omitempty"`
	// MarkedDone is set if a retry has marked the task as done. The task has then succeeded, although its shards and
	// their counts keep their earlier results.
	MarkedDone *DoneMark `codec:"md,omitempty" json:"marked_done,omitempty"`
	// IdleAlerted is set once an attempt has caused the task's only alert for its idle_timeout.
	IdleAlerted bool `codec:"ia,omitempty" json:"-"`
	// Relays describes the values of less trusted jobs that the task or its ancestors have received.
	Relays Relay `codec:"rl,omitempty" json:"-"`
	// ResultRelays describes those values in the result of a call. It is a part of Relays only if the job reads the result.
	ResultRelays Relay `codec:"rr,omitempty" json:"-"`
	// ThrottledIn is the namespace of the run if the shard budget has kept the task from creating its next shard.
	ThrottledIn string `codec:"th,omitempty" json:"-"`
	// TookOffset corrects the time from StartedAt to EndedAt after a retry that has kept some shards. It subtracts the time
	// for which the task stood failed, and adds the time by which StartedAt has moved.
	TookOffset Duration `codec:"tk,omitempty" json:"-"`
	// IdleCalls is the number of the task's calls whose run was idle.
	IdleCalls int `codec:"ic,omitempty" json:"-"`
	// Omitted is set if the task is not part of its run, and is therefore skipped. It is the result that stands in for the
	// task's own: succeeded or skipped.
	Omitted TaskState `codec:"om,omitempty" json:"omitted_as,omitempty"`
	// Passed is set once an omitted task has let its dependents run.
	Passed bool `codec:"ps,omitempty" json:"-"`
}

// ForDependents returns the state of the task as the tasks that depend on it, or wait for it, see it.
func (t *RunTask) ForDependents() TaskState {
	if t.Passed {
		return TaskSucceeded
	}
	return t.State
}

// DidWork reports whether the task has succeeded, other than by calls whose runs were all idle.
func (t *RunTask) DidWork() bool {
	return t.State == TaskSucceeded && (t.IdleCalls == 0 || t.IdleCalls < t.Done || t.MarkedDone != nil)
}

// Took returns the duration of an ended task without the time for which it stood failed. ok is false if it never started.
func (t *RunTask) Took() (took Duration, ok bool) {
	return activeTime(t.StartedAt, t.EndedAt, -t.TookOffset)
}

// ActiveFrom is like [Run.ActiveFrom] for a task.
func (t *RunTask) ActiveFrom() Time { return activeFrom(t.StartedAt, t.EndedAt, -t.TookOffset) }

// Throttled reports whether the task waits for the shard budget of its namespace before it creates further shards.
func (t *RunTask) Throttled() bool { return t.ThrottledIn != "" && t.Live > 0 && t.Made < t.Shards }

// DoneMark records that a person has marked a task as done.
type DoneMark struct {
	// By identifies who marked the task.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// At is the time at which the task was marked.
	At Time `codec:"a" json:"at"`
}
