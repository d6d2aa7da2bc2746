package e2e

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// damageJobs are the jobs of the node %[1]s. The output of "print" is longer than its replicated end, and each of its
// runs moves the previous one to the archive. "hold" notes its start in the directory %[3]s, and waits for a file there.
const damageJobs = `
job "print-%[1]s" {
  history { runs = 1 }
  overlap = "allow"
  constraint {
    attribute = "name"
    value     = "%[1]s"
  }
  task "main" {
    driver  = "shell"
    command = "seq %[2]d; echo $ROTA_RUN_ID"
  }
}

job "hold-%[1]s" {
  constraint {
    attribute = "name"
    value     = "%[1]s"
  }
  task "main" {
    driver  = "shell"
    command = "echo $ROTA_RUN_ID >> %[3]s/started; until [ -e %[3]s/go ]; do sleep 0.1; done"
  }
}
`

// damageScene is the cluster of one damageCase, with everything that it has acknowledged.
type damageScene struct {
	damageCase
	t      *testing.T
	random *rand.Rand
	c      *cluster.Cluster
	victim *cluster.Node
	// first is a server that is not the victim, unless there is only one. second is the server that may be down.
	first, second *cluster.Node
	donor         string // another node's data directory
	original      string // a copy of the entry from before the damage
	signals       string // the directory of the jobs "hold"
	firstLife     string // the result of victimLife before the damage
	lines         int    // of each run's output
	snapshots     bool
	damaged       bool
	logged        int // the length of the victim's log at its latest start

	jobs []string
	runs []*acknowledgedRun
	held string // the run that was active during the damage, if any
}

type acknowledgedRun struct {
	id, node string
	// late is true if the run began after the damage, which therefore cannot excuse its loss.
	late, succeeded bool
}

// newDamageScene starts a cluster, and gives each of its nodes data.
func newDamageScene(t *testing.T, d damageCase, random *rand.Rand) *damageScene {
	s := &damageScene{damageCase: d, t: t, random: random, signals: t.TempDir(), original: filepath.Join(t.TempDir(), "entry")}
	s.lines = []int{3000, 20000}[random.IntN(2)] // a pack, or a directory
	// Without a snapshot, the log restores the archive.
	s.snapshots = random.IntN(3) == 0 || d.path == "history" || d.path == "raft/snapshots"
	s.start()
	for _, n := range slices.Concat(s.c.Nodes, s.c.Workers) {
		s.must("the jobs of "+n.Name, func(ctx context.Context) error {
			_, err := s.first.Client().PutFile(ctx, "jobs.hcl", fmt.Appendf(nil, damageJobs, n.Name, s.lines, s.signals), model.DefaultNamespace, false)
			return err
		})
		s.jobs = append(s.jobs, "print-"+n.Name, "hold-"+n.Name)
	}
	s.must("a secret", func(ctx context.Context) error {
		_, err := s.first.Client().PutSecret(ctx, model.DefaultNamespace, "password", "hunter2")
		return err
	})
	s.printOn(slices.Concat(s.c.Nodes, s.c.Workers)...)
	s.awaitCopies()
	s.cast()
	s.printOn(s.victim)
	s.awaitCopies()
	s.store()
	s.addRareEntries()
	s.must("the life of the victim", func(ctx context.Context) (err error) {
		s.firstLife, err = s.victimLife(ctx)
		return err
	})
	if strings.HasPrefix(s.path, "output") {
		s.must("the mark of the output", func(context.Context) error {
			_, err := os.Stat(filepath.Join(s.victim.Dir, "output.json"))
			return err
		})
	}
	return s
}

func (s *damageScene) start() {
	opts := cluster.Options{KeyFile: cluster.NewKeyFile(s.t)}
	if s.snapshots {
		opts.Program = cluster.Snapshotter(s.t)
	}
	if s.node == ofOnlyServer {
		opts.Nodes = 1
	}
	s.c = cluster.Start(s.t, opts)
	s.first = s.c.Nodes[0]
	workers := 0
	if s.node == ofWorker && s.how == "replace" && s.belongs() {
		workers = 2
	} else if s.node == ofWorker || s.node == ofServer && (!s.belongs() || s.path == "copies") {
		workers = 1
	}
	for i := range workers {
		name := fmt.Sprint("w", i+1)
		s.c.StartWorker(name, s.c.JoinToken(name, "--namespace", model.DefaultNamespace))
	}
}

// cast chooses the part of each node.
func (s *damageScene) cast() {
	if s.node == ofOnlyServer {
		s.victim = s.first
		if s.how == "replace" {
			other := s.damageCase
			other.how = ""
			foreign := newDamageScene(s.t, other, s.random)
			foreign.victim.Kill()
			s.donor = foreign.victim.Dir
		}
		return
	}
	chosen := s.random.IntN(3)
	if s.node == ofServer && s.path == "copies" {
		chosen = slices.Index(s.c.Nodes, holdersOf(s.runs[len(s.runs)-1].id, s.c.Nodes...)[0]) // that is the worker's run
	}
	s.victim, s.first, s.second = s.c.Nodes[chosen], s.c.Nodes[(chosen+1)%3], s.c.Nodes[(chosen+2)%3]
	s.donor = s.second.Dir
	if s.node == ofWorker {
		s.victim = s.c.Workers[0]
	}
	if (s.node == ofWorker) == s.belongs() {
		s.donor = s.c.Workers[len(s.c.Workers)-1].Dir
	}
}

// addRareEntries creates the entries that servers have only during an upgrade or while they join again.
func (s *damageScene) addRareEntries() {
	for _, n := range s.c.Nodes {
		var err error
		switch s.path {
		case "format-hold":
			err = os.WriteFile(filepath.Join(n.Dir, s.path), fmt.Appendln(nil, model.Format), 0o600)
		case "before-upgrade":
			err = os.Mkdir(filepath.Join(n.Dir, s.path), 0o700)
			ask(s.t, s.c, n, "backup", "save", filepath.Join(n.Dir, s.path, "backup"))
		case "former-cluster-id":
			err = copyEntry(filepath.Join(n.Dir, "cluster-id"), filepath.Join(n.Dir, s.path))
		}
		if err != nil {
			s.t.Fatal(err)
		}
	}
}

// play damages the victim's data directory, restarts it, and checks what is left.
func (s *damageScene) play() {
	if s.secondDown {
		s.second.Kill()
	}
	s.addJob("before")
	if s.path == "exec" {
		s.startHeldRun()
	}
	if s.running {
		s.inflict()
		s.addJob("after")
		for range 2 { // the second run moves the first to the archive
			s.printOn(s.victim)
			s.awaitCopies()
		}
		s.store()
		if s.stopped() {
			s.refusal()
		}
	}
	s.stop()
	if !s.running {
		s.inflict()
	}
	s.restart()
	if !s.works() && !s.repair() {
		return
	}
	s.checkState()
	s.checkHeldRun()
	s.checkRuns()
	s.checkOutput()
}

func (s *damageScene) inflict() {
	err := copyEntry(filepath.Join(s.victim.Dir, s.path), s.original)
	s.logged = len(s.victim.Log())
	if err := errors.Join(err, s.damage(s.victim.Dir, s.donor, s.random)); err != nil {
		s.t.Fatal(err)
	}
	s.damaged = true
}

// cutsPower reports whether all servers stop, so that the latest writes are only on the disks of the victim and of first.
func (s *damageScene) cutsPower() bool { return s.secondDown && s.node == ofServer }

func (s *damageScene) stop() {
	signal := syscall.SIGKILL
	if !s.secondDown && s.held == "" && s.random.IntN(2) == 0 {
		signal = syscall.SIGTERM
	}
	if s.cutsPower() {
		s.first.Kill()
	}
	if pid := s.victim.PID(); pid != 0 {
		_ = syscall.Kill(pid, signal) // it may be stopping by itself
	}
	s.victim.Gone()
}

// restart starts all nodes that are down. After a power cut, the victim first gets the chance to elect the server that
// lacks the latest writes.
func (s *damageScene) restart() {
	idFile := filepath.Join(s.victim.Dir, "node-id")
	id, _ := os.ReadFile(idFile)
	s.startVictim()
	if s.secondDown {
		s.second.Start()
	}
	if !s.cutsPower() {
		return
	}
	s.unlessStopped("a new identity, or a write without the third server", func(ctx context.Context) error {
		if now, _ := os.ReadFile(idFile); len(now) > 0 && string(now) != string(id) {
			return nil
		}
		return s.putJob(ctx, s.second, "without-the-third")
	})
	s.first.Start()
}

func (s *damageScene) startVictim() {
	s.logged = len(s.victim.Log())
	s.victim.Start()
}

// stopped reports whether the victim has ended by itself, or has said that it waits for an operator.
func (s *damageScene) stopped() bool {
	return s.damaged && (s.victim.PID() == 0 || s.node == ofOnlyServer && strings.Contains(s.victim.Log()[s.logged:], waitsForOperator))
}

const waitsForOperator = "cannot create or join a cluster until the cause is fixed"

// must repeats a request until it succeeds.
func (s *damageScene) must(what string, request func(context.Context) error) {
	s.t.Helper()
	cluster.Eventually(s.t, settleWithin, what, func() error {
		ctx, cancel := context.WithTimeout(s.t.Context(), 2*time.Second)
		defer cancel()
		return request(ctx)
	})
}

// unlessStopped is like must, but gives up when the victim has stopped.
func (s *damageScene) unlessStopped(what string, request func(context.Context) error) {
	s.t.Helper()
	s.must(what, func(ctx context.Context) error {
		if s.stopped() {
			return nil
		}
		return request(ctx)
	})
}

func (s *damageScene) putJob(ctx context.Context, n *cluster.Node, name string) error {
	_, err := n.Client().PutJobs(ctx, []model.JobSpec{oneTask(name, model.Task{Name: "main", Command: "/bin/true"})}, false)
	if err == nil {
		s.jobs = append(s.jobs, name)
	}
	return err
}

func (s *damageScene) addJob(name string) {
	s.unlessStopped("the job "+name, func(ctx context.Context) error { return s.putJob(ctx, s.first, name) })
}

// startRun returns the ID of a new run, or "" if the victim has stopped.
func (s *damageScene) startRun(job string) (id string) {
	key := fmt.Sprint(job, "-", len(s.runs))
	s.unlessStopped("a run of "+job, func(ctx context.Context) error {
		run, err := s.first.Client().RunJob(ctx, model.JobKey{Namespace: model.DefaultNamespace, Name: job}, key)
		id = run.ID
		return err
	})
	return id
}

// printOn runs the job "print" of each node.
func (s *damageScene) printOn(nodes ...*cluster.Node) {
	for _, n := range nodes {
		r := &acknowledgedRun{id: s.startRun("print-" + n.Name), node: n.Name, late: s.damaged}
		if r.id == "" {
			return
		}
		s.runs = append(s.runs, r)
		s.unlessStopped("a successful run on "+n.Name, func(ctx context.Context) error {
			run, _, err := s.first.Client().Run(ctx, r.id, api.Read{})
			if err == nil && run.State != model.RunSucceeded {
				err = errors.New(s.c.DescribeRun(r.id))
			}
			r.succeeded = err == nil
			return err
		})
	}
}

func (s *damageScene) startHeldRun() {
	s.held = s.startRun("hold-" + s.victim.Name)
	awaitFile(s.t, filepath.Join(s.signals, "started"), s.held+"\n")
}

// awaitCopies waits until a server has a complete copy of the output of the runs since the damage, or else of all runs.
func (s *damageScene) awaitCopies() {
	if s.node == ofOnlyServer {
		return
	}
	s.unlessStopped("copies of the output", func(context.Context) error {
		for _, r := range s.runs {
			if r.late == s.damaged && !slices.ContainsFunc(holdersOf(r.id, s.c.Nodes...), func(n *cluster.Node) bool {
				partial, _ := filepath.Glob(filepath.Join(n.Dir, "copies", "*", r.id+".*", "partial"))
				return len(partial) == 0
			}) {
				return fmt.Errorf("run %s of %s has none", r.id, r.node)
			}
		}
		return nil
	})
}

// store makes the servers write their archives and, if they take snapshots, one that covers all writes so far.
func (s *damageScene) store() {
	var index uint64
	for _, n := range s.c.Up() {
		s.unlessStopped("a backup of "+n.Name, func(ctx context.Context) error {
			backup, err := n.Client().Backup(ctx, false)
			if err != nil {
				return err
			}
			_, err = io.Copy(io.Discard, backup)
			state, errState := n.State(ctx)
			index = max(index, state.Index)
			return errors.Join(err, backup.Close(), errState)
		})
	}
	if !s.snapshots {
		return
	}
	s.unlessStopped("snapshots", func(ctx context.Context) error {
		i := slices.IndexFunc(s.c.Up(), func(n *cluster.Node) bool { return newestSnapshotIndex(n) < index })
		if i < 0 {
			return nil
		}
		_, err := s.first.Client().PutSecret(ctx, model.DefaultNamespace, "filler", "one more entry")
		return errors.Join(fmt.Errorf("a server has none at index %d", index), err)
	})
}

func newestSnapshotIndex(n *cluster.Node) (newest uint64) {
	snapshots, _ := os.ReadDir(filepath.Join(n.Dir, "raft", "snapshots"))
	for _, dir := range snapshots {
		var term, index, at uint64
		if _, err := fmt.Sscanf(dir.Name()+"\n", "%d-%d-%d\n", &term, &index, &at); err == nil {
			newest = max(newest, index)
		}
	}
	return newest
}
