package machines

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/guest"
)

func releasedPackage(t *testing.T, release cluster.Release) string {
	t.Helper()
	return cluster.OnlyFile(t, cluster.Dist(t, release.Sources(t), "v0.9.0", "FORMATS=deb", "SOURCE_DATE_EPOCH=1767222000"), "*.deb")
}

// TestUpgradeIsRefusedUntilEveryStepIsTaken follows the package's messages from version 0.5.0 to the current one. A job
// must keep running through each refusal.
func TestUpgradeIsRefusedUntilEveryStepIsTaken(t *testing.T) {
	long(t)
	old, next, current := releasedPackage(t, cluster.Release050), releasedPackage(t, cluster.LatestRelease), currentPackage(t)
	onEach(t, []guest.Image{guest.Debian13}, func(t *testing.T, g *guest.Guest) {
		install(t, g, old)
		g.Copy(t, current, "current.deb")
		g.Copy(t, jobsFile, "jobs.hcl")
		g.Run(t, `sed -n '/^job "long"/,/^}/p' jobs.hcl >long.hcl; rota init --machines `+addresses([]*guest.Guest{g})+"; systemctl enable --now rota")
		waitFor(t, g, "rota apply long.hcl")
		g.Run(t, "rota run long")
		job := waitFor(t, g, findLongJob)
		wantRefusal := func(reason string) {
			t.Helper()
			const state = "sha256sum /usr/bin/rota; dpkg --status rota; echo " + supervisorPID
			before := g.Run(t, state)
			out := g.Run(t, "if dpkg -i current.deb 2>&1; then exit 1; fi")
			t.Log(out)
			wantText(t, "the output of dpkg", out, reason, "rota "+version+" needs")
			if after := g.Run(t, state); after != before {
				t.Errorf("the installation was\n%s\nand is\n%s", before, after)
			}
			g.Run(t, "test $("+findLongJob+") = "+job)
		}
		wantRefusal("the running agent is version 0.5.0")

		waitFor(t, g, "rota upgrade hold")
		install(t, g, next)
		waitFor(t, g, "rota upgrade | grep 'log format 10'")
		wantRefusal("its cluster still writes log format 10")

		g.Run(t, "rota upgrade release")
		waitFor(t, g, "rota upgrade | grep 'log format 11'")
		wantRefusal("the running supervisor is version 0.5.0")

		g.Run(t, "systemctl restart rota")
		wantText(t, "the output of dpkg", g.Run(t, "dpkg -i current.deb"), "jobs go on")
		waitFor(t, g, fmt.Sprintf("rota upgrade | grep 'log format %d'", model.Format))
	})
}

// TestRollingUpgrade upgrades three servers under load. Their supervisors, and therefore their jobs, must keep running.
func TestRollingUpgrade(t *testing.T) {
	long(t)
	old, current, recorder := releasedPackage(t, cluster.LatestRelease), currentPackage(t), cluster.RecorderBinary(t)
	network := guest.NewNetwork(t, guest.Debian13)
	if network == nil {
		return
	}
	servers := []*guest.Guest{network.Add(guest.Debian13, 11), network.Add(guest.Debian13, 12), network.Add(guest.Debian13, 13)}
	guest.Boot(t, servers...)
	s := setUp(t, old, servers...)
	s.startLoad(t, recorder)
	for _, g := range servers {
		before := g.Run(t, "echo "+supervisorPID)
		wantText(t, "the output of dpkg", install(t, g, current), "jobs go on")
		s.waitReady(t)
		wantText(t, "the agent's version", g.Run(t, "rota version --agent"), version)
		g.Run(t, "test "+supervisorPID+" = "+before)
	}
	s.waitWorking(t, servers...)
	s.judge(t)
}
