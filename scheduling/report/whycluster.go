package report

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
)

// Kinds of causes that are found in the cluster's records of its own troubles.
const (
	causeSlowDisk  = "slow_disk"
	causeElections = "elections"
)

// slowDiskLag is how long before its record a disk may have been slow. It takes several writes to notice.
const slowDiskLag = model.Duration(time.Minute)

// troubles returns the slow disks and repeated elections that may have delayed work from one time to another. A slow
// disk counts if its node votes or has one of the given names.
func (e *explanation) troubles(from, until model.Time, nodes []string) (causes []*model.Cause) {
	s := e.state.Settings()
	for _, d := range slices.Backward(s.SlowDisks) {
		name := e.state.NodeName(d.Node)
		if d.From.Add(-slowDiskLag) <= until && (d.Until == 0 || d.Until >= from) && (d.Voter || slices.Contains(nodes, name)) {
			causes = append(causes, e.describeCause(model.Cause{Kind: causeSlowDisk, Node: name, From: d.From, Until: d.Until},
				"the disk of node %s was slow: a write to the log took %s", name, translation.Brief(d.LogWrite)))
			break
		}
	}
	// Elections explain a delay only if one of them was at that time. Fires are committed a few seconds ahead.
	const nearby = model.Duration(10 * time.Second)
	around := s.ElectionsBetween(from.Add(-model.ElectionWindow/2), until.Add(model.ElectionWindow/2))
	if len(around) >= model.RepeatedElections && len(s.ElectionsBetween(from.Add(-nearby), until.Add(nearby))) > 0 {
		first, last := around[0].At, around[len(around)-1].At
		causes = append(causes, e.describeCause(model.Cause{Kind: causeElections, From: first, Until: last},
			"the leader was lost %d times from %s to %s", len(around), first.Seconds(), last.Seconds()))
	}
	return causes
}

// addTroubles adds the result of troubles, except for a cause that is already shown, and the current timings.
func (e *explanation) addTroubles(causes []*model.Cause, shown *model.Cause) {
	if len(causes) == 0 {
		return
	}
	for _, cause := range causes {
		if cause != shown {
			e.causeLine(e.text("Around that time"), cause)
		}
	}
	e.detail("Current Raft timings: %s.", translation.DescribeTimings(e.locale, e.state.Settings()))
	e.suggest("To check whether the problem persists: rota health")
}

// blamesCluster reports whether a recorded cause leaves open that the cluster itself was in trouble.
func blamesCluster(cause *model.Cause) bool {
	return cause == nil || slices.Contains([]string{model.CauseNodeLate, model.CauseBehind, model.CauseNoLeader, model.CauseNodeLost, causeWaiting}, cause.Kind)
}
