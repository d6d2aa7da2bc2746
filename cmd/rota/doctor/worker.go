package doctor

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// worker holds the facts that the checks need on a machine configured as a worker.
type worker struct {
	identity    workerIdentity
	identityErr error
	token       model.TokenText
	tokenErr    error
	// runsErr is why it is unknown whether the agent is running.
	runsErr error
	// refusal is why the cluster has refused the agent's latest attempt to connect. It is empty if there is no refusal.
	refusal string

	servers    []server
	resolveErr error
}

func (w *worker) enrolled() bool { return w.identity.Pin != "" }

// workerChecks replaces checks on a worker, which has no key file, no ports and no Raft log.
func workerChecks() []check {
	return []check{
		{"settings", false, checkSettings},
		{"agent", true, checkWorkerAgent},
		{"name", true, checkHostName},
		{"identity", true, checkIdentity},
		{"token", true, checkToken},
		{"key", true, checkNoKey},
		{"servers", true, checkServers},
		{"clock", false, checkClock},
		{"disk", true, checkDisk},
		{"start", true, checkStart},
		{"limits", false, checkLimits},
		{"isolation", false, checkIsolation},
		{"podman", false, checkPodman},
		{"job-user", true, checkJobUser},
		{"service", false, checkService},
	}
}

func (m *machine) prepareWorker(ctx context.Context) {
	w := &m.worker
	m.running, w.runsErr = agentRuns(m.cfg.DataDir)
	w.identity, w.identityErr = readWorkerIdentity(m.cfg.DataDir)
	w.refusal = uplink.ReadRefusal(m.cfg.DataDir)
	// A worker whose identity cannot be read may have enrolled, so a missing token is not known to be a fault.
	w.token, w.tokenErr = m.cfg.JoinToken(w.enrolled() || w.identityErr != nil)
	m.probeServers(ctx)
}

func checkWorkerAgent(_ context.Context, m *machine) []Finding {
	const journal = "journalctl -u rota -n 50"
	switch w := &m.worker; {
	case w.refusal != "" && !m.running && w.runsErr == nil:
		return []Finding{fail("fix the cause, then run: systemctl start rota", "the agent is not running, and the cluster last refused this worker: %s", w.refusal)}
	case w.refusal != "":
		return []Finding{fail("fix the cause; the agent keeps trying, and "+journal+" shows its attempts", "the cluster has not admitted this worker yet: %s", w.refusal)}
	case w.runsErr != nil:
		return []Finding{skip("run this as root: %v", w.runsErr)}
	case !m.running && w.identity.ID == "" && w.identityErr == nil:
		return []Finding{skip("no agent has run here yet")}
	case !m.running:
		return []Finding{warn("systemctl start rota; "+journal+" shows why it stopped", "the agent of this worker is not running")}
	case !w.enrolled() && w.identityErr == nil:
		return []Finding{fail("see the findings below, and "+journal, "the agent is running, but the worker has not enrolled")}
	}
	return []Finding{ok(`the worker's agent is running; "rota nodes %s" on a server shows whether it is connected`, m.cfg.Name)}
}

func checkIdentity(_ context.Context, m *machine) []Finding {
	w, path := &m.worker, filepath.Join(m.cfg.DataDir, datadir.WorkerFile)
	switch {
	case errors.Is(w.identityErr, fs.ErrPermission) && !m.root:
		return []Finding{skip("run this as root: this user cannot read %s", path)}
	case w.identityErr != nil:
		return []Finding{fail("", "%v", w.identityErr)}
	case w.identity.ID == "":
		return []Finding{ok("%s is created at the first start", path)}
	case isExposed(path):
		return []Finding{fail("chmod 600 "+path, "other users can access %s, which holds the worker's private key", path)}
	case !w.enrolled():
		return []Finding{ok("node ID %s, not enrolled yet", w.identity.ID)}
	}
	return []Finding{ok("enrolled with node ID %s", w.identity.ID)}
}

// isExposed reports whether a file exists and its mode gives access to users other than its owner.
func isExposed(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().Perm()&0o077 != 0
}

func checkToken(_ context.Context, m *machine) []Finding {
	const create = `create a token on a server with "rota token create NAME --role worker --namespace NAMESPACE", and store it in the token_file of `
	w, path := &m.worker, m.cfg.TokenFile
	switch {
	case w.tokenErr != nil && !m.root && isForbidden(path):
		return []Finding{skip("run this as root: this user cannot read %s", path)}
	case w.tokenErr != nil:
		return []Finding{fail(create+m.file, "%s", reason(w.tokenErr))}
	case w.token.Pin == "" && w.refusal != "":
		return []Finding{skip("there is no token, which the worker needs if it has to enroll again")}
	case w.token.Pin == "" && w.enrolled():
		return []Finding{ok("none; the worker has enrolled and no longer needs a token")}
	case w.token.Pin == "":
		return []Finding{skip("there is no token, which the worker needs unless it has enrolled")}
	case isExposed(path):
		return []Finding{warn("chmod 600 "+path, "other users can access %s: with the token, they can enroll workers and receive the secrets of jobs", path)}
	case w.enrolled() && w.token.Pin != w.identity.Pin:
		return []Finding{warn("to move the worker to the token's cluster, stop it and empty "+m.cfg.DataDir+"; otherwise delete "+path,
			"%s is for another cluster than the one in which the worker has enrolled", path)}
	case w.refusal != "":
		return []Finding{skip("%s; only the cluster can check it, and the cluster has not admitted this worker", path)}
	case w.enrolled():
		return []Finding{ok("%s; the worker has enrolled and no longer needs it", path)}
	}
	return []Finding{ok("%s; the cluster checks it when the worker enrolls", path)}
}

func isForbidden(path string) bool {
	f, err := os.Open(path)
	if err == nil {
		f.Close()
	}
	return errors.Is(err, fs.ErrPermission)
}

// checkNoKey warns of a cluster key that was left next to the worker's settings.
func checkNoKey(_ context.Context, m *machine) []Finding {
	path := filepath.Join(filepath.Dir(m.file), filepath.Base(clusterkey.DefaultPath))
	if _, err := os.Stat(path); err != nil {
		return nil
	}
	return []Finding{warn("rm "+path, "a worker does not need %s, and anyone who can read it has admin access to the cluster", path)}
}
