package sim

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
)

// An Effect is an event that a schedule is meant to cause, but that a fault or an unlucky time can prevent. Tests count
// effects, so that they notice when the steps have stopped working.
type Effect string

// The effects.
const (
	SnapshotTaken     Effect = "a server took a snapshot"
	SnapshotInstalled Effect = "a server installed the leader's snapshot"
	SnapshotLoaded    Effect = "a server started from a snapshot"
	FormatRaised      Effect = "the log format was raised before the faults ended"
	Healed            Effect = "a heal started a process"
	Backfilled        Effect = "a backfill started a process"
	Restored          Effect = "a backup was restored"
)

func (t *Trace) countedEffects() map[Effect]int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.effects)
}

// countMakeUps counts the runs of heals and backfills that have started a process.
func (t *Trace) countMakeUps(e *check.Evidence) {
	effects := map[string]Effect{model.TriggerHeal: Healed, model.TriggerBackfill: Backfilled}
	for _, run := range e.Runs {
		if effect, ok := effects[run.Trigger]; ok && slices.ContainsFunc(e.Processes, func(p check.Process) bool { return p.Run == run.ID }) {
			t.count(effect)
		}
	}
}

// addOperations adds snapshots, heals, backfills, a restore and a raise of the log format. It draws from a source of its
// own, so the other steps of a seed stay the same. The seed decides which of them a schedule has, so that a few
// consecutive seeds cover all.
func (g *generator) addOperations(seed uint64) {
	g.Rand = rand.New(rand.NewPCG(seed, 3))
	if seed%5 != 0 {
		trailing := pick(g, "8", "8", "40")
		if g.spread { // a distant server would never catch up with a log that is shorter than its round trip
			trailing = "40"
		}
		g.add(0, "snapshots", pick(g, "8", "30"), trailing)
	}
	if seed%4 < 2 {
		held := []string{pick(g, "n1", "n2", "n3"), g.anyNode()} // the first is a founder
		g.add(0, "hold-format", held...)
		for _, node := range held {
			g.add(g.nearFault(), "release-format", node)
		}
	}
	for range g.IntN(4) {
		g.add(g.nearFault(), "heal", g.anyNode(), pick(g, g.jobs...), pick(g, "3s", "8s"), pick(g, "", "", "undone", "undone", "undone again"))
	}
	for range g.IntN(3) {
		g.add(g.nearFault(), "backfill", g.anyNode(), pick(g, g.jobs...), pick(g, "3s", "8s", "20s"), pick(g, "", "undone", "again"))
	}
	if seed%3 == 0 {
		saved, restored := g.nearFault(), g.nearFault()
		saved, restored = min(saved, restored), max(saved, restored)+time.Second
		g.add(saved, "backup", g.anyNode())
		g.add(restored, "restore", g.anyNode(), pick(g, "", "", "catch-up"))
		g.add(restored+8*time.Second, "heal", g.anyNode(), pick(g, g.jobs...), "12s", pick(g, "restored", "undone"))
	}
}

// nearFault returns a time shortly before or after one of the steps so far, most of which begin or end a fault.
func (g *generator) nearFault() time.Duration {
	at := pick(g, g.steps...).At + time.Duration(g.IntN(2000)-1200)*time.Millisecond
	if at < 3*time.Second || at > g.length {
		return g.moment()
	}
	return at
}

// onPastTimes makes the steps "heal NODE JOB SPAN [WORD…]" and "backfill NODE JOB SPAN [WORD…]", which request the times of the
// last SPAN. The words are "undone", "again" and, for a heal, "restored".
func onPastTimes(op check.Op) func(p *player, args []string) error {
	return func(p *player, args []string) error {
		var m check.MakeUp
		err := withDuration(args, 2, func(span time.Duration) { m.From, m.To = model.At(time.Now().Add(-span)), model.At(time.Now()) })
		if err != nil {
			return err
		}
		for _, word := range args[3:] {
			switch word {
			case "undone":
				m.Undone = true
			case "again":
				m.Again = true
			case model.ReasonRestored:
				m.Reasons = []string{word}
			default:
				return fmt.Errorf("%w: %s has no option %q", ErrMalformed, op, word)
			}
		}
		return p.via(args, func(node, job string) { p.clients.do(check.Call{Op: op, Job: jobNamed(job), Node: node, MakeUp: m}) })
	}
}

// holdFile is the file in a data directory that "rota upgrade hold" writes.
const holdFile = "/format-hold"

// holdFormat keeps the host's agents from announcing a log format above model.MinFormat.
func (n *Node) holdFormat() {
	if err := errors.Join(os.MkdirAll(n.dir, 0o700), os.WriteFile(n.dir+holdFile, fmt.Appendln(nil, model.MinFormat), 0o600)); err != nil {
		n.cluster.t.Fatal(err)
	}
}

// releaseFormat ends the hold, if there is one.
func (n *Node) releaseFormat() error { return os.RemoveAll(n.dir + holdFile) }

// awaitFirstFormat waits for the log format with which a schedule begins.
func (c *Cluster) awaitFirstFormat() {
	want := model.Format
	if len(c.opts.HoldFormat) > 0 {
		want = model.MinFormat
	}
	c.Wait(fmt.Sprint("log format ", want), 30*time.Second, func() bool { return c.freshest().Settings().Format == want })
}

// countRaise counts the raise of a log format that was held. Call it before the faults end.
func (c *Cluster) countRaise() {
	if len(c.opts.HoldFormat) > 0 && c.freshest().Settings().Format > model.MinFormat {
		c.Trace.count(FormatRaised)
	}
}

// checkFormatRaised fails the test unless the cluster writes the newest log format. Call it when it has recovered.
func (c *Cluster) checkFormatRaised() {
	if format := c.freshest().Settings().Format; format != model.Format {
		c.t.Errorf("the log has format %d, although every hold was released", format)
	}
}
