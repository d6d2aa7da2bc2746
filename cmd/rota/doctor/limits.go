package doctor

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// delegate is the cure for a service without control groups.
const delegate = "systemctl edit rota, with the lines [Service] and Delegate=yes; then systemctl restart rota"

// checkLimits says which limits of tasks this machine can keep: by the word of the supervisor if one runs.
func checkLimits(_ context.Context, m *machine) []Finding {
	if self := m.self(); m.running && self != nil && self.Limits != "" {
		missing := slices.DeleteFunc(cgroup.LimitControllers(), func(c string) bool { return strings.Contains(self.Limits, c) })
		if len(missing) == 0 {
			return []Finding{ok("limits of %s can be enforced", strings.Join(cgroup.LimitControllers(), ", "))}
		}
		cure := delegate
		if !strings.Contains(self.Limits, "Delegate") {
			cure = "journalctl -u rota | grep limits shows the reason"
		}
		return []Finding{warn(cure, "tasks with limits of %s cannot start here; rota nodes -o wide says %q", strings.Join(missing, ", "), self.Limits)}
	}
	there, systemd, err := m.controllers()
	if err != nil {
		return []Finding{warn("mount -t cgroup2 none /sys/fs/cgroup", "cgroups are not available, so tasks with limits cannot start here: %v", err)}
	}
	missing := slices.DeleteFunc(cgroup.LimitControllers(), func(c string) bool { return slices.Contains(there, c) })
	switch {
	case len(missing) > 0:
		return []Finding{warn("enable them on the kernel command line, for example with cgroup_enable=memory; without systemd, also in /sys/fs/cgroup/cgroup.subtree_control",
			"tasks with limits of %s cannot start here: their cgroup controllers are not enabled", strings.Join(missing, ", "))}
	case systemd && m.unit != nil && m.unit["Delegate"] != "yes":
		return []Finding{warn(delegate, "tasks with limits cannot start here: systemd does not delegate cgroups to the service")}
	case systemd && m.unit == nil:
		return []Finding{ok("the kernel supports %s; the agent can use them as a service with Delegate=yes", strings.Join(there, ", "))}
	}
	return []Finding{ok("the kernel supports %s", strings.Join(there, ", "))}
}

func checkIsolation(ctx context.Context, m *machine) []Finding {
	const cure = "run the agent as root, in a container with CAP_SYS_ADMIN; or sysctl user.max_user_namespaces=10000"
	if self := m.self(); m.running && self != nil {
		if self.Isolation != "" {
			return []Finding{ok("tasks can run in their own Linux namespaces")}
		}
		return []Finding{warn(cure, "tasks with isolation cannot start here: journalctl -u rota shows the reason")}
	}
	if !m.root {
		return []Finding{skip("run this as root: the result depends on the user")}
	}
	if err := m.namespaces(ctx); err != nil {
		return []Finding{warn(cure, "tasks with isolation cannot start here: creating a namespace: %v", err)}
	}
	return []Finding{ok("tasks can run in their own Linux namespaces")}
}

func checkJobUser(_ context.Context, m *machine) []Finding {
	user := m.cfg.JobUser
	switch {
	case user == "" && m.root:
		return []Finding{ok("none: tasks without a user run as the agent's user")}
	case user == "":
		return []Finding{ok("none")}
	case !m.root:
		return []Finding{skip("run this as root: only root can start jobs as %s", user)}
	}
	if err := proc.CheckUser(user); err != nil {
		return []Finding{fail("useradd --system "+user+", or set another job_user in "+m.file, "tasks without a user cannot start: %v", err)}
	}
	return []Finding{ok("tasks without a user run as %s", user)}
}

// enoughFiles is a limit of open files under which a busy node soon fails: each attempt takes some,
// and each connection one. systemd's own default is far above.
const enoughFiles = 4096

// checkService looks at the service of the packages, if it is the one that these settings are for.
func checkService(_ context.Context, m *machine) []Finding {
	if m.unitErr != nil {
		return []Finding{skip("%v", m.unitErr)}
	}
	if m.unit == nil || !strings.Contains(m.unit["ExecStart"], m.file) {
		return nil
	}
	var found []Finding
	cleansUp := m.unit["KillMode"] == "process" && m.unit["Delegate"] == "yes" && strings.Contains(m.unit["ExecStopPost"], "clean-service")
	if mode := m.unit["KillMode"]; mode != "mixed" && !cleansUp {
		found = append(found, warn("systemctl edit rota, with the lines [Service] and KillMode=mixed",
			"%s has KillMode=%s: stopping the service may kill jobs without their grace period, or leave some running", unit, mode))
	}
	if files, err := strconv.ParseUint(m.unit["LimitNOFILE"], 10, 64); err == nil && files < enoughFiles {
		found = append(found, warn("systemctl edit rota, and remove LimitNOFILE", "%s can open only %d files, which is too few for many jobs", unit, files))
	}
	found = append(found, checkStopTimeout(m.unit["TimeoutStopUSec"], m.cfg.Drain)...)
	if len(found) == 0 {
		found = append(found, ok("%s is configured correctly", unit))
	}
	return found
}

// stopTime is the time that an orderly stop may take after its drain.
const stopTime = 75 * time.Second

// checkStopTimeout warns if systemd would kill the jobs during an orderly stop. timeout has the form "1min 15s".
func checkStopTimeout(timeout string, drain time.Duration) []Finding {
	limit, err := input.Duration(strings.NewReplacer("min", "m", " ", "").Replace(timeout))
	needed := drain + stopTime
	if known := err == nil; !known || limit >= needed { // "infinity" and months are not parsed
		return nil
	}
	return []Finding{warn(fmt.Sprintf("systemctl edit rota, with the lines [Service] and TimeoutStopSec=%.0f", math.Ceil(needed.Seconds())),
		"systemd kills the jobs %s after %s begins to stop, but with drain = %q a stop can take %s", limit, unit, drain, needed)}
}
