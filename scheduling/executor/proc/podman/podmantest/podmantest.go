// Package podmantest provides tests with the real podman, using a private storage that contains one image. It contacts
// no registry.
package podmantest

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// Image holds busybox. It prints "of the image" unless it is given arguments, and has the variable OWN.
const Image = "localhost/busybox:test"

// Store is a podman's storage.
type Store struct {
	// Dir holds all of it. Env leads podman there.
	Dir string
	Env []string
	t   testing.TB
	as  *syscall.Credential
}

// New returns a store for the user of that uid, with the same gid, which is removed at the test's end. It skips the test
// where a tool or a right is missing.
func New(t testing.TB, uid int) *Store {
	t.Helper()
	for _, tool := range []string{"podman", "busybox", runtime()} {
		if _, err := exec.LookPath(tool); err != nil || os.Geteuid() != 0 {
			t.Skipf("containers take root and %s, which make deps installs", tool)
		}
	}
	dir, err := os.MkdirTemp("", "pm") // short: podman bounds the length of its folders' paths
	if err != nil {
		t.Fatal(err)
	}
	s := &Store{Dir: dir, t: t, as: &syscall.Credential{Uid: uint32(uid), Gid: uint32(uid)}} //nolint:gosec // a test's own number
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	s.Env = []string{"CONTAINERS_CONF=" + dir + "/containers.conf", "CONTAINERS_STORAGE_CONF=" + dir + "/storage.conf"}
	if uid != 0 {
		s.Env = append(s.Env, "HOME="+dir, "XDG_RUNTIME_DIR="+dir, "XDG_CONFIG_HOME="+dir, "XDG_DATA_HOME="+dir)
	}
	// Podman's own limits are above what some machines allow.
	settings := fmt.Sprintf("[containers]\ndefault_ulimits=['nofile=1024:1024','nproc=1024:1024']\n[network]\nnetwork_config_dir='%[1]s/net'\n"+
		"[engine]\ntmp_dir='%[1]s/tmp'\nlock_type='file'\nevents_logger='none'\nruntime='%[2]s'\n", dir, runtime())
	storage := fmt.Sprintf("[storage]\ndriver='vfs'\ngraphroot='%[1]s/root'\nrootless_storage_path='%[1]s/root'\nrunroot='%[1]s/run'\n", dir)
	if err := errors.Join(os.Chown(dir, uid, uid), s.write("containers.conf", settings), s.write("storage.conf", storage), s.writeImage()); err != nil {
		t.Fatal(err)
	}
	s.Podman("import", "--quiet", `--change=CMD ["echo", "of the image"]`, "--change=ENV OWN=image", dir+"/image.tar", Image)
	t.Cleanup(func() {
		s.Podman("rm", "--all", "--force", "--time=0") // after a failure
		if uid != 0 {
			s.Podman("system", "migrate") // ends the process that podman keeps for the user
		}
	})
	return s
}

// runtime is crun, but where that refuses to work: on a host with both versions of control groups in use.
func runtime() string {
	if controllers, _ := os.ReadFile("/sys/fs/cgroup/unified/cgroup.controllers"); len(controllers) > 0 {
		return "runc"
	}
	return "crun"
}

func (s *Store) write(name, content string) error {
	return os.WriteFile(filepath.Join(s.Dir, name), []byte(content), 0o644) //nolint:gosec // another user reads it
}

func (s *Store) writeImage() error {
	path, _ := exec.LookPath("busybox") // it was found before
	program, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	err = w.WriteHeader(&tar.Header{Name: "bin/busybox", Mode: 0o755, Size: int64(len(program))})
	_, written := w.Write(program)
	for _, name := range []string{"sh", "echo", "sleep", "id", "grep", "setsid", "tail", "cat"} {
		err = errors.Join(err, w.WriteHeader(&tar.Header{Typeflag: tar.TypeSymlink, Name: "bin/" + name, Linkname: "busybox"}))
	}
	return errors.Join(err, written, w.Close(), s.write("image.tar", b.String()))
}

// Podman returns what podman prints. It ends the test if podman fails.
func (s *Store) Podman(args ...string) string {
	s.t.Helper()
	var stderr bytes.Buffer
	cmd := exec.Command("podman", args...) //nolint:gosec,noctx // also for a test that has ended
	cmd.Dir, cmd.Env, cmd.Stderr = "/", append(os.Environ(), s.Env...), &stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: s.as}
	out, err := cmd.Output()
	if err != nil {
		s.t.Fatalf("podman %s: %v: %s", args[0], err, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// Left names the containers and the mounts that are in the store, and what the runtime keeps of it; empty if there are none.
func (s *Store) Left() string {
	s.t.Helper()
	left := s.Podman("ps", "--all", "--format={{.Names}} {{.State}}")
	mounts, _ := os.ReadFile("/proc/self/mounts")
	for line := range strings.Lines(string(mounts)) {
		if strings.Contains(line, s.Dir+"/") {
			left += line
		}
	}
	states, _ := filepath.Glob("/run/" + runtime() + "/*/stat*")
	for _, file := range states {
		if state, _ := os.ReadFile(file); bytes.Contains(state, []byte(s.Dir+"/")) { //nolint:gosec // found above
			left += file
		}
	}
	return left
}
