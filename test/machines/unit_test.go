package machines

import (
	"fmt"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/guest"
)

// kernelPackages are the packages whose tests depend most on the kernel and its cgroups.
var kernelPackages = []string{
	"scheduling/executor/proc/cgroup", "scheduling/executor/proc", "scheduling/executor/supervisor", "fsm/disk/dirtree",
}

var skippedTest = regexp.MustCompile(`--- SKIP: (\S+)`)

// TestUnitTests runs the tests of the kernelPackages in a guest: as root in a delegated cgroup, where none may be
// skipped, and as a user in a login session, as "make test" would.
func TestUnitTests(t *testing.T) {
	long(t)
	programs := map[string]string{}
	for _, pkg := range kernelPackages {
		programs[pkg] = goBuild(t, path.Base(pkg)+".test", "amd64", "test", "-c", "-vet=off", "./"+pkg)
	}
	onEach(t, []guest.Image{guest.Debian13Containers}, func(t *testing.T, g *guest.Guest) {
		user := g.Login(t, guest.User)
		for _, pkg := range kernelPackages {
			dir := "/srv/" + path.Base(pkg)
			copyTestData(t, g, pkg, dir)
			g.Copy(t, programs[pkg], dir+"/test")
			command := dir + "/test -test.v -test.short -test.timeout=14m"
			t.Run(path.Base(pkg)+" as root", func(t *testing.T) { runStrictly(t, g, dir, command) })
			t.Run(path.Base(pkg)+" as a user", func(t *testing.T) { user.Run(t, "cd "+dir+"; "+command) })
		}
	})
}

// TestSystemTests runs those tests of the system suite in a guest that depend on the host's cgroups.
func TestSystemTests(t *testing.T) {
	long(t)
	programs := map[string]string{
		"rota": cluster.Binary(t), "recorder": cluster.RecorderBinary(t),
		"e2e.test":     goBuild(t, "e2e.test", "amd64", "test", "-c", "-vet=off", "./test/e2e"),
		"machine.test": goBuild(t, "machine.test", "amd64", "test", "-c", "-vet=off", "./test/machine"),
	}
	onEach(t, []guest.Image{guest.Debian13}, func(t *testing.T, g *guest.Guest) {
		for name, program := range programs {
			g.Copy(t, program, "/srv/"+name)
		}
		g.Run(t, "touch /srv/rota.done /srv/recorder.done; modprobe -a tun overlay")
		t.Run("machine", func(t *testing.T) { runStrictly(t, g, "/srv", "env ROTA_TEST_BUILDS=/srv /srv/machine.test -test.v") })
		for _, name := range []string{"TestHogsAreContained", "TestCancelBrood", "TestAttemptsLeaveNothing"} {
			t.Run(name, func(t *testing.T) {
				runStrictly(t, g, "/srv", "env ROTA_TEST_BUILDS=/srv /srv/e2e.test -test.v -test.short -test.run="+name)
			})
		}
	})
}

// runStrictly runs a test program as CI does: as root in a delegated cgroup, and without skipping any test.
func runStrictly(t *testing.T, g *guest.Guest, dir, command string) {
	t.Helper()
	g.Copy(t, filepath.Join(root, "test/suite/delegate.sh"), "/srv/delegate.sh")
	out := g.Run(t, "cd "+dir+"; /srv/delegate.sh "+command)
	wantText(t, "the output of the tests", out, "--- PASS")
	for _, skip := range skippedTest.FindAllStringSubmatch(out, -1) {
		t.Errorf("%s was skipped", skip[1])
	}
}

// copyTestData creates a directory on the guest with a package's testdata, if it has any.
func copyTestData(t *testing.T, g *guest.Guest, pkg, dir string) {
	t.Helper()
	archive, err := exec.CommandContext(t.Context(), "tar", "-c", "--ignore-failed-read", "-C", filepath.Join(root, pkg), "testdata").Output()
	if err != nil {
		t.Fatal(err)
	}
	g.Pipe(t, strings.NewReader(string(archive)), "mkdir "+dir+"; tar -x -C "+dir)
}

// goBuild runs a go command that builds a static program, once for all tests, and returns the program's path.
func goBuild(t *testing.T, name, arch, command string, args ...string) string {
	t.Helper()
	program, err := cluster.BuildOnce(name, func(target string) error {
		cmd := exec.CommandContext(t.Context(), "go", append([]string{command, "-o", target}, args...)...)
		cmd.Dir, cmd.Env = root, append(cluster.GoEnv(), "GOARCH="+arch)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%w\n%s", err, out)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return program
}
