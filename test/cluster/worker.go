package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// JoinToken creates a join token with the command line, and returns the file that holds it. flags must name its
// namespaces. The cluster must have a key file.
func (c *Cluster) JoinToken(name string, flags ...string) (file string) {
	c.t.Helper()
	var r Result
	Eventually(c.t, settleWithin, "a join token", func() error { // a new cluster needs a moment to secure itself
		if r = c.CLI(c.Up()[0], append([]string{"token", "create", name, "--role", "worker"}, flags...)...); r.Code != 0 {
			return fmt.Errorf("%+v", r)
		}
		return nil
	})
	file = filepath.Join(c.t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(r.Stdout), 0o600); err != nil {
		c.t.Fatal(err)
	}
	return file
}

// HTTPAddrs returns the addresses of the servers as a worker's --join takes them.
func (c *Cluster) HTTPAddrs() []string {
	var addrs []string
	for _, n := range c.Nodes {
		addrs = append(addrs, joinPort(n.IP, c.ports.http))
	}
	return addrs
}

// NewWorker makes a worker whose agent is down. It has no client, because it serves no API. Unless args has --join, it
// joins all servers.
func (c *Cluster) NewWorker(name, tokenFile string, args ...string) *Node {
	c.t.Helper()
	n := &Node{Name: name, Dir: c.t.TempDir(), t: c.t, spawner: c.spawner, env: c.opts.Env, settings: filepath.Join(c.t.TempDir(), "agent.hcl")}
	n.Set("")
	n.command = []string{
		c.opts.Program, "agent", "--worker", "--config", n.settings, "--name", name, "--data-dir", n.Dir,
		"--token-file", tokenFile, "--log-level", c.opts.LogLevel,
	}
	if n.command = append(n.command, args...); !slices.Contains(args, "--join") {
		n.command = append(n.command, "--join", strings.Join(c.HTTPAddrs(), ","))
	}
	var err error
	if n.log, err = createLog(filepath.Join(c.t.ArtifactDir(), fmt.Sprintf("%s-%d.log", name, len(c.Workers)))); err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(n.end) // before its directories are removed
	c.Workers = append(c.Workers, n)
	return n
}

// StartWorker starts a new worker, and returns when the leader has heard from it.
func (c *Cluster) StartWorker(name, tokenFile string, args ...string) *Node {
	c.t.Helper()
	n := c.NewWorker(name, tokenFile, args...)
	n.Start()
	c.WaitWorkers(n)
	return n
}

// StartWorkerIn is like [Cluster.StartWorker], but the worker runs in namespace i of the cluster's [Network].
func (c *Cluster) StartWorkerIn(i int, name, tokenFile string, args ...string) *Node {
	c.t.Helper()
	inNamespace := newSpawnerIn(c.t, c.opts.Network.namespaces[i]) // created first, so that it outlives the worker
	n := c.NewWorker(name, tokenFile, args...)
	n.spawner, n.IP = inNamespace, c.opts.Network.Address(i).String()
	n.Start()
	c.WaitWorkers(n)
	return n
}

// WaitWorkers returns when the workers are ready and hold a lease.
func (c *Cluster) WaitWorkers(workers ...*Node) {
	c.t.Helper()
	Eventually(c.t, settleWithin, "ready workers", func() error {
		ready := map[string]bool{}
		for page := (api.Page{}); ; {
			list, err := c.Up()[0].client.Nodes(c.t.Context(), page, api.Read{})
			if err != nil {
				return err
			}
			for _, n := range list.Items {
				ready[n.Name] = n.Status == model.NodeReady && n.AppliedIndex != 0 && n.Health == string(model.HealthOK)
			}
			if page.Token = list.NextPageToken; page.Token == "" {
				break
			}
		}
		if i := slices.IndexFunc(workers, func(w *Node) bool { return !ready[w.Name] }); i >= 0 {
			return fmt.Errorf("worker %s has no lease", workers[i].Name)
		}
		return nil
	})
}
