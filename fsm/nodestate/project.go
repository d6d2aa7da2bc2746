package nodestate

import "github.com/rota-scheduler/rota/fsm/model"

// The functions in this file copy only the fields that a worker needs. The other fields describe the work of other
// nodes. They also change often: without these copies, each report on a task would be sent to every worker that has a
// shard of it.

func settingsForWorker(s *model.Settings) *model.Settings {
	out := &model.Settings{Format: s.Format, ClockRestarts: s.ClockRestarts}
	if s.Clock != nil {
		out.Clock = &model.Clock{Correction: s.Clock.Correction, Changes: s.Clock.Changes}
	}
	return out
}

// nodeForWorker returns nil for nil. The evidence of a fault names the work of other nodes and namespaces.
func nodeForWorker(n *model.Node) *model.Node {
	if n == nil || n.Fault == nil {
		return n
	}
	out := *n
	out.Fault = &model.NodeFault{Index: n.Fault.Index, Kind: n.Fault.Kind}
	return &out
}

// runForWorker returns nil for nil. Without withInputs, the result only identifies the run.
func runForWorker(r *model.Run, withInputs bool) *model.Run {
	if r == nil {
		return nil
	}
	out := &model.Run{ID: r.ID, Namespace: r.Namespace, Job: r.Job, Version: r.Version, CreatedAt: r.CreatedAt, CreateIndex: r.CreateIndex}
	if !withInputs {
		return out
	}
	out.Trigger, out.ScheduledAt, out.For = r.Trigger, r.ScheduledAt, r.For
	out.NotBefore, out.StartDeadline, out.Opened = r.NotBefore, r.StartDeadline, r.Opened
	out.Overlap, out.Condition, out.TasksTotal = r.Overlap, r.Condition, r.TasksTotal
	out.Params, out.Masked, out.ParamsTrusted, out.HasSensitive = r.Params, r.Masked, r.ParamsTrusted, r.HasSensitive
	out.Jitter, out.UpstreamAt, out.TimeOffset, out.Workspace = r.Jitter, r.UpstreamAt, r.TimeOffset, r.Workspace
	out.UpstreamRunID, out.UpstreamDay, out.Moved, out.LastSuccess = r.UpstreamRunID, r.UpstreamDay, r.Moved, r.LastSuccess
	out.TaskLastSuccess, out.FollowedAt, out.InheritedZone = r.TaskLastSuccess, r.FollowedAt, r.InheritedZone
	out.SuccessUnknown = r.SuccessUnknown
	return out
}

// shardForWorker omits the attempts of other nodes, and the results of all attempts.
func shardForWorker(s *model.Shard, node string) *model.Shard {
	out := &model.Shard{RunID: s.RunID, Task: s.Task, Index: s.Index, State: s.State, Current: model.Attempt{Number: s.Current.Number}}
	if s.Current.Node == node {
		out.Current = attemptForWorker(&s.Current)
	}
	for i := range s.Past {
		if past := &s.Past[i]; past.Awaited && past.Node == node {
			out.Past = append(out.Past, attemptForWorker(past))
		}
	}
	if !holds(node, s) {
		return out
	}
	out.Weight, out.Count, out.Label = s.Weight, s.Count, s.Label
	out.Why, out.Maybe, out.NotBefore = s.Why, s.Maybe, s.NotBefore
	out.Opener, out.InWorkspace, out.PollUntil = s.Opener, s.InWorkspace, s.PollUntil
	if len(s.Among) > 0 {
		out.Among = []string{node}
	}
	return out
}

func attemptForWorker(a *model.Attempt) model.Attempt {
	return model.Attempt{
		Number: a.Number, Node: a.Node, Incarnation: a.Incarnation, Fence: a.Fence, ArmedAt: a.ArmedAt, Awaited: a.Awaited,
		StopAfterLower: a.StopAfterLower, StopAfterUpper: a.StopAfterUpper, Unclaimed: a.Unclaimed, ClockRestarts: a.ClockRestarts,
	}
}
