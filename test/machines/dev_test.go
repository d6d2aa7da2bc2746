package machines

import (
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/guest"
)

// TestDev runs "rota try" and "rota dev --demo" in each kind of cgroup that a shell can be in.
func TestDev(t *testing.T) {
	long(t)
	const delegated = "systemd-run --scope -p Delegate=yes "
	onEach(t, []guest.Image{guest.Debian12, guest.Debian13}, func(t *testing.T, g *guest.Guest) {
		g.Copy(t, cluster.Binary(t), "/usr/local/bin/rota")
		g.Copy(t, jobsFile, "/srv/jobs.hcl")
		user := g.Login(t, guest.User)
		for _, c := range []struct {
			name   string
			shell  *guest.Shell
			prefix string
			// limit is the error of a task that needs more memory than its limit.
			limit string
		}{
			{"login shell", user, "", "Delegate=yes"},
			{"desktop terminal", user, "systemd-run --user --scope ", "Delegate=yes"},
			{"delegated scope with another process", g.Shell, delegated + "timeout 1h ", "also contains other processes"},
			{"delegated scope", g.Shell, delegated, "out of memory (limit 24 MiB)"},
		} {
			t.Run(c.name, func(t *testing.T) {
				tried := "succeeded" // rota try ignores a limit that it cannot enforce
				if c.prefix == delegated {
					tried = c.limit
				}
				wantText(t, "rota try", c.shell.Run(t, c.prefix+"rota try /srv/jobs.hcl above-memory 2>&1 || true"), tried)
				c.shell.Run(t, "! pgrep --exact rota && ! ls -d /tmp/rota-*")
				pid := c.shell.Run(t, c.prefix+"rota dev --demo >dev.log 2>&1 & echo $!")
				defer func() {
					log := c.shell.Run(t, "kill "+pid+" || true; tail --pid "+pid+" -f /dev/null; cat dev.log")
					if t.Failed() {
						t.Log(log)
					}
					c.shell.Run(t, "! pgrep --exact rota && ! ls -d /tmp/rota-dev-*")
				}()
				c.shell.Run(t, "until grep -q 'send-emails.*succeeded' dev.log; do kill -0 "+pid+"; sleep 2; done")
				c.shell.Run(t, "rota apply /srv/jobs.hcl")
				wantText(t, "the task's error", c.shell.Run(t, "! rota run --wait above-memory && rota status above-memory"), c.limit)
			})
		}
	})
}
