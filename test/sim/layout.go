package sim

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// layOut sets the options that the steps "nodes", "workers", "regions", "slow-timings", "snapshots" and "hold-format" of a
// schedule describe. They hold from the bootstrap on.
func layOut(opts *Options, s Schedule) (err error) {
	for _, step := range s.Steps {
		switch {
		case step.Verb == "nodes" && len(step.Args) > 0: // how many, and how many of them found the cluster
			if opts.Nodes, err = strconv.Atoi(step.Args[0]); err == nil && len(step.Args) > 1 {
				opts.Founders, err = strconv.Atoi(step.Args[1])
			}
		case step.Verb == "workers" && len(step.Args) > 0:
			opts.Workers, err = strconv.Atoi(step.Args[0])
		case step.Verb == "regions":
			opts.Distances, err = parseDistances(step.Args)
		case step.Verb == "slow-timings":
			opts.SlowTimings = append(opts.SlowTimings, step.Args...)
		case step.Verb == "snapshots":
			_, err = fmt.Sscan(strings.Join(step.Args, " "), &opts.SnapshotAfter, &opts.TrailingLogs)
		case step.Verb == "hold-format":
			opts.HoldFormat = append(opts.HoldFormat, step.Args...)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", step, err)
		}
	}
	return nil
}

// beforeStart is the verb of a step that layOut has read.
func beforeStart(*player, []string) error { return nil }

// setRaftTimeout has the leader, if there is one, set Raft's timeout as an operator does; 0 means automatic.
func (p *player) setRaftTimeout(timeout time.Duration) {
	leader := p.c.Leader()
	if leader == nil {
		return
	}
	agent, settings := leader.agent, leader.store.Read().Settings().ClusterSettings
	settings.RaftTimeout = model.Duration(timeout)
	p.clients.wg.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		_, _, _ = agent.Propose(ctx, model.OpPutSettings, fsm.PutSettings{At: agent.Now(), Settings: settings}) // a fault may prevent it
	})
}

// layout draws the size of the cluster, its regions, and nodes whose timings differ from those of the others.
func (g *generator) layout() {
	switch g.nodes = pick(g, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 6); g.nodes {
	case 4, 6: // one has no vote
		g.add(0, "nodes", fmt.Sprint(g.nodes, g.nodes-1))
	case 5:
		g.add(0, "nodes", "5")
	}
	if g.workers > 0 {
		g.add(0, "workers", strconv.Itoa(g.workers))
	}
	if g.spread = g.chance(30); g.spread {
		trips := pick(g, []string{"40ms", "120ms", "250ms"}, []string{"40ms", "120ms", "250ms"}, []string{"2ms", "30ms", "30ms"}, []string{"150ms", "150ms", "150ms"})
		g.Shuffle(len(trips), func(i, j int) { trips[i], trips[j] = trips[j], trips[i] })
		g.add(0, "regions", append(trips, strconv.Itoa(g.IntN(4)))...)
	}
	if g.chance(20) {
		g.add(0, "slow-timings", g.anyNode())
	}
}

// layoutFaults adds the faults that the layout makes possible, and a change of the timings among them.
func (g *generator) layoutFaults() {
	if g.spread && g.chance(60) {
		at := g.moment()
		g.add(at, "cut-region", g.victim())
		g.add(at+g.span(), "mend-all")
	}
	if g.nodes%2 == 0 && g.chance(70) {
		at := g.moment()
		g.leaders++
		g.add(at, "strand", fmt.Sprintf("L%d", g.leaders))
		g.add(at+g.span(), "mend-all")
	}
	if g.chance(15) {
		at := g.moment()
		g.add(at, "raft-timeout", pick(g, "300ms", "700ms", "1200ms"))
		g.add(at+g.span(), "raft-timeout", "0s")
	}
}
