package sim

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// addWorkers makes the hosts of the workers. A cluster with workers has a key, and its servers run no jobs.
func (c *Cluster) addWorkers(root string) {
	if c.opts.Workers == 0 && !c.opts.Secured {
		return
	}
	var err error
	if c.keys, err = clusterkey.Parse([]byte(clusterkey.NewLine())); err != nil {
		c.t.Fatal(err)
	}
	c.tokenFile = filepath.Join(root, "token")
	for i := range c.opts.Workers {
		c.addWorker(root, fmt.Sprintf("w%d", i+1))
	}
}

func (c *Cluster) addWorker(root, name string) *Node {
	n := &Node{Name: name, IP: fmt.Sprintf("10.0.0.%d", len(c.hosts())+1), cluster: c, dir: filepath.Join(root, name), isWorker: true}
	n.super = newSupervisor(n, c.Timing.StopAfter, c.opts.Work)
	c.workers = append(c.workers, n)
	return n
}

// enrollWorkers waits until a cluster with a key is secured, creates a join token and starts the workers.
func (c *Cluster) enrollWorkers() {
	if c.keys == nil {
		return
	}
	c.Wait("a secured cluster", c.scale(time.Minute), func() bool {
		settings := c.freshest().Settings()
		return settings.Secured && settings.Pin != "" && settings.Supports(model.FeatureWorkers)
	})
	random := func(bytes int) string {
		b := make([]byte, bytes)
		_, _ = rand.Read(b) // it never fails
		return model.TokenPart(b)
	}
	text := model.TokenText{Pin: c.freshest().Settings().Pin, ID: random(model.TokenIDBytes), Secret: random(model.TokenSecretBytes)}
	c.Propose(model.OpPutToken, func(now model.Time) any {
		return fsm.PutToken{At: now, Token: model.Token{
			ID: text.ID, Name: "workers", Role: model.RoleWorker, Namespaces: []string{model.AllNamespaces}, Digest: model.TokenDigest(text.Secret),
		}}
	})
	if err := os.WriteFile(c.tokenFile, []byte(text.String()), 0o600); err != nil {
		c.t.Fatal(err)
	}
	for _, n := range c.workers {
		n.Start()
	}
	c.Wait("every worker is ready for work", c.scale(time.Minute), c.settled)
}

// hosts returns the servers and the workers.
func (c *Cluster) hosts() []*Node { return slices.Concat(c.nodes, c.workers) }

func (n *Node) startWorker() {
	c := n.cluster
	var join []string
	for _, server := range c.nodes {
		join = append(join, server.IP)
	}
	n.dead = make(chan struct{})
	seams := n.seams()
	seams.NoDiskWatch, seams.Hardware = true, n.Name
	cfg := config.Config{Name: strings.TrimSuffix(n.Name, "-clone"), DataDir: n.dir, Join: join, TokenFile: c.tokenFile, Capacity: c.opts.Capacity}
	var err error
	if n.worker, err = agent.StartWorker(context.Background(), cfg, seams); err != nil {
		c.t.Fatalf("starting %s: %v", n.Name, err)
	}
}

// running is an agent of either role.
type running interface {
	ID() string
	Fatal() <-chan error
	Stop(ctx context.Context) error
}

// running returns the agent on the host, or nil.
func (n *Node) running() running {
	switch {
	case n.worker != nil:
		return n.worker
	case n.agent != nil:
		return n.agent
	}
	return nil
}
