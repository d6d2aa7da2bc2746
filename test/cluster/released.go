package cluster

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// Release is a released version of rota, identified by its full commit hash. Its methods
// build from the repository's history, once for all tests. They skip the test if the
// history is missing, as it is in a source archive or a shallow clone.
type Release string

// FirstRelease is the oldest released version.
const FirstRelease Release = "9a86477fbbbf6dc3433be89340a795078458e712"

// Release050 is version 0.5.0, the newest release from which a running node cannot be upgraded directly.
const Release050 Release = "22dbd48de563a4f2a4cdaf50229f1d34276a944e"

// LatestRelease is the newest released version.
const LatestRelease Release = "3656e3cc5e4a03263aebc9988586b9c3b4102e43"

// errNoHistory: the sources are not in a git repository that has the released commit.
var errNoHistory = errors.New("the released program cannot be built")

// Released returns the path of the program of [FirstRelease].
func Released(t testing.TB) string {
	t.Helper()
	return FirstRelease.Program(t)
}

// String returns the abbreviated commit hash.
func (r Release) String() string { return string(r[:7]) }

// Program returns the path of the release's executable. Tests must not modify it.
func (r Release) Program(t testing.TB) string {
	t.Helper()
	return r.cached(t, "rota", "", func(sources, path string) error { return goBuild(sources, path, programPackage) })
}

// Snapshotter is like [Release.Program], but the executable takes a snapshot of its state after
// a few seconds instead of after thousands of log entries.
func (r Release) Snapshotter(t testing.TB) string {
	t.Helper()
	return r.cached(t, "rota-snapshotter", fmt.Sprint(snapshotterEdits), buildSnapshotter)
}

// cached returns the path of a file that build derives from the release's sources. A release never changes, so the
// file is kept for later runs with the same version and flags of Go. See [BuildCached] for the recipe.
func (r Release) cached(t testing.TB, name, recipe string, build func(sources, path string) error) string {
	t.Helper()
	recipe = strings.Join([]string{string(r), runtime.Version(), runtime.GOARCH, os.Getenv("GOAMD64"), os.Getenv("GOFLAGS"), recipe}, " ")
	path, err := BuildCached("rota-releases", name+"-"+r.String(), recipe, func(path string) error {
		if err := build(r.Sources(t), path); err != nil {
			return err
		}
		file, err := os.Open(path)
		if err != nil {
			return err
		}
		return errors.Join(file.Sync(), file.Close()) // a power loss must not leave a truncated file in the cache
	})
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// Sources returns a directory with the release's source tree. Tests must not modify it.
func (r Release) Sources(t testing.TB) string {
	t.Helper()
	path, err := BuildOnce("sources-"+r.String(), func(dir string) error {
		root, err := repository()
		if err != nil {
			return err
		}
		return checkOut(root, string(r), dir)
	})
	if errors.Is(err, errNoHistory) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// Snapshotter is like [Release.Snapshotter], for the current sources.
func Snapshotter(t testing.TB) string {
	t.Helper()
	path, err := BuildOnce("rota-snapshotter", func(path string) error {
		root, err := repository()
		if err != nil {
			return err
		}
		return buildSnapshotter(root, path)
	})
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// snapshotterEdits maps lines of the Raft configuration to their replacements.
var snapshotterEdits = map[string]string{
	"defaultSnapshotThreshold = 8192":             "defaultSnapshotThreshold = 16",
	"defaultSnapshotInterval  = 30 * time.Second": "defaultSnapshotInterval  = time.Second",
}

// buildSnapshotter builds the sources in dir with one file replaced.
func buildSnapshotter(dir, program string) error {
	path := filepath.Join(dir, "membership", "raftnode", "config.go")
	if _, err := os.Stat(path); err != nil { // releases up to 0.5.0
		path = filepath.Join(dir, "cmd", "rota", "agent", "raftnode", "config.go")
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("reading when the released program takes snapshots: %w", err)
	}
	changed := string(text)
	for old, now := range snapshotterEdits {
		if !strings.Contains(changed, old) {
			return fmt.Errorf("%s does not say %q", path, old)
		}
		changed = strings.Replace(changed, old, now, 1)
	}
	replacement, overlay := program+"-config.go", program+"-overlay.json"
	list, err := json.Marshal(map[string]any{"Replace": map[string]string{path: replacement}})
	if err := errors.Join(err, os.WriteFile(replacement, []byte(changed), 0o600), os.WriteFile(overlay, list, 0o600)); err != nil {
		return fmt.Errorf("writing what is replaced: %w", err)
	}
	return goBuild(dir, program, programPackage, "-overlay", overlay)
}

// repository returns the folder of the module, which must be that of a clone.
func repository() (string, error) {
	out, err := exec.Command("go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("looking for go.mod: %w", err)
	}
	root := filepath.Dir(strings.TrimSpace(string(out)))
	_, err = os.Stat(filepath.Join(root, ".git"))
	if errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("%w: %s is no clone of the repository", errNoHistory, root)
	}
	return root, err
}

// checkOut writes the files of a commit to a folder, which it makes.
func checkOut(root, commit, dir string) error {
	if err := exec.Command("git", "-C", root, "cat-file", "-e", commit+"^{commit}").Run(); err != nil {
		return fmt.Errorf("%w: the clone in %s lacks commit %s: git fetch --unshallow brings it", errNoHistory, root, commit)
	}
	archive := dir + ".zip"
	out, err := exec.Command("git", "-C", root, "archive", "--format=zip", "-o", archive, commit).CombinedOutput()
	if err != nil {
		return fmt.Errorf("reading the released commit %s from the history in %s: %w\n%s", commit, root, err, out)
	}
	files, err := zip.OpenReader(archive)
	if err != nil {
		return fmt.Errorf("opening the archive of commit %s: %w", commit, err)
	}
	return errors.Join(os.CopyFS(dir, files), files.Close(), os.Remove(archive))
}
