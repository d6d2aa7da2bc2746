package e2e

import (
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// release is a released version that the current program must stay compatible with.
type release struct {
	cluster.Release
	// format is the newest log format that the release writes.
	format int
	// routes returns the methods of each API path, given a running node of the release.
	routes func(*testing.T, release, *cluster.Node) map[string][]string
	// configSource is the release's source file that declares the attributes of the agent configuration file.
	configSource string
	// configBlocks uses every block of the release's agent configuration file.
	configBlocks string
	// extended is set if the release has key files, tokens, secrets, receivers, calendars, bulk
	// pauses and backups. Its cluster is then secured and stores those too.
	extended bool
}

// releases lists every release. Each test of compatibility has one subtest per row.
var releases = []release{
	{
		Release: cluster.FirstRelease, format: 2, routes: routesInSources, configSource: "cmd/rota/agent/configfile.go",
	},
	{
		Release: "f4a0ae80889e15c0fabda215c8654e617f56c3c0", format: 7, routes: routesInOpenAPI, extended: true,
		configSource: "cmd/rota/agent/configfile.go", configBlocks: backupAndFenceBlocks,
	},
	{
		Release: "6d4aea95bd4defc32e2854ce5461f969636149f0", format: 8, routes: routesInOpenAPI, extended: true,
		configSource: "cmd/rota/agent/internal/config/file.go", configBlocks: backupAndFenceBlocks + oidcAndOutputStoreBlocks,
	},
	{
		Release: "85ed6209f2c8ecf60f8cbfdd15cadcc3e92ca142", format: 9, routes: routesInOpenAPI, extended: true,
		configSource: "cmd/rota/agent/internal/config/file.go", configBlocks: backupAndFenceBlocks + oidcAndOutputStoreBlocks,
	},
	{
		Release: cluster.LatestRelease, format: 10, routes: routesInOpenAPI, extended: true,
		configSource: "cmd/rota/agent/internal/config/file.go", configBlocks: backupAndFenceBlocks + oidcAndOutputStoreBlocks,
	},
}

const backupAndFenceBlocks = `
backup {
  every = "1h"
  keep  = 3
  dir   = "/var/backups/rota"
}
fence {
  command = ["/bin/true"]
  timeout = "30s"
}
`

const oidcAndOutputStoreBlocks = `
oidc {
  issuer       = "https://127.0.0.1:1"
  client_id    = "rota"
  redirect_url = "https://127.0.0.1:1/login-callback"
  group "platform" { role = "admin" }
}
output_store {
  url              = "https://127.0.0.1:1/bucket/rota"
  credentials_file = "/etc/rota/output-store.credentials"
}
`

// forEachRelease runs a parallel subtest for each release.
func forEachRelease(t *testing.T, test func(*testing.T, release)) {
	t.Helper()
	for _, r := range releases {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

// TestUpgradeFromReleased replaces the released program node by node, in the ways of
// the manual, while jobs are due all the time. Whatever was stored is there afterwards,
// and what was going on goes on.
func TestUpgradeFromReleased(t *testing.T) {
	t.Parallel()
	forEachRelease(t, testUpgrade)
}

func testUpgrade(t *testing.T, r release) {
	e := newEstate(t, r, r.Program(t))
	before := e.remember()

	cluster.Install(t, cluster.Binary(t), e.program(e.out))
	e.out.Stop() // nothing runs there
	e.out.Start()
	e.c.WaitReady()
	e.reload(e.holder)
	e.workMixed()
	e.reload(e.last)
	e.waitFormat(model.Format)
	wantNoNewAlert(t, e.c)
	if got := e.notes.lines(); len(got) != 1 {
		t.Errorf("the job did not outlive its agent, or was started again: %q", got)
	}
	before.check()
	e.finish()
}

// TestOpenReleased stops the released program on all nodes at once, and starts the new
// one on what it has left: snapshots, and what the log has after them.
func TestOpenReleased(t *testing.T) {
	t.Parallel()
	forEachRelease(t, testOpen)
}

func testOpen(t *testing.T, r release) {
	e := newEstate(t, r, r.Snapshotter(t))
	before := e.remember()
	e.waitSnapshots()
	e.load.quiet()
	for _, n := range e.c.Nodes {
		n.Signal(syscall.SIGTERM)
	}
	for _, n := range e.c.Nodes {
		if n.Gone(); n.ExitCode() != 0 {
			t.Errorf("%s ended with %d after SIGTERM", n.Name, n.ExitCode())
		}
	}
	for _, n := range e.c.Nodes {
		cluster.Install(t, cluster.Binary(t), e.program(n))
		n.Start()
	}
	e.c.WaitReady()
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
