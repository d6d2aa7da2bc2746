package install

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestPackagesFromAClone runs the first command of the install page in a clone that has neither tags nor history.
//
//rota:suite long
func TestPackagesFromAClone(t *testing.T) {
	t.Parallel()
	cluster.Tool(t, "dpkg")
	clone := t.TempDir()
	run := func(script string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "bash", "-euc", script)
		cmd.Dir, cmd.Env = clone, cluster.GoEnv()
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		return string(out)
	}
	repository, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	run("git clone --quiet --depth=1 --no-tags 'file://" + repository + "' .")

	build := cluster.CodeBlocks(t, filepath.Join(clone, "docs/cluster/install.md"), "Install", 2)[0]
	if other := cluster.CodeBlocks(t, filepath.Join(clone, "docs/tutorials/quick-start.md"), "2. Create a cluster", 4)[0]; other != build {
		t.Errorf("the quick start builds with %q, but the install page with %q", other, build)
	}
	run(build)

	// The package must count as an upgrade of every earlier version, and its program must name the commit.
	run(`cd dist; sha256sum --check SHA256SUMS; dpkg --compare-versions "$(dpkg --field rota_*.deb Version)" gt 0.4.0`)
	version := run("dpkg --extract dist/rota_*.deb bin; bin/usr/bin/rota version")
	if commit := run("git rev-parse HEAD")[:12]; !strings.Contains(version, "-"+commit+" ") {
		t.Errorf("rota version prints %q, want a version that ends with %s", version, commit)
	}

	// The Ansible role derives the name of the rpm package from the version in the name of the deb package.
	deb := filepath.Base(cluster.OnlyFile(t, clone, "dist/*.deb"))
	cluster.OnlyFile(t, clone, "dist/rota-"+strings.ReplaceAll(strings.Split(deb, "_")[1], "-", "_")+"-1.*.rpm")
}
