package runs

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// attempt is one attempt that has output.
type attempt struct {
	ref          model.AttemptRef
	node, nodeID string // the state names the node of an earlier attempt by its ID alone
	label        string // the name of its shard
	// unstarted says why it could not be started, and so wrote nothing.
	unstarted string
	ended     bool
	whyEnded  string // empty for a poll, which is expected to be repeated
	// truncated: its node has kept the end of its output alone.
	truncated bool
	// prefix precedes the name of the task in a title.
	prefix string
	// calledRun is the ID of the run whose output is printed in place of the attempt's.
	calledRun string
	// host is the name of the node, if the task has one shard for each node.
	host string
	// output is the whole output if hasAll is true.
	output []byte
	hasAll bool
	// final is true if the output cannot grow any more. size is the number of its bytes, or 0 if that is unknown.
	final bool
	size  int64
	// fetched is set if the output was read before its turn.
	fetched *fetchedOutput
}

// newAttempt returns the attempt of that number of a shard.
func newAttempt(task *api.Task, shard *api.Shard, node string, a *model.Attempt) attempt {
	ref := shard.Ref()
	ref.Attempt = a.Number
	one := attempt{ref: ref, label: shard.Label, node: node, nodeID: a.Node, ended: a.EndedAt != 0, truncated: a.Truncated && a.OutputError == ""}
	one.host = hostOf(task, shard)
	one.final, one.size = a.EndedAt != 0 && a.Outcome != model.AttemptLost && a.Call == nil, a.OutputBytes
	one.output, one.hasAll = a.Tail, one.final && a.OutputError == "" && a.OutputBytes == int64(len(a.Tail))
	if a.Outcome != model.AttemptNotYet {
		one.whyEnded = cmp.Or(a.WhyEnded(), a.Outcome)
	}
	if a.Outcome == model.AttemptStartFailed {
		one.unstarted = a.Failure()
	}
	return one
}

// hostOf returns the name of the node that a shard of a per_node task is for, or "" for other tasks.
func hostOf(task *api.Task, shard *api.Shard) string {
	if !task.PerNode {
		return ""
	}
	return cmp.Or(shard.Label, shard.NodeName)
}

// answers reports whether the output that has arrived with the run is all that a query asks for.
func (a attempt) answers(q api.LogQuery) bool {
	return a.hasAll && !isOneStream(q.Stream) && !selectsPart(q)
}

func (a attempt) title() string {
	text := fmt.Sprintf("%s, shard %s, attempt %d", a.prefix+a.ref.Task, shardTitle(a.ref.Shard, a.label), a.ref.Attempt)
	if a.node != "" {
		text += ", on " + a.node
	}
	return text
}

// startedAttempts returns every attempt of the run that has begun, in the order
// of the tasks, shards and numbers.
func startedAttempts(run *api.Run) []attempt {
	var all []attempt
	for task, shard := range shardsOf(run) {
		for k := range shard.Past {
			if past := &shard.Past[k]; hasOutput(task, past) {
				all = append(all, newAttempt(task, shard, "", past))
			}
		}
		if hasOutput(task, &shard.Current) && !shard.Opener {
			all = append(all, newAttempt(task, shard, shard.NodeName, &shard.Current))
		}
	}
	return all
}

// hasOutput reports whether an attempt has started on a node, or has an error that stands in for its output.
func hasOutput(task *api.Task, a *model.Attempt) bool {
	return a.StartedAt != 0 && (task.WaitDriver == "" || a.Node != "" || a.Outcome == model.AttemptStartFailed)
}

// hasSeveralParts reports whether the output of a run has more than one part.
func hasSeveralParts(run *api.Run) bool {
	return hasSeveralTasks(run) || (len(run.Tasks) == 1 && max(len(run.Tasks[0].Items), run.Tasks[0].Shards) > 1)
}

// hasSeveralTasks reports whether a run has more than one task, including those that a partial response omits.
func hasSeveralTasks(run *api.Run) bool {
	return len(run.Tasks) > 1 || run.Partial && run.TasksTotal > 1
}
