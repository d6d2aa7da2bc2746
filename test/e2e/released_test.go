package e2e

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// release is a released version, whose data the current program must open.
type release struct {
	cluster.Release
	// format is the newest log format that the release writes.
	format int
}

// releases lists every release, oldest first.
var releases = []release{
	{cluster.FirstRelease, 2},
	{"f4a0ae80889e15c0fabda215c8654e617f56c3c0", 7},
	{"6d4aea95bd4defc32e2854ce5461f969636149f0", 8},
	{"85ed6209f2c8ecf60f8cbfdd15cadcc3e92ca142", 9},
	release050,
	latest,
}

var (
	release050 = release{cluster.Release050, 10}
	// belowFloor is the newest release that is older than model.MinVersion.
	belowFloor = release050
	// latest is the only release with which the current program must work together.
	latest = release{cluster.LatestRelease, 11}
)

// extended reports whether the release has key files, tokens, secrets, receivers, calendars, bulk pauses and backups. Its
// cluster is then secured, and stores those too.
func (r release) extended() bool { return r.Release != cluster.FirstRelease }

func (r release) has(f model.Feature) bool { return f.InFormat(r.format) }

// TestUpgradeFromReleased replaces the latest release node by node, in the ways of the manual, while jobs are due every
// second. Every scheduled time runs exactly once, everything that was stored remains, and a running task continues.
func TestUpgradeFromReleased(t *testing.T) {
	t.Parallel()
	e := newEstate(t, latest, latest.Program(t), 3)
	before := e.remember()

	e.restartWith(e.out, cluster.Binary(t)) // nothing runs there
	e.reload(e.holder)
	e.workMixed()
	e.reload(e.last)
	e.waitFormat(model.Format)
	e.rota(0, "run", workerJob, "--namespace", workerNamespace, "--wait") // on the worker of the release
	e.reload(e.worker)
	wantNoNewAlert(t, e.c)
	if got := e.notes.lines(); len(got) != 1 {
		t.Errorf("the job did not outlive its agent, or was started again: %q", got)
	}
	before.check()
	e.finish()
}

// TestOpenReleased stops every node of a release, and starts the current program on the same data. Three servers leave
// snapshots and the rest of the log. A single server leaves only its log, as a quiet cluster does.
//
//rota:suite long
func TestOpenReleased(t *testing.T) {
	t.Parallel()
	for _, r := range releases {
		t.Run(r.String()+"/three servers", func(t *testing.T) {
			t.Parallel()
			e := newEstate(t, r, r.Snapshotter(t), 3)
			before := e.remember()
			e.waitSnapshots()
			e.reopen(before)
		})
		t.Run(r.String()+"/one server", func(t *testing.T) { openOneServer(t, r) })
	}
}

// TestOpenLatestRelease is the part of TestOpenReleased that needs no program besides that of the latest release.
func TestOpenLatestRelease(t *testing.T) { openOneServer(t, latest) }

func openOneServer(t *testing.T, r release) {
	t.Parallel()
	e := newEstate(t, r, r.Program(t), 1)
	e.reopen(e.remember())
}

// reopen stops all nodes, starts the current program on their data, and checks that nothing is missing.
func (e *estate) reopen(before *memory) {
	e.t.Helper()
	nodes := slices.Concat(e.c.Nodes, e.c.Workers)
	e.load.quiet()
	for _, n := range nodes {
		n.Signal(syscall.SIGTERM)
	}
	for _, n := range nodes {
		n.Gone()
		if n.ExitCode() != 0 {
			e.t.Errorf("%s ended with %d after SIGTERM", n.Name, n.ExitCode())
		}
	}
	for _, n := range nodes {
		cluster.Install(e.t, cluster.Binary(e.t), e.program(n))
		n.Start()
	}
	e.c.WaitReady()
	e.c.WaitWorkers(e.c.Workers...)
	e.waitFormat(model.Format)
	before.check()
	e.finish()
}

// waitSnapshots returns once each node has a snapshot of all that there is now.
func (e *estate) waitSnapshots() {
	e.t.Helper()
	now, err := e.c.Leader().State(e.t.Context())
	if err != nil {
		e.t.Fatal(err)
	}
	for _, n := range e.c.Nodes {
		cluster.Eventually(e.t, settleWithin, fmt.Sprintf("a snapshot of %s at index %d", n.Name, now.Index), func() error {
			// Their folders are called TERM-INDEX-TIME, and .tmp until they are whole.
			found, err := filepath.Glob(filepath.Join(n.Dir, "raft", "snapshots", "*-*-*[0-9]"))
			for _, path := range found {
				index, _ := strconv.ParseUint(strings.Split(filepath.Base(path), "-")[1], 10, 64)
				if index >= now.Index {
					return nil
				}
			}
			return errors.Join(err, fmt.Errorf("there are %q", found))
		})
	}
}

// reload replaces a node's agent, and nothing else of it, by the new program.
func (e *estate) reload(n *cluster.Node) {
	e.t.Helper()
	e.reloadWith(n, cluster.Binary(e.t))
}

// reloadWith is reload with any program.
func (e *estate) reloadWith(n *cluster.Node, program string) {
	e.t.Helper()
	cluster.Install(e.t, program, e.program(n))
	newAgent(e.t, n, func() { n.Signal(syscall.SIGHUP) })
	checkExecutable(e.t, n, e.program(n))
	e.c.WaitReady()
}

// workMixed has a leader of the new program work with a follower of the released one:
// they come to the same state, and write what both know.
func (e *estate) workMixed() {
	e.t.Helper()
	// A transfer fails if it takes longer than an election timeout.
	cluster.Eventually(e.t, settleWithin, "a leader with the new program", func() error {
		if e.c.Leader() != e.last {
			return nil
		}
		r := e.c.CLIOf(e.released, e.last, "leader", "transfer")
		return fmt.Errorf("%s was still the leader; the transfer exited with %d: %s", e.last.Name, r.Code, r.Stderr)
	})
	e.c.WaitReady()
	e.rota(0, "run", "slices", "--wait")
	e.rota(0, "run", "placed", "--wait")
	e.rota(1, "run", "failing", "--wait")
	seen := map[uint64]map[string]string{} // the hash of each node at an index
	cluster.Eventually(e.t, settleWithin, "all nodes at one index", func() error {
		for _, n := range e.c.Nodes {
			s, err := n.State(e.t.Context())
			if err != nil {
				return err
			}
			if seen[s.Index] == nil {
				seen[s.Index] = map[string]string{}
			}
			if seen[s.Index][n.Name] = s.Hash; len(seen[s.Index]) == len(e.c.Nodes) {
				return nil
			}
		}
		return errors.New("they were seen at different ones")
	})
	for index, hashes := range seen {
		for name, hash := range hashes {
			if hash != hashes[e.last.Name] && hashes[e.last.Name] != "" {
				e.t.Errorf("at index %d the state of %s is not that of %s, which runs the released program", index, name, e.last.Name)
			}
		}
	}
	e.waitFormat(e.release.format)
}
