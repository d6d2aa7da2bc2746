package agent

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

// namedOldServers is the number of servers that an error names.
const namedOldServers = 3

// oldServersCheck returns the check with which the leader reports the servers that it does not add to the cluster
// because of their version. They cannot report that themselves.
func (a *Agent) oldServersCheck() errorCheck {
	logged := ""
	check := func() error {
		if !a.IsLeader() {
			return nil
		}
		err := checkServerVersions(a.gossip.Members(), a.store.Settings().Format)
		if err != nil && err.Error() != logged {
			logged = err.Error()
			a.logger.Error("a server is too old to join the cluster; upgrade rota on it", "error", err)
		}
		return err
	}
	return errorCheck{model.ProblemUpgrade, "old servers", machineCheckEvery, check,
		"a server is too old to join the cluster", "install the version of the other servers on it, and restart its agent"}
}

// checkServerVersions returns an error that names the running members that do not support a log format.
func checkServerVersions(members []membership.Member, format int) error {
	var old []string
	for _, m := range members {
		if m.Status == membership.StatusAlive && m.FormatVersion < format {
			old = append(old, fmt.Sprintf("%s at %s runs version %s (log format %d)", m.Name, m.HTTPAddr, m.Version, m.FormatVersion))
		}
	}
	if len(old) == 0 {
		return nil
	}
	slices.Sort(old)
	return fmt.Errorf("%s, but the cluster writes log format %d", model.Few(old, namedOldServers), format)
}
