package doctor

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"

	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport/api"
)

// raftChecks returns the checks of the cluster's health that doctor repeats, in the order in which it shows them.
func raftChecks() []string { return []string{api.CheckTimings, api.CheckElections, api.CheckLogWrite} }

// notAboutRaft returns checks that doctor skips. They are expensive, and every version of the agent knows their names.
func notAboutRaft() []string { return []string{api.CheckFailing, api.CheckMissed, api.CheckWaiting} }

// checkRaftData finds the damage that keeps a stopped agent from starting. A running agent has checked its data itself.
func checkRaftData(_ context.Context, m *machine) []Finding {
	if m.running || m.id == "" {
		return nil
	}
	if _, err := os.Stat(m.cfg.RaftDir()); errors.Is(err, fs.ErrNotExist) {
		return []Finding{warn("if a disk is not mounted, mount it before you start the agent", "%s does not exist, so the agent would join as a new node", m.cfg.RaftDir())}
	}
	damage, err := raftnode.Damage(m.cfg.RaftDir(), raftnode.Owner{ID: m.id, Joined: m.clusterID != ""})
	if started, _ := agentRuns(m.cfg.DataDir); started {
		return nil
	}
	switch {
	case err != nil:
		return []Finding{skip("the Raft data cannot be examined: %v", err)}
	case damage != "":
		return []Finding{fail("check the disk, move "+m.cfg.RaftDir()+" away, and start the agent, which then joins as a new node; "+
			"if this was the only server, restore a backup", "%s", damage)}
	}
	return []Finding{ok("the Raft log is intact")}
}

// checkRaft reports Raft's timings, and warns of repeated elections and of disks that the running agents find slow. It
// has no findings if no agent has reported these.
func checkRaft(_ context.Context, m *machine) (found []Finding) {
	for _, name := range raftChecks() {
		i := slices.IndexFunc(m.cluster.health, func(f api.Finding) bool { return f.Check == name })
		switch {
		case i < 0:
		case m.cluster.health[i].Status != api.HealthOK:
			found = append(found, warn(m.cluster.health[i].Advice, "%s", m.cluster.health[i].Text))
		case name == api.CheckTimings:
			found = append(found, ok("%s", m.cluster.health[i].Text))
		}
	}
	return found
}
