package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// BeginCluster makes the state one of a new cluster, whose only server is the given node. All jobs, runs and history
// stay. The other servers are marked as left, while workers keep their enrollment. The attempts of all other nodes,
// including workers, are marked as lost: the caller has made sure that none of them still runs. That includes unclaimed
// attempts, because this log may lack their claims. The node's agent must be stopped, and the whole log must have
// been applied.
//
// The lost nodes may have applied entries that this one never had. So the index leaves room for
// them, as after a restore: no fence and no ID of a run that they gave comes again.
func (s *Store) BeginCluster(cluster, node string, at model.Time) {
	st := s.state.Load()
	st.base += restoreGap
	index := st.index.Load() + restoreGap
	c := st.change(index)
	c.atomic = true
	settings := *c.Settings()
	if old := settings.Archive; old != nil {
		settings.Archive = withAncestors(old, model.LogRange{Cluster: settings.Cluster, After: old.Since, Last: st.index.Load()})
		settings.Archive.Since = st.index.Load()
	}
	settings.RecoveredFrom, settings.Cluster = settings.Cluster, cluster
	// The format must allow the new name. Raising it further is left to the leader, which respects holds and writes a backup.
	settings.Format, settings.ModifyIndex = max(settings.Format, model.FeatureClusterName.Format()), index
	settings.MeasuredTimings, settings.Elections, settings.SlowDisks = nil, nil, nil // they describe the lost voters
	beginArchive(&settings, index)
	c.putSettings(&settings)
	for _, n := range slices.Collect(c.Nodes()) {
		if n.ID == node {
			continue // it cannot have acted on a claim that its own log lacks
		}
		lost := DisplaceShards{At: at, Kind: DisplaceLose, Reason: c.text(textLostInRecovery, n.Name)}
		for s := range c.HeldBy(n.ID) {
			lost.Items = append(lost.Items, s.Ref())
		}
		_, _ = applyDisplaceShards(c, &lost) // what it refuses has ended with something before it
		if n.Status != model.NodeLeft && !n.Worker {
			retireNode(c, n, at)
		}
	}
	st.commit(index)
}
