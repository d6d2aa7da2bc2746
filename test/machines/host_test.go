package machines

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/guest"
)

// homelessRelease is version 0.3.0, the last one whose package creates the job user without a home.
const homelessRelease cluster.Release = "6d4aea95bd4defc32e2854ce5461f969636149f0"

// TestTasksAndTheirHost checks tasks that depend on the machine's accounts, PAM, memory and disks. The machine is
// upgraded from a release whose job user has no home, while a process of that user runs.
func TestTasksAndTheirHost(t *testing.T) {
	long(t)
	old, current := releasedPackage(t, homelessRelease), currentPackage(t)
	onEach(t, []guest.Image{guest.Debian12, guest.Debian13}, func(t *testing.T, g *guest.Guest) {
		install(t, g, old)
		g.Run(t, "systemd-run --uid rota --service-type exec sleep infinity")
		s := setUp(t, current, g)
		s.rota(t, "apply", jobsFile)
		wantText(t, "the output of rota validate", s.rota(t, "validate", "testdata/host.hcl"), "su runs its command outside")
		s.rota(t, "apply", "testdata/host.hcl")
		t.Run("environment", func(t *testing.T) { checkCronEnvironment(t, s, g) })
		t.Run("login sessions", func(t *testing.T) { checkLoginSessions(t, s, g) })
		t.Run("out of memory", func(t *testing.T) {
			g.Run(t, "systemctl set-property --runtime rota MemoryMax=300M")
			defer g.Run(t, "systemctl set-property --runtime rota MemoryMax=infinity")
			s.fails(t, "hog", "ran out of memory; the task has no memory limit")
			s.fails(t, "hog-with-pids", "ran out of memory; the task has no memory limit")
		})
		t.Run("unkillable process", func(t *testing.T) { checkUnkillable(t, s, g) })
	})
}

func checkCronEnvironment(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	s.succeeds(t, "like-cron", "/bin/sh at /var/lib/rota-home")
	s.succeeds(t, "own-variables", "/bin/bash at /srv")
	g.Write(t, "crontab", "0 1 * * * www-data echo in $PWD with $HOME\n")
	g.Run(t, "rota import crontab --kind system crontab >cron.hcl")
	waitFor(t, g, "rota apply cron.hcl")
	s.succeeds(t, g.Run(t, `sed -n 's/^job "\(.*\)".*/\1/p' cron.hcl`), "in /run/rota-empty with /var/www")
}

func checkLoginSessions(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	const find = "pgrep -d, -xf 'sleep 7777'"
	const allRun = "test $(" + find + " -c) = 3; "
	bystander := g.Login(t, guest.User)
	s.succeeds(t, "login-daemon", "/session-")
	g.Run(t, "! "+find)

	run := s.rota(t, "run", "--quiet", "logins")
	before := waitFor(t, g, allRun+find)
	g.Run(t, "kill -9 "+supervisorPID)
	waitFor(t, g, `test -z "$(ps -o pid= -p `+before+`)"; `+allRun)
	s.rota(t, "cancel", run)
	waitFor(t, g, "! "+find)
	bystander.Run(t, "true")
}

// checkUnkillable uses a frozen file system in place of a hung disk.
func checkUnkillable(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	g.Run(t, `modprobe loop; truncate -s 20M /frozen.img; mkfs.ext4 -q /frozen.img; mkdir /frozen
		mount -o loop /frozen.img /frozen; chmod 777 /frozen; fsfreeze -f /frozen`)
	run := s.rota(t, "run", "--quiet", "stuck")
	name := "touch (pid " + waitFor(t, g, "pgrep --runstates D -x touch") + ")"
	for _, fault := range []string{"systemctl restart rota", "kill -9 " + supervisorPID} {
		before := g.Run(t, "echo "+supervisorPID)
		g.Run(t, fault)
		waitFor(t, g, "test "+supervisorPID+" != "+before+"; systemctl is-active rota")
		s.waitReady(t)
		s.fails(t, "above-memory", "out of memory (limit 24 MiB)")
		s.succeeds(t, "plain", "/plain/")
		guest.Eventually(t, timeout, "rota why names the process", func() error {
			if out, _ := s.try(t, "why", run); !strings.Contains(out, name) {
				return fmt.Errorf("it prints:\n%s", out)
			}
			return nil
		})
		wantText(t, "the supervisor's log", g.Run(t, "journalctl _PID="+supervisorPID), name)
		g.Run(t, "test $(wc -l </tmp/starts) = 1")
	}
	g.Run(t, "fsfreeze -u /frozen")
	waitFor(t, g, "test $(wc -l </tmp/starts) = 2")
}
