package cluster

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

const (
	programPackage  = "github.com/rota-scheduler/rota/cmd/rota"
	recorderPackage = "github.com/rota-scheduler/rota/test/cluster/recorder"
	// binaryVariable names a program to test in place of one built from this tree.
	binaryVariable = "ROTA_BIN"
	// buildsVariable names the directory in which test processes share what they have built.
	// test/suite sets it for a whole suite; otherwise Main does.
	buildsVariable = "ROTA_TEST_BUILDS"
)

// Main runs a package's tests and removes what they have built. It returns the exit code.
func Main(m *testing.M) int { return withBuildDir(m.Run) }

// withBuildDir calls run with a build directory in the environment, where child processes find it too.
func withBuildDir(run func() int) int {
	if os.Getenv(buildsVariable) != "" {
		return run()
	}
	dir, err := os.MkdirTemp("", "rota-test-builds-")
	if err == nil {
		err = os.Setenv(buildsVariable, dir)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "creating the build directory:", err)
		return 1
	}
	code := run()
	if err := os.RemoveAll(dir); err != nil {
		fmt.Fprintln(os.Stderr, "removing the build directory:", err)
	}
	return code
}

// BuildOnce returns the path of a build product, which may be a file or a directory. If no test
// that shares the build directory has built it yet, BuildOnce calls build to create it at that
// path. Callers that need the same product, in this process or another, wait for the first.
func BuildOnce(name string, build func(path string) error) (string, error) {
	dir := os.Getenv(buildsVariable)
	if dir == "" {
		return "", errors.New("there is no build directory: the package's TestMain must call cluster.Main")
	}
	return buildOnceIn(dir, name, build)
}

// BuildCached is like [BuildOnce], but keeps the product for later runs, in the directory of the user's cache that
// is named cache. The recipe must contain everything that determines the product and is not in its name.
func BuildCached(cache, name, recipe string, build func(path string) error) (string, error) {
	root, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("building %s: %w", name, err)
	}
	dir := filepath.Join(root, cache)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", fmt.Errorf("building %s: %w", name, err)
	}
	sum := sha256.Sum256([]byte(recipe))
	return buildOnceIn(dir, fmt.Sprintf("%s-%x", name, sum[:6]), build)
}

func buildOnceIn(dir, name string, build func(path string) error) (string, error) {
	path := filepath.Join(dir, name)
	lock, err := os.OpenFile(path+".lock", os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return "", fmt.Errorf("building %s: %w", name, err)
	}
	defer lock.Close() // releases the lock
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX); err != nil {
		return "", fmt.Errorf("building %s: locking %s: %w", name, lock.Name(), err)
	}
	done := path + ".done"
	if exists(done) && exists(path) {
		return path, nil
	}
	if err := errors.Join(os.RemoveAll(done), os.RemoveAll(path)); err != nil { // left by a build that failed
		return "", fmt.Errorf("building %s: %w", name, err)
	}
	if err := build(path); err != nil {
		return "", fmt.Errorf("building %s: %w", name, err)
	}
	return path, os.WriteFile(done, nil, 0o600)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// GoEnv returns the environment for a go command that compiles rota, with additional flags. It has the settings of a
// release and keeps the flags that the Makefile sets, so that all builds share their entries in Go's build cache.
func GoEnv(flags ...string) []string {
	flags = append([]string{os.Getenv("GOFLAGS"), "-trimpath", "-buildvcs=false", "-ldflags=-w"}, flags...)
	return append(os.Environ(), "CGO_ENABLED=0", "GOGC=400", "GOFLAGS="+strings.Join(flags, " "))
}

// goBuild builds a static program from the module in dir, or from this one if dir is empty.
func goBuild(dir, target, pkg string, flags ...string) error {
	cmd := exec.Command("go", slices.Concat([]string{"build", "-o", target}, flags, []string{pkg})...)
	cmd.Dir, cmd.Env = dir, GoEnv()
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("go build %s: %w\n%s", pkg, err, out)
	}
	return nil
}

func buildPackage(name, pkg string, flags ...string) (string, error) {
	return BuildOnce(name, func(path string) error { return goBuild("", path, pkg, flags...) })
}

func mustBuild(t testing.TB, name, pkg string, flags ...string) string {
	t.Helper()
	path, err := buildPackage(name, pkg, flags...)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// Binary returns the path of the program, which it builds on first use.
func Binary(t testing.TB) string {
	t.Helper()
	path, err := program()
	if err != nil {
		t.Fatal(err)
	}
	return path
}

func program() (string, error) {
	if path := os.Getenv(binaryVariable); path != "" {
		return path, nil
	}
	return buildPackage("rota", programPackage)
}

// FailpointBinary returns the path of a program that can be killed at chosen places; see package failpoint.
func FailpointBinary(t testing.TB) string {
	t.Helper()
	return mustBuild(t, "rota-failpoints", programPackage, "-tags", "failpoints")
}

// OverlaidBinary returns the path of a program that was built with an overlay file; see "go help build".
func OverlaidBinary(t testing.TB, name, overlay string) string {
	t.Helper()
	return mustBuild(t, name, programPackage, "-overlay", overlay)
}

// RecorderBinary returns the path of the program that writes the records of package record.
func RecorderBinary(t testing.TB) string {
	t.Helper()
	return mustBuild(t, "recorder", recorderPackage)
}

// Install puts a copy of a program at a path, as another file.
func Install(t testing.TB, program, path string) {
	t.Helper()
	// A child that another test forks meanwhile would have the copy open for writing for
	// a moment: until then it could not be started.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	from, err := os.Open(program)
	if err != nil {
		t.Fatal(err)
	}
	defer from.Close()
	to, err := os.OpenFile(path+".new", os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o755)
	if err != nil {
		t.Fatal(err)
	}
	_, err = io.Copy(to, from)
	if err := errors.Join(err, to.Close(), os.Rename(path+".new", path)); err != nil {
		t.Fatal(err)
	}
}
