// Package mounttest runs tests with real mounts. Each test has its own mount namespace, so no mount outlasts it.
package mounttest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

const dirVariable = "ROTA_MOUNTTEST_DIR"

// Run runs the current test again in a child process with a private mount namespace, and there calls test with an
// empty directory. It skips the test if this process may not mount file systems.
func Run(t *testing.T, test func(dir string)) {
	t.Helper()
	if dir := os.Getenv(dirVariable); dir != "" {
		test(dir)
		return
	}
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^") + "$"
	cmd := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.v", "-test.timeout=2m", "-test.run="+pattern)
	// The race detector would otherwise wait for a second before each child exits.
	cmd.Env = append(os.Environ(), dirVariable+"="+t.TempDir(), "GORACE=atexit_sleep_ms=0")
	cmd.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS} // Go also makes all mounts private
	out, err := cmd.CombinedOutput()
	if errors.Is(err, syscall.EPERM) {
		t.Skip("mounting file systems requires root with CAP_SYS_ADMIN")
	}
	if err != nil || !strings.Contains(string(out), "--- PASS: "+t.Name()) {
		t.Fatalf("in the mount namespace: %v\n%s", err, out)
	}
}

// Write creates files and their parent directories.
func Write(t *testing.T, paths ...string) {
	t.Helper()
	for _, path := range paths {
		must(t, os.MkdirAll(filepath.Dir(path), 0o700))
		must(t, os.WriteFile(path, []byte("data"), 0o600))
	}
}

// Exists reports whether a path exists.
func Exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// Bind mounts a file or directory at target. A missing target is created as a directory.
func Bind(t *testing.T, source, target string) {
	t.Helper()
	if !Exists(target) {
		must(t, os.MkdirAll(target, 0o700))
	}
	must(t, syscall.Mount(source, target, "", syscall.MS_BIND, ""))
}

// Hang mounts a FUSE file system that never responds. The test fails if it is still running after 20 seconds, and any
// blocked access then returns an error.
func Hang(t *testing.T, target string) {
	t.Helper()
	device, err := os.OpenFile("/dev/fuse", os.O_RDWR, 0)
	must(t, err)
	timer := time.AfterFunc(20*time.Second, func() { device.Close() })
	t.Cleanup(func() {
		if !timer.Stop() {
			t.Errorf("the test was blocked by the file system at %s", target)
		}
		device.Close()
	})
	must(t, os.MkdirAll(target, 0o700))
	must(t, syscall.Mount("hung", target, "fuse", 0, fmt.Sprintf("fd=%d,rootmode=40000,user_id=0,group_id=0", device.Fd())))
}

// Unmount detaches the file system at target.
func Unmount(t *testing.T, target string) {
	t.Helper()
	must(t, syscall.Unmount(target, syscall.MNT_DETACH))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
