package agent

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/outputmark"
	"github.com/rota-scheduler/rota/cmd/rota/agent/tokenuse"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Intervals of the checks for lasting errors.
const (
	memoryCheckEvery  = 2 * time.Second
	machineCheckEvery = 10 * time.Second
	userCheckEvery    = time.Minute // it may query a directory service
)

// errorCheck finds a lasting error by polling. The error that check returns is appended to text.
type errorCheck struct {
	kind, subject string
	every         time.Duration
	check         func() error
	text, fix     string
}

// errorChecks returns the checks that servers and workers have in common.
func (r *runner) errorChecks() []errorCheck {
	var checks []errorCheck
	if r.seams.ReloadError != nil {
		checks = append(checks, errorCheck{model.NodeErrorReload, r.cfg.File, memoryCheckEvery, r.seams.ReloadError,
			"the latest reload was refused, so the agent keeps its previous settings", "fix the cause and reload the agent, which may otherwise fail at its next start"})
	}
	if r.cfg.NoJobs {
		return checks
	}
	const fixDirectory = "check the directory's permissions, and that its file system is mounted for writing"
	output, workspaces := r.cfg.OutputDir(), r.cfg.Workspaces()
	checkWorkspaces := func() error { return cmp.Or(writable(workspaces)(), r.executor.CheckWorkspaces()) }
	checkLoss := func() error { return outputmark.Check(output, r.seams.Wall()) }
	record := outputmark.RecordPath(output)
	return append(checks,
		errorCheck{model.NodeErrorStorage, record, machineCheckEvery, checkLoss, "the output of earlier runs is missing in " + output,
			"mount a missing disk; otherwise only the copies on other servers remain. This error ends after a day, or when you delete " + record},
		errorCheck{model.NodeErrorSetting, "job_user", userCheckEvery, r.cfg.CheckJobUser, "tasks that name no user cannot start", "create the user, or correct job_user and reload the agent"},
		errorCheck{model.NodeErrorStorage, output, machineCheckEvery, writable(output), "the output of jobs cannot be stored in " + output, fixDirectory},
		errorCheck{model.NodeErrorStorage, workspaces, machineCheckEvery, checkWorkspaces, "workspaces cannot be created in " + workspaces, fixDirectory},
	)
}

// serverErrorChecks returns all checks of a server.
func (a *Agent) serverErrorChecks() []errorCheck {
	return append(a.errorChecks(),
		errorCheck{model.NodeErrorSnapshot, a.cfg.RaftDir(), memoryCheckEvery, a.raft.SnapshotError,
			"snapshots cannot be written, so the Raft log keeps growing", "check the free space and the permissions of " + a.cfg.RaftDir()},
		errorCheck{model.NodeErrorSetting, "fence", machineCheckEvery, a.cfg.CheckFenceCommand,
			"the command of the fence block cannot be run", "install the command, or correct the block and reload the agent"},
		errorCheck{model.NodeErrorKeyFile, "", machineCheckEvery, a.security.CheckKeys,
			"the key file lacks a key", `add that key's line to the key file, from another server or from the copy that you keep with your backups, and reload the agent; see "rota key status"`},
		a.oldServersCheck(),
	)
}

// writable returns a check that a directory can be written to. A missing directory passes, because it is created when
// it is first needed.
func writable(dir string) func() error {
	return func() error {
		if err := unix.Access(dir+"/", unix.W_OK); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
}

// startErrorChecks gives each check its own loop, so that a slow check does not delay the others.
func (r *runner) startErrorChecks(run func(string, func(context.Context) error), checks []errorCheck) {
	for _, c := range checks {
		run("check for errors", func(ctx context.Context) error {
			r.nodeErrors.Poll(ctx, c.every, model.NodeError{Kind: c.kind, Subject: c.subject, Text: c.text, Fix: c.fix}, c.check)
			return nil
		})
	}
}

func (a *Agent) tokenRefusals() *tokenuse.Refusals {
	return &tokenuse.Refusals{Store: a.store, Now: a.clock.Now, Errors: a.nodeErrors}
}

// findings returns the lasting errors and the certificates of this server for a heartbeat.
func (a *Agent) findings() *model.NodeFindings {
	v := a.store.Read()
	return nodeerrors.OfServer(v, a.nodeErrors.Current(v.Correction()), a.certificates)
}

// warnOfCertificates logs an error for each certificate that is or becomes invalid, until ctx ends.
func (a *Agent) warnOfCertificates(ctx context.Context) error {
	for valid := slices.Clone(a.certificates); len(valid) > 0; {
		valid = slices.DeleteFunc(valid, func(c model.Validity) bool {
			err := c.Check(model.At(a.seams.Wall()))
			if err != nil {
				a.logger.Error("a certificate is not valid; replace it and reload the agent", "file", c.Subject, "error", err)
			}
			return err != nil
		})
		if !tick.Wait(ctx, time.Minute) {
			break
		}
	}
	return nil
}

// maxSharedErrors is the number of errors of workers that the leader passes on to another server. Without a bound,
// a fault on all workers could make the table of loads too large to fetch.
const maxSharedErrors = 5000

// withBoundedErrors removes the errors of workers beyond maxSharedErrors from loads, and returns loads.
func withBoundedErrors(v *fsm.View, loads map[string]model.NodeLoad) map[string]model.NodeLoad {
	var failing []string
	for id, load := range loads {
		if load.Findings != nil {
			failing = append(failing, id)
		}
	}
	slices.Sort(failing)
	shared := 0
	for _, id := range failing {
		if n := v.Node(id); n != nil && !n.Worker {
			continue
		}
		load := loads[id]
		shared += len(load.Errors())
		if shared > maxSharedErrors {
			load.Findings = nil
			loads[id] = load
		}
	}
	return loads
}
