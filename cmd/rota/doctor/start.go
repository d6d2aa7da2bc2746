package doctor

import (
	"context"
	"errors"
	"io/fs"

	"github.com/rota-scheduler/rota/scheduling/executor"
)

// checkStart has the running agent start a trial process.
func checkStart(ctx context.Context, m *machine) []Finding {
	const restart = "systemctl restart rota, which stops the jobs on this node"
	if m.cfg.NoJobs {
		return []Finding{skip("this node runs no jobs")}
	}
	if _, err := m.lookPath(executor.ProbeShell); err != nil {
		return []Finding{skip("a trial start needs %s, which this machine lacks", executor.ProbeShell)}
	}
	result, err := m.tryStart(ctx, m.cfg.DataDir)
	switch {
	case errors.Is(err, fs.ErrPermission) && !m.root:
		return []Finding{skip("run this as root: the agent makes no trial start for this user")}
	case err != nil && !m.running:
		return []Finding{skip("run this again when the agent is running, to check that it can start a process")}
	case errors.Is(err, context.DeadlineExceeded):
		return []Finding{fail("look for an overloaded machine or a hung file system, and see journalctl -u rota -n 50", "a trial process did not finish within %s", checkLimit)}
	case err != nil:
		return []Finding{warn("run this again in a moment; if that does not help, "+restart,
			"the agent made no trial start, and may be starting or stopping: %v", err)}
	case result.Error != "":
		return []Finding{fail("fix the cause; if it is in the unit or its cgroup, or after an upgrade, run "+restart, "a trial process failed: %s", result.Error)}
	}
	return []Finding{ok("the agent started a trial process")}
}
