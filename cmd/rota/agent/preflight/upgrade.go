package preflight

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/prometheus/procfs"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/api"
)

// queryTimeout bounds each of the three queries of checkUpgrade. A supervisor waits 10 s for the whole check, and then
// reloads anyway.
const queryTimeout = 2500 * time.Millisecond

// namedWorkers is the number of workers that a refusal names.
const namedWorkers = 10

// running describes the node that a reload would upgrade. A value is 0 if it is unknown.
type running struct {
	// supervisor and agent are the newest log formats that their programs support.
	supervisor, agent int
	// cluster is the log format that the cluster writes.
	cluster int
	// oldWorkers are the names of the workers in contact that this program would refuse.
	oldWorkers []string
}

// checkUpgrade refuses to replace an agent that this program cannot succeed. own is the version of this program.
// before-install.sh in cmd/rota/dist makes the same decision for the package.
func checkUpgrade(ctx context.Context, cfg *config.Config, own string) error {
	r := running{supervisor: formatOfProgram(ctx, os.Getppid())}
	r.agent = formatOfProgram(ctx, agentPID(cfg.DataDir))
	// A newer agent raises an old format by itself, and must remain reloadable while something blocks that.
	if r.agent == model.MinFormat && !cfg.Worker {
		r.cluster, r.oldWorkers = inspectCluster(ctx, cfg)
	}
	return r.check(own)
}

func (r running) check(own string) error {
	isOld := func(format int) bool { return format != 0 && format < model.MinFormat }
	switch {
	case isOld(r.agent):
		return supervision.TooOld("agent", r.agent, own)
	case isOld(r.cluster):
		return fmt.Errorf("%w: the running agent is version %s, but its cluster still writes log format %d, and rota %s needs format %d: "+
			`put the previous program back, upgrade every server to %[2]s, run "rota upgrade release" on each, and wait until "rota upgrade" shows format %[5]d`,
			supervision.ErrTooOld, model.MinVersion, r.cluster, own, model.MinFormat)
	case isOld(r.supervisor):
		return supervision.TooOld("supervisor", r.supervisor, own)
	case len(r.oldWorkers) > 0:
		return fmt.Errorf("%w: the cluster has workers that are older than version %s, and rota %s would refuse them: "+
			"put the previous program back, and first upgrade these workers to %[2]s: %[4]s", supervision.ErrTooOld, model.MinVersion, own, model.Few(r.oldWorkers, namedWorkers))
	}
	return nil
}

// agentPID returns the child of the supervisor that has the data directory's lock file open, or 0. The other children
// are jobs, whose programs must not be run.
func agentPID(dataDir string) int {
	lock, err := os.Stat(filepath.Join(dataDir, datadir.LockName))
	if err != nil {
		return 0
	}
	processes, _ := procfs.AllProcs() // The agent is unknown without them.
	for _, p := range processes {
		if parentOf(p.PID) != os.Getppid() {
			continue
		}
		descriptors, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", p.PID)) // The pattern is valid.
		for _, descriptor := range descriptors {
			// The name is compared first, because a job's other files may be on a hung file system.
			if target, _ := os.Readlink(descriptor); filepath.Base(target) != datadir.LockName {
				continue
			}
			if file, err := os.Stat(descriptor); err == nil && os.SameFile(file, lock) {
				return p.PID
			}
		}
	}
	return 0
}

// formatOfProgram returns the newest log format of the program that a process runs, or 0 if it is unknown. This works
// even after the program's file has been replaced.
func formatOfProgram(ctx context.Context, pid int) int {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	out, err := exec.CommandContext(ctx, fmt.Sprintf("/proc/%d/exe", pid), "version", "-o", "json").Output() //nolint:gosec // the program is rota
	var version api.Version
	if err != nil || json.Unmarshal(out, &version) != nil {
		return 0
	}
	return max(version.LogFormat, model.BaseFormat) // Version 0.1.0 prints no format.
}

// inspectCluster asks the running agent for the cluster's log format and its old workers. If it does not respond, for
// example because the new settings name another port, the format is this node's hold, or 0.
func inspectCluster(ctx context.Context, cfg *config.Config) (format int, oldWorkers []string) {
	held, _ := formathold.Read(cfg.DataDir) // Check reports an error later.
	keys, _, _ := cfg.Keys()                // likewise
	client, err := api.NewClient(cfg.LocalURL())
	if err != nil {
		return held, nil
	}
	defer client.Close()
	client.IgnoreProxy()
	if client.SetCredential(api.Credential{Keys: keys}) != nil {
		return held, nil
	}
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	settings, err := client.Settings(ctx, api.Read{})
	if err != nil {
		return held, nil
	}
	nodes, _ := client.AllNodes(ctx) // The workers are unknown without them.
	for _, n := range nodes {
		if n.Worker && n.Health == string(model.HealthOK) && n.Format < model.MinFormat {
			oldWorkers = append(oldWorkers, n.Name)
		}
	}
	return settings.Format, oldWorkers
}
