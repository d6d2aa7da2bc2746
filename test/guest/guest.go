package guest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	qemu = "qemu-system-x86_64"
	// bootTimeout limits a boot or a shutdown. A boot takes 30 s under emulation if a core is free.
	bootTimeout = 10 * time.Minute
	// kernelOptions turn off hardening and self-tests, which are slow under emulation.
	kernelOptions = "root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 mitigations=off cryptomgr.notests lsm=capability audit=0 " +
		"init_on_alloc=0 nowatchdog no_timer_check tsc=reliable norandmaps"
)

// Guest is a virtual machine. Its [Shell] runs commands as root, and is replaced at each boot.
type Guest struct {
	*Shell
	Name, IP string
	// OwnPace, if set before the boot, makes the clock of an emulated guest follow its instructions while it is busy.
	// Time limits in the guest then hold on a slow host too. Its clock falls behind, so it cannot be one of several nodes.
	OwnPace bool
	// ClockOffset is the amount by which the wall clock is ahead at each boot, as with a wrong hardware clock.
	ClockOffset time.Duration

	network *Network
	number  int
	// image is the directory of the image, and dir has the guest's disk and console log.
	image, dir string
	process    *os.Process
	// off is closed when QEMU has exited.
	off chan struct{}
}

// Add creates a guest with a new disk, and does not turn it on. The number is the last part of its address.
func (n *Network) Add(image Image, number int) *Guest {
	t := n.t
	t.Helper()
	g := &Guest{
		Name: fmt.Sprint("n", number), IP: fmt.Sprint(subnet, number),
		network: n, number: number, image: image.build(t), dir: t.TempDir(),
	}
	runOnHost(t, "qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", filepath.Join(g.image, "disk.img"), filepath.Join(g.dir, "disk.qcow2"))
	runOnHost(t, "ip", "tuntap", "add", g.Name, "mode", "tap")
	runOnHost(t, "ip", "link", "set", g.Name, "master", bridge, "up")
	return g
}

// Boot turns the guests on together, and returns when root has logged in to each.
func Boot(t *testing.T, guests ...*Guest) {
	t.Helper()
	began := time.Now()
	for _, g := range guests {
		g.powerOn()
	}
	for _, g := range guests {
		g.Shell = g.Login(t, "root")
		t.Logf("%s booted after %s", g.Name, time.Since(began).Round(time.Second))
	}
}

// powerOn starts QEMU, which runs until the test of the network ends at the latest.
func (g *Guest) powerOn() {
	t := g.network.t
	t.Helper()
	console, err := os.Create(filepath.Join(g.dir, "console.log"))
	if err != nil {
		t.Fatal(err)
	}
	defer console.Close()
	cmd := exec.Command(qemu, g.qemuArguments(serveClock(t, g.ClockOffset))...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = g.dir, console, console
	cluster.StartProcess(t, cmd)
	off := make(chan struct{})
	g.process, g.off, g.Shell = cmd.Process, off, nil
	go func() {
		defer close(off)
		_ = cmd.Wait() // the console log has the cause of a failure
	}()
	t.Cleanup(func() {
		if t.Failed() && g.isOn() && g.Shell != nil {
			journal, _ := g.Try("journalctl --no-pager --output cat --identifier rota --lines 60")
			t.Logf("journal of %s:\n%s", g.Name, journal)
		}
		g.CutPower()
	})
}

func (g *Guest) qemuArguments(clockAddr string) []string {
	processor := "-accel tcg -cpu qemu64,+aes,+pclmulqdq,+ssse3,+sse4.1,+sse4.2,+rdrand"
	if g.OwnPace {
		processor += " -icount shift=0 -rtc clock=vm" // one instruction for each nanosecond
	}
	if hasHardwareKVM() {
		processor = "-accel kvm -cpu host"
	}
	identity := fmt.Sprintf(" systemd.hostname=%s systemd.machine_id=%032x guest.address=%s/24 guest.clock=%s", g.Name, g.number, g.IP, clockAddr)
	return append(strings.Fields(processor),
		"-m", "1536", "-nodefaults", "-no-reboot", "-display", "none", "-serial", "stdio", "-device", "virtio-rng-pci",
		"-kernel", filepath.Join(g.image, "vmlinux"), "-initrd", filepath.Join(g.image, "initrd.img"), "-append", kernelOptions+identity,
		// A flush reaches the host's page cache, which survives the guest's power cut.
		"-drive", "file=disk.qcow2,if=virtio,cache=unsafe",
		"-netdev", "tap,id=net,script=no,downscript=no,ifname="+g.Name,
		"-device", "virtio-net-pci,netdev=net,romfile=,mac="+macAddress(g.number),
	)
}

// hasHardwareKVM reports whether KVM is available and uses the processor's virtualization extensions. Without them, a
// host can still offer /dev/kvm through a paravirtual backend such as PVM, under which Debian's kernel does not boot.
func hasHardwareKVM() bool {
	kvm, err := os.OpenFile("/dev/kvm", os.O_RDWR, 0)
	if err != nil {
		return false
	}
	kvm.Close()
	cpuinfo, err := os.ReadFile("/proc/cpuinfo")
	flags := strings.Fields(string(cpuinfo))
	return err == nil && (slices.Contains(flags, "vmx") || slices.Contains(flags, "svm"))
}

func (g *Guest) isOn() bool {
	select {
	case <-g.off:
		return false
	default:
		return true
	}
}

func (g *Guest) console() string {
	text, _ := os.ReadFile(filepath.Join(g.dir, "console.log")) // it is only used to explain a failure
	return string(text)
}

// CutPower stops the guest at once. Data that it has not written to its disk is lost.
func (g *Guest) CutPower() {
	_ = g.process.Kill() // it may be off already
	<-g.off
}

// Disconnect drops all packets to and from the guest, which is not notified. Its [Shell] must not be used until
// [Guest.Reconnect].
func (g *Guest) Disconnect(t *testing.T) {
	t.Helper()
	runOnHost(t, "ip", "link", "set", g.Name, "nomaster")
}

// Reconnect undoes [Guest.Disconnect].
func (g *Guest) Reconnect(t *testing.T) {
	t.Helper()
	runOnHost(t, "ip", "link", "set", g.Name, "master", bridge)
}

// Reboot shuts the guest down in an orderly way, and boots it again.
func (g *Guest) Reboot(t *testing.T) {
	t.Helper()
	_, _ = g.Try("systemctl reboot") // the connection may close before the command has ended
	select {
	case <-g.off:
	case <-time.After(bootTimeout):
		t.Fatalf("%s did not shut down within %s:\n%s", g.Name, bootTimeout, g.console())
	}
	Boot(t, g)
}
