package machines

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/guest"
)

// TestService checks what the service reports to systemd, and what it waits for at boot.
func TestService(t *testing.T) {
	long(t)
	deb := currentPackage(t)
	onEach(t, []guest.Image{guest.Debian12, guest.Debian13}, func(t *testing.T, g *guest.Guest) {
		s := setUp(t, deb, g)
		checkRefusedReload(t, g)
		checkFilesAreDurable(t, s, g)
		checkSlowMount(t, s, g)
		checkMissingDisk(t, s, g)
	})
}

func checkRefusedReload(t *testing.T, g *guest.Guest) {
	t.Helper()
	if _, err := g.Try("echo 'bogus = 1' >>/etc/rota/agent.hcl; systemctl reload rota"); err == nil {
		t.Error("a reload with invalid settings has succeeded")
	}
	errors := waitFor(t, g, "journalctl -u rota -p err | grep level=")
	if !strings.Contains(errors, "bogus") || strings.Contains(errors, "level=INFO") {
		t.Errorf("the journal should have only errors at that priority, including the refusal:\n%s", errors)
	}
	g.Run(t, `sed -i 's/^bogus.*/drain = "10m"/' /etc/rota/agent.hcl`)
	reload(t, g)
	wantText(t, "the output of rota doctor", doctor(g), "TimeoutStopSec=675")
	g.Run(t, "sed -i /^drain/d /etc/rota/agent.hcl")
}

// checkFilesAreDurable cuts the power after the agent has loaded files that the kernel has not written to disk yet.
func checkFilesAreDurable(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	const checksums = "cksum /etc/rota/agent.hcl /etc/rota/cluster.key"
	before := g.Run(t, `sync; echo 0 >/proc/sys/vm/dirty_writeback_centisecs
for file in /etc/rota/agent.hcl /etc/rota/cluster.key; do mv $file $file.old; cp -p $file.old $file; done
`+checksums)
	reload(t, g)
	g.CutPower()
	guest.Boot(t, g)
	if after := g.Run(t, checksums); after != before {
		t.Fatalf("the files after the power cut:\n%s\nwant:\n%s", after, before)
	}
	s.waitReady(t)
}

// checkSlowMount reboots the guest with a network mount that takes longer than rota's own start.
func checkSlowMount(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	s.waitReady(t)
	g.Run(t, `mkdir /srv/real /srv/share; touch /srv/real/input
printf '[Unit]\nDefaultDependencies=no\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sleep 60\n' >/etc/systemd/system/nas.service
echo '/srv/real /srv/share none bind,_netdev,x-systemd.requires=nas.service 0 0' >>/etc/fstab
printf 'job "boot" {\ntrigger "boot" {}\ntask "t" {\ncommand = "cp"\nargs = ["/srv/share/input", "/tmp/copied"]\n}\n}\n' >boot.hcl
rota apply boot.hcl`)
	g.Reboot(t)
	waitFor(t, g, "test -e /tmp/copied")
}

func checkMissingDisk(t *testing.T, s *site, g *guest.Guest) {
	t.Helper()
	g.Run(t, "systemctl stop rota; mv /var/lib/rota /srv/disk; rota init --machines "+g.IP+"; systemctl start rota")
	t.Log(waitFor(t, g, "(rota health 2>&1 || true) | tr -s ' \n' ' ' | grep 'belonged to a cluster'"))
	wantText(t, "the output of rota doctor", doctor(g), "if a disk is missing")
	g.Run(t, "systemctl stop rota; mount --bind /srv/disk /var/lib/rota; systemctl start rota")
	s.waitReady(t)
	s.rota(t, "job", "boot")

	g.Run(t, "systemctl stop rota; umount /var/lib/rota; truncate -s 0 /etc/rota/agent.hcl.cluster; systemctl start rota")
	waitFor(t, g, "test -s /etc/rota/agent.hcl.cluster")
}
