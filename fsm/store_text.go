package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// storedText is the format of a sentence that Apply stores in the state. Every node must store the same bytes for an
// entry, so a sentence keeps its old wording until the cluster supports [model.FeaturePlainCauses].
//
// Both formats take the same arguments. Once the feature is released, neither format may change.
type storedText struct{ current, old string }

// The sentences whose wording depends on the log format.
var (
	textBlockedByRunning = storedText{
		"blocked by run %s, running since %s",
		"run %s was in the way, running since %s",
	}
	textBlockedByWaiting = storedText{
		"blocked by run %s, waiting since %s",
		"run %s was in the way, waiting since %s",
	}
	textBlockedByBlocked = storedText{
		"blocked by run %s, which could not start either: %s",
		"run %s was in the way, and could not start itself: %s",
	}
	textEndNotLearned = storedText{
		"the run's node had not yet learned that the previous run had ended",
		"its node had not heard yet that the run before had ended",
	}
	textQueueFull = storedText{
		"%d runs of the job were already queued; %s",
		"%d runs of the job waited already; %s",
	}
	textReplaced = storedText{
		"replaced by run %s before it started",
		"run %s took its place before it had started",
	}
	textWaitedBeforePause = storedText{
		"%s; before the pause, the run was waiting: %s",
		"%s; until then it had waited: %s",
	}
	textSuperseded = storedText{
		"version %d was applied%s at %s, before the run started",
		"version %d was applied%s at %s, before it had started",
	}
	textRepeatedTime = storedText{
		"cluster time was set back%s, and this scheduled time had already been processed",
		"cluster time was set back%s, and this time was decided before",
	}
	textDecidedLate = storedText{
		"the leader processed this scheduled time %s late",
		"the leader decided it %s after its time",
	}
	textNodeLate = storedText{
		"the run was assigned to node %s on time, but the node did not start it before its deadline",
		"node %s had it in time, and did not start it before its deadline",
	}
	textAssignedLate = storedText{
		"the run was not assigned to a node in time to meet its start deadline",
		"it was not given to a node in time for its deadline",
	}
	textNodeFull = storedText{
		"node %s did not have enough free capacity for weight %d",
		"node %s had no room for weight %d",
	}
	textUnassigned = storedText{
		"the run was unassigned from its node: %s",
		"it was taken from its node: %s",
	}
	textShardMoves = storedText{
		"%s, so the shard moves to another node",
		"%s: another node takes its part",
	}
	textLostInRecovery = storedText{
		"node %s was lost with the previous cluster",
		"node %s was lost with the cluster of before",
	}
	textActiveInBackup = storedText{
		"the cluster was restored from the backup of %s, in which this run was active; its result is unknown",
		"it was active when the backup of %s was made, from which the cluster was restored: what became of it is not known",
	}
)

// text formats a sentence in the wording of this state's log format.
func (v *View) text(t storedText, args ...any) string {
	return t.format(v.supports(model.FeaturePlainCauses), args...)
}

func (t storedText) format(current bool, args ...any) string {
	if current {
		return fmt.Sprintf(t.current, args...)
	}
	return fmt.Sprintf(t.old, args...)
}
