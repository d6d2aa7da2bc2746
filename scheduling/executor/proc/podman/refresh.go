package podman

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// PullNewer is the policy for an image whose name refers to its newest version. Unlike podman's policy of that name, it
// limits how often and how long the registry is queried.
const PullNewer = "newer"

const (
	// refreshEvery is how often a node asks a registry about one image of one user. Registries count each request as a pull.
	refreshEvery = 5 * time.Minute
	// registryTimeout is how long a registry may take to send a manifest. It does not limit the download of a new image.
	registryTimeout = 5 * time.Second
	// keepChecks is how long the file of a check is kept.
	keepChecks = 24 * time.Hour
	// checkPassed is the content of the file of a check that has succeeded. Any other content is the reason for its failure.
	checkPassed = "ok"
)

// refresh replaces the node's copy of the image if its registry has a newer one, unless that has been checked recently.
// It returns a note for the attempt's result if the copy may be outdated.
//
// Each image has a file with the time and the result of its latest check. Its lock makes other attempts wait for a check in
// progress, so that attempts which start together run the same version.
func (m *monitor) refresh() (note string) {
	path := filepath.Join(m.ChecksDir, fmt.Sprintf("%d-%x", m.account().UID, sha256.Sum256([]byte(m.Container.Image))))
	_ = os.Mkdir(m.ChecksDir, 0o700)                                                // without the file, each attempt makes its own check
	if lock, err := os.OpenFile(path, os.O_CREATE|os.O_RDONLY, 0o600); err == nil { //nolint:gosec // the name is a hash
		defer lock.Close()
		for !m.stopped && errors.Is(unix.Flock(int(lock.Fd()), unix.LOCK_EX|unix.LOCK_NB), unix.EWOULDBLOCK) { //nolint:gosec // descriptors are small
			m.sleep(10 * pollPause)
		}
	}
	if m.stopped {
		return ""
	}
	result, _ := os.ReadFile(path) //nolint:gosec // the name is a hash
	if len(result) == 0 || olderThan(path, refreshEvery) {
		result = []byte(checkPassed)
		if err := m.pullIfPresent(); err != nil {
			result = fmt.Appendf(nil, "%.300s", err)
		}
		_ = os.WriteFile(path, result, 0o600)
		m.pruneChecks()
	}
	if string(result) == checkPassed {
		return ""
	}
	return fmt.Sprintf("the node's copy of %.100s was used, and may be outdated: %s", m.Container.Image, result)
}

// pullIfPresent pulls an image of which the node has a copy. A missing image is left to podman create, for which a
// failed pull is an error.
func (m *monitor) pullIfPresent() error {
	image := m.Container.Image
	names, _ := m.call(call{args: []string{"image", "inspect", "--format={{.RepoTags}}", "--", image}, stoppable: true})
	if names == "" || strings.Contains(names, "localhost/"+strings.TrimSuffix(image, ":latest")+":latest") { // the image is missing, or was built on the node
		return nil
	}
	began, timedOut := time.Now(), false
	_, err := m.call(call{args: []string{"pull", "--", image}, env: m.Container.PullEnv, stoppable: true, giveUp: func(stderr *os.File) bool {
		// Podman has no timeout for a manifest. It reports that it is copying as soon as it has one.
		timedOut = time.Since(began) >= registryTimeout && !strings.Contains(content(stderr), "Copying ")
		return timedOut
	}})
	switch {
	case err == nil:
		return nil
	case timedOut:
		return fmt.Errorf("its registry was unreachable, slow or limiting requests for %s", registryTimeout)
	case m.stopped:
		return errors.New("the attempt that was pulling a newer one was stopped")
	}
	return fmt.Errorf("it could not be pulled: %w", err)
}

func (m *monitor) pruneChecks() {
	checks, _ := os.ReadDir(m.ChecksDir)
	for _, check := range checks {
		if path := filepath.Join(m.ChecksDir, check.Name()); olderThan(path, keepChecks) {
			_ = os.Remove(path) // the next check tries again
		}
	}
}

// olderThan reports whether a file was last written that long ago, or before the clock was set back by as much.
func olderThan(path string, age time.Duration) bool {
	info, err := os.Stat(path)
	return err != nil || time.Since(info.ModTime()).Abs() >= age
}

// createPolicy returns the pull policy of podman create, which follows refresh.
func (c *Container) createPolicy() string {
	if c.Pull == PullNewer {
		return "missing"
	}
	return cmp.Or(c.Pull, "missing")
}
