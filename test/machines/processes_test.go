package machines

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/guest"
)

// TestProcesses checks what the manual promises about a task's processes, and the faults of a single machine.
func TestProcesses(t *testing.T) {
	long(t)
	deb := currentPackage(t)
	onEach(t, []guest.Image{guest.Debian12Podman, guest.Debian13Containers}, func(t *testing.T, g *guest.Guest) {
		s := setUp(t, deb, g)
		s.rota(t, "apply", jobsFile)
		t.Run("limits", func(t *testing.T) {
			s.succeeds(t, "above-cpu", "10000 100000")
			s.fails(t, "above-memory", "out of memory (limit 24 MiB)")
			s.fails(t, "child-above-memory", "a process was killed: out of memory (limit 24 MiB)")
			s.fails(t, "above-pids", "too many processes (limit 4)")
		})
		t.Run("other user", func(t *testing.T) { s.succeeds(t, "other-user", "I am alice at /home/alice") })
		t.Run("isolation", func(t *testing.T) { s.fails(t, "isolated", "init is rota-init", "out of memory (limit 24 MiB)") })
		t.Run("hidden daemon", func(t *testing.T) {
			s.succeeds(t, "hidden-daemon")
			g.Run(t, "! pgrep -xf 'sleep 4343'")
		})
		t.Run("podman as root", func(t *testing.T) { checkPodman(t, s, g, "root") })
		t.Run("podman as the default user", func(t *testing.T) {
			prepareRootless(t, g)
			checkPodman(t, s, g, "")
		})
		t.Run("mounted share", func(t *testing.T) { checkMountedShare(t, s, g) })
		t.Run("supervisor crash", func(t *testing.T) { checkSupervisorCrash(t, s, g) })
		t.Run("unusable cgroup", func(t *testing.T) { checkUnusableCgroup(t, s, g) })
	})
}

// checkMountedShare checks that removing a workspace spares a share that a task has left mounted in it.
func checkMountedShare(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	g.Run(t, "mkdir /srv/share; touch /srv/share/backup")
	s.succeeds(t, "leaves-mount")
	s.rota(t, "delete", "leaves-mount")
	waitFor(t, g, "journalctl --unit rota | grep 'mount.*/share\\|/share.*mount'")
	g.Run(t, `test -e /srv/share/backup; test -z "$(find /var/lib/rota-workspaces -name scratch)"`)
}

// checkSupervisorCrash checks that systemd can start the service again, although rota has changed its cgroup.
func checkSupervisorCrash(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	run := s.rota(t, "run", "--quiet", "long")
	before := waitFor(t, g, findLongJob)
	g.Run(t, "kill -9 "+supervisorPID)
	waitFor(t, g, "test ! -e /proc/"+before+"; "+findLongJob)
	s.rota(t, "cancel", run)
	waitFor(t, g, "! "+findLongJob)
	s.fails(t, "above-memory", "out of memory (limit 24 MiB)")
}

// checkUnusableCgroup checks that a node reports a cgroup in which no process can start, and that its work waits.
func checkUnusableCgroup(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	// A threaded group makes its siblings invalid.
	const plain = "cd " + serviceGroup + "/rota-*/plain; "
	g.Run(t, plain+"mkdir other; echo threaded >other/cgroup.type")
	wantText(t, "the output of rota doctor", doctor(g), "fail start a trial process failed", "operation not supported")
	run := s.rota(t, "run", "--quiet", "plain")
	guest.Eventually(t, timeout, "rota health reports the node", func() error {
		out, err := s.try(t, "health")
		if err == nil || !strings.Contains(out, "processes fail to start on node "+g.Name) {
			return fmt.Errorf("it prints:\n%s", out)
		}
		return nil
	})
	wantText(t, "the output of rota nodes", s.rota(t, "nodes"), "STARTS FAIL")
	g.Run(t, plain+"rmdir other")
	s.rota(t, "logs", "--follow", run)
	wantText(t, "the run's status", s.rota(t, "status", run), "succeeded")
	wantText(t, "the output of rota doctor", doctor(g), trialStarted)
}
