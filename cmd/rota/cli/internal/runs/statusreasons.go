package runs

import (
	"cmp"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// waitingForTask begins the reason of a task whose dependencies have not ended.
const waitingForTask = "waiting for task"

// taskReason says why a task has no shards.
func (s *runStatus) taskReason(t *api.Task) string {
	if t.Reason != "" || t.State.Ended() {
		return t.Reason
	}
	return cmp.Or(t.Waiting, "waiting for the run to start")
}

// shardReason says why a shard stands where it stands, or why it waits.
func (s *runStatus) shardReason(shard *api.Shard) string {
	switch {
	case shard.Waiting != "":
		return shard.Waiting
	case shard.Progress != nil:
		return shard.Progress.String()
	case shard.Opener && shard.State.Held() && s.run.State == model.RunPending:
		return "waiting for the run to start"
	case shard.Wait != nil || shard.Opener && shard.State.Held():
		return waitText(shard, s.now.Location())
	case shard.Current.Error != "" && shard.Reason != "" && !strings.Contains(shard.Reason, shard.Current.Error):
		return describe.WithErrorLine(shard.Reason+": "+shard.Current.Error, &shard.Current)
	case shard.Reason != "":
		return describe.WithErrorLine(shard.Reason, &shard.Current)
	case shard.Current.Error != "":
		return shard.Current.Error
	case shard.Child != "":
		return "called run " + shard.Child
	case shard.Current.Node == "" && s.childOf(shard.Task) != "":
		return "called run " + s.childOf(shard.Task)
	}
	return s.reasonOfState(shard)
}

// reasonOfState explains a shard that has no reason of its own.
func (s *runStatus) reasonOfState(shard *api.Shard) string {
	switch {
	case shard.State == model.ShardRetracting:
		return "being withdrawn from its node (" + shard.Why + ")"
	case shard.Deferred:
		return "waiting because max_parallel is reached"
	case shard.State == model.ShardPending && shard.Maybe:
		return "waiting until the lost attempt is certain to have stopped"
	case shard.State == model.ShardPending:
		return "waiting for a node"
	case shard.State == model.ShardArmed && s.run.StartFrom(&shard.Shard).Time().After(s.now):
		return "starts " + render.When(s.run.StartFrom(&shard.Shard), s.now)
	case withRemarks("", &shard.Current) != "":
		return ""
	case shard.State == model.ShardCancelled && s.run.Reason != "":
		return "the run was stopped: " + s.run.Reason
	case s.screen.Wide:
		return shard.Current.Placed // why it is, or was, where it is
	}
	return ""
}
