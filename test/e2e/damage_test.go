package e2e

import (
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// The nodes whose data directory is damaged.
const (
	ofServer     = "server"      // one of three
	ofOnlyServer = "only-server" // nobody else has its data
	ofWorker     = "worker"
)

// damageSample is the number of random cases without ROTA_LONG.
const damageSample = 24

// TestDamagedDataDirectory damages each entry of a data directory in each way. Afterwards, everything that was
// acknowledged is still there, or the node has refused to start with the file and a fix that works, or the loss is
// reported and the cluster is not healthy.
//
// The seed chooses the sample, and in each case the server, how it ends, and where files are cut. ROTA_DAMAGE_SEED
// replaces it. To repeat one case, set ROTA_LONG=1 and pass its name to -run.
//
//rota:suite long
func TestDamagedDataDirectory(t *testing.T) {
	t.Parallel()
	seed := uint64(1)
	if text := os.Getenv("ROTA_DAMAGE_SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
			t.Fatalf("ROTA_DAMAGE_SEED: %v", err)
		}
	}
	entries := dataEntries(t)
	cases := damageCases(entries)
	if !long() {
		cases = sampleOf(t, cases, seed)
	}
	for _, d := range cases {
		t.Run(d.String(), func(t *testing.T) {
			t.Parallel()
			name := fnv.New64a()
			name.Write([]byte(d.String()))
			s := newDamageScene(t, d, rand.New(rand.NewPCG(seed, name.Sum64())))
			checkDocumented(t, s.victim.Dir, entries)
			s.play()
		})
	}
}

// sampleOf returns random cases, and those that have lost data in a released version.
func sampleOf(t *testing.T, cases []damageCase, seed uint64) []damageCase {
	t.Helper()
	always := []string{"server,raft,empty,stopped,second-down", "only-server,history,empty,running"}
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	sample := slices.Clone(cases[:damageSample])
	for _, name := range always {
		i := slices.IndexFunc(cases, func(d damageCase) bool { return d.String() == name })
		if i < 0 {
			t.Fatalf("there is no case %s", name)
		}
		if i >= damageSample {
			sample = append(sample, cases[i])
		}
	}
	return sample
}

// dataEntry is a file or directory of a data directory.
type dataEntry struct {
	path               string
	isDir              bool
	onServer, onWorker bool
}

// dataEntries returns the entries that the design page lists.
func dataEntries(t *testing.T) (entries []dataEntry) {
	t.Helper()
	page, err := os.ReadFile("../../docs/design/node.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "## Where data is stored")
	for _, row := range regexp.MustCompile("(?m)^\\| (`.*?`) \\| (\\w+) \\|").FindAllStringSubmatch(table, -1) {
		for name := range strings.SplitSeq(strings.ReplaceAll(row[1], "`", ""), ", ") {
			path, isDir := strings.CutSuffix(name, "/")
			entries = append(entries, dataEntry{path, isDir, row[2] != "workers", row[2] != "servers"})
		}
	}
	if rows := strings.Count(table, "\n| `"); rows == 0 || len(entries) < rows {
		t.Fatalf("found %d entries in %d rows of the table in docs/design/node.md", len(entries), rows)
	}
	return entries
}

// checkDocumented fails if a data directory has an entry that the design page does not list, and that is therefore never
// damaged.
func checkDocumented(t *testing.T, dir string, entries []dataEntry) {
	t.Helper()
	found, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range found {
		temporary := strings.Contains(f.Name(), ".tmp") || strings.HasPrefix(f.Name(), ".")
		if !temporary && !slices.ContainsFunc(entries, func(e dataEntry) bool { return e.path == f.Name() }) {
			t.Errorf("docs/design/node.md does not list %s", f.Name())
		}
	}
}

type damageCase struct {
	dataEntry
	node string
	how  string // delete, empty, truncate or replace
	// running damages the directory under a running agent. secondDown has another server miss the latest writes.
	running, secondDown bool
}

func (d damageCase) String() string {
	name := strings.Join([]string{d.node, filepath.Base(d.path), d.how, map[bool]string{false: "stopped", true: "running"}[d.running]}, ",")
	if d.secondDown {
		name += ",second-down"
	}
	return name
}

// belongs reports whether the damaged node normally has the entry.
func (d damageCase) belongs() bool {
	if d.node == ofWorker {
		return d.onWorker
	}
	return d.onServer
}

func damageCases(entries []dataEntry) (cases []damageCase) {
	for _, node := range []string{ofServer, ofOnlyServer, ofWorker} {
		for _, entry := range entries {
			for _, how := range []string{"delete", "empty", "truncate", "replace"} {
				for when := range 4 {
					d := damageCase{entry, node, how, when&1 != 0, when&2 != 0}
					// An entry of the other role can only be copied in.
					copiedIn := how == "replace" && node != ofOnlyServer
					if (d.belongs() || copiedIn) && (node != ofOnlyServer || !d.secondDown) {
						cases = append(cases, d)
					}
				}
			}
		}
	}
	return cases
}

// damage changes the entry in dir. A replacement comes from the data directory donor.
func (d damageCase) damage(dir, donor string, random *rand.Rand) error {
	path := filepath.Join(dir, d.path)
	switch {
	case d.how == "delete":
		return removeEntry(path)
	case d.how == "empty" && d.isDir:
		children, _ := filepath.Glob(filepath.Join(path, "*")) // the pattern is valid
		var err error
		for _, child := range children {
			err = errors.Join(err, removeEntry(child))
		}
		return err
	case d.how == "empty":
		return eachFile(path, func(file string, _ int64) error { return os.Truncate(file, 0) })
	case d.how == "truncate":
		kept := 0.1 + 0.8*random.Float64()
		return eachFile(path, func(file string, size int64) error { return os.Truncate(file, int64(kept*float64(size))) })
	case !d.isDir && random.IntN(2) == 0: // as cp does, which keeps the inode
		return copyEntry(filepath.Join(donor, d.path), path)
	}
	return errors.Join(removeEntry(path), copyEntry(filepath.Join(donor, d.path), path))
}

// removeEntry renames a directory before it deletes it, so that it does not fail if an agent is creating files there.
func removeEntry(path string) error {
	hidden := filepath.Join(filepath.Dir(path), ".deleted")
	if err := os.Rename(path, hidden); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.RemoveAll(hidden)
}

func copyEntry(from, to string) error {
	return eachFile(from, func(file string, _ int64) error {
		content, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		target := to + strings.TrimPrefix(file, from)
		return errors.Join(os.MkdirAll(filepath.Dir(target), 0o700), os.WriteFile(target, content, 0o600))
	})
}

// eachFile calls do for each regular file at or below path. It ignores files that a running agent removes meanwhile.
func eachFile(path string, do func(file string, size int64) error) error {
	return filepath.Walk(path, func(file string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().IsRegular() {
			err = do(file, info.Size())
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%s: %w", file, err)
		}
		return nil
	})
}

// TestTheOnlyServerSavesItsState deletes the only copy of a cluster's log under its running agent.
//
//rota:suite long
func TestTheOnlyServerSavesItsState(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n := c.Nodes[0]
	apply(t, c, keptFile)
	if err := errors.Join(removeEntry(filepath.Join(n.Dir, "raft")), n.Wait(settleWithin)); err != nil {
		t.Fatal(err)
	}
	saved := regexp.MustCompile(`saved as the backup ([^\s"]+)`).FindStringSubmatch(n.Log())
	if saved == nil {
		t.Fatal("the agent has stopped without naming a backup")
	}
	if out := ask(t, c, n, "backup", "inspect", saved[1]).Stdout; !strings.Contains(out, "0 audit rows") {
		t.Errorf("the backup has no archive:\n%s", out)
	}
	n.Start()
	former := filepath.Join(n.Dir, "former-cluster-id")
	awaitOutput(t, c, "truncate -s 0 "+former, "health")
	if err := os.Truncate(former, 0); err != nil {
		t.Fatal(err)
	}
	n.Restart()
	c.WaitReady()
	ask(t, c, n, "backup", "restore", saved[1])
	hasJob(t, n, "kept")
}
