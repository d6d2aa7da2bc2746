package cluster

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/test/cluster/netswitch"
)

const (
	// networkVariable is set in the process that a test runs again in.
	networkVariable = "ROTA_TEST_IN_NETWORK"
	// withoutVariable lets a machine that has no namespaces say so.
	withoutVariable = "ROTA_NO_NETNS"
	// hostNumber is the last part of the address of the test's own process.
	hostNumber = 254
	// maxNetworks is how many networks a process may make, one after the other
	// or beside each other.
	maxNetworks = 255
)

// networks counts those of this process: each has addresses of its own.
var networks atomic.Int32

// Network is a switch with a line to each of a number of network namespaces, and
// to this process's own, which must not be the machine's. All of it goes with
// the test.
type Network struct {
	// Switch is what the lines can be made slow, lossy or dead with.
	Switch *netswitch.Switch

	t          testing.TB
	number     int
	namespaces []*os.File
}

// OwnNetwork runs the calling test once more, in a process that has a network and
// mounts of its own, and fails the test if it fails there. It returns the network in that
// process, and nil in the one that waits for it: the caller returns then.
//
// It skips the test as [NeedNetworks] does.
func OwnNetwork(t *testing.T, nodes int) *Network {
	t.Helper()
	if os.Getenv(networkVariable) != "" {
		return NewNetwork(t, nodes)
	}
	NeedNetworks(t)
	runApart(t)
	return nil
}

// NeedNetworks skips the test unless this process may create network namespaces.
func NeedNetworks(t testing.TB) {
	t.Helper()
	if err := CheckNetworks(); err != nil {
		t.Skip(err)
	}
}

// CheckNetworks returns the reason why this process cannot create network namespaces, or nil.
func CheckNetworks() error {
	if os.Getenv(withoutVariable) == "1" {
		return fmt.Errorf("network namespaces are turned off by %s=1", withoutVariable)
	}
	if os.Geteuid() != 0 {
		return errors.New("network namespaces require root")
	}
	if _, err := exec.LookPath("ip"); err != nil {
		return fmt.Errorf("network namespaces require iproute2, which make deps installs: %w", err)
	}
	return nil
}

// childSkip matches the last message and the result line of a skipped test in the output of go test -v.
var childSkip = regexp.MustCompile(`(?m)^ *(?:\S+\.go:\d+: )?(.*)\n *--- SKIP: `)

// runApart runs the test in another process, with a network and mounts of its own.
func runApart(t *testing.T) {
	t.Helper()
	Binary(t) // a build may download modules, which is impossible in the other process
	cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v", fmt.Sprintf("-test.short=%v", testing.Short()))
	cmd.Env = append(os.Environ(), networkVariable+"=1")
	// Unshared, not cloned: then the mounts are made private first.
	cmd.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNET | syscall.CLONE_NEWNS}
	var out syncBuffer
	cmd.Stdout, cmd.Stderr = &out, &out
	err := newSpawner(t).start(cmd)
	if err == nil {
		err = cmd.Wait()
	}
	t.Logf("in a network of its own:\n%s", out.String())
	if err != nil {
		t.Errorf("the test in a network of its own: %v; set %s=1 to leave it out on a machine that cannot have one", err, withoutVariable)
	} else if skip := childSkip.FindStringSubmatch(out.String()); skip != nil {
		t.Skip(skip[1])
	}
}

// NewNetwork makes a network for a process that has a network namespace of its
// own, as [OwnNetwork] and [MainApart] give it.
func NewNetwork(t testing.TB, nodes int) *Network {
	t.Helper()
	number := int(networks.Add(1))
	if number > maxNetworks {
		t.Fatalf("this process has made %d networks, which is all that it may", maxNetworks)
	}
	n := &Network{t: t, number: number, Switch: netswitch.New(uint64(number))}
	t.Cleanup(n.Switch.Close)
	n.ip("link", "set", "lo", "up")
	n.connect(nil, fmt.Sprintf("host%d", number), hostNumber)
	for i := range nodes {
		namespace, err := newNamespace()
		if err != nil {
			t.Fatalf("making a network namespace: %v", err)
		}
		t.Cleanup(func() { namespace.Close() })
		n.namespaces = append(n.namespaces, namespace)
		n.ipIn(namespace, "link", "set", "lo", "up")
		n.connect(namespace, "line0", i+1)
	}
	return n
}

// connect draws a line from the switch into a namespace.
func (n *Network) connect(namespace *os.File, name string, last int) {
	n.t.Helper()
	device, err := netswitch.OpenTUN(namespace, name)
	if err != nil {
		n.t.Fatalf("drawing a line to a network namespace: %v; set %s=1 to leave out what needs one", err, withoutVariable)
	}
	n.ipIn(namespace, "address", "add", n.address(last).String()+"/24", "dev", name)
	n.ipIn(namespace, "link", "set", name, "up")
	n.Switch.Join(n.address(last), device)
}

// newNamespace makes a network namespace that lives as long as the file is open
// or a process is in it.
func newNamespace() (*os.File, error) {
	type result struct {
		file *os.File
		err  error
	}
	made := make(chan result)
	go func() {
		runtime.LockOSThread() // never unlocked: the thread, now elsewhere, ends with the goroutine
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			made <- result{err: err}
			return
		}
		file, err := os.Open("/proc/thread-self/ns/net")
		made <- result{file, err}
	}()
	r := <-made
	return r.file, r.err
}

// ip runs the command in this process's namespace.
func (n *Network) ip(args ...string) {
	n.t.Helper()
	n.ipIn(nil, args...)
}

// ipIn runs the command in a namespace; nil means that of this process.
func (n *Network) ipIn(namespace *os.File, args ...string) {
	n.t.Helper()
	cmd := exec.Command("ip", args...)
	var out syncBuffer
	cmd.Stdout, cmd.Stderr = &out, &out
	err := newSpawnerIn(n.t, namespace).start(cmd)
	if err == nil {
		err = cmd.Wait()
	}
	if err != nil {
		n.t.Fatalf("ip %s: %v: %s", strings.Join(args, " "), err, out.String())
	}
}

func (n *Network) address(last int) netip.Addr {
	return netip.AddrFrom4([4]byte{10, 99, byte(n.number), byte(last)})
}

// Start starts a command in the namespace of the node i. It ends with the test at the latest.
func (n *Network) Start(i int, cmd *exec.Cmd) error {
	return newSpawnerIn(n.t, n.namespaces[i]).start(cmd)
}

// Address returns where the node i of the cluster is.
func (n *Network) Address(i int) netip.Addr { return n.address(i + 1) }

// UseDNS has this process and all that it starts from now on ask the DNS server at port 53 of an address,
// instead of the machine's.
func (n *Network) UseDNS(server netip.Addr) {
	n.t.Helper()
	const settings = "/etc/resolv.conf"
	own := filepath.Join(n.t.TempDir(), "resolv.conf")
	if err := os.WriteFile(own, fmt.Appendf(nil, "nameserver %s\noptions timeout:1\n", server), 0o644); err != nil {
		n.t.Fatal(err)
	}
	if err := unix.Mount(own, settings, "", unix.MS_BIND, ""); err != nil { // gone with the process's mounts
		n.t.Fatalf("putting other settings in place of %s: %v", settings, err)
	}
	n.t.Cleanup(func() {
		if err := unix.Unmount(settings, 0); err != nil {
			n.t.Error(err)
		}
	})
}

// Host returns where the test's own process is: its clients.
func (n *Network) Host() netip.Addr { return n.address(hostNumber) }

func (n *Network) addresses() []string {
	list := make([]string, len(n.namespaces))
	for i := range list {
		list[i] = n.Address(i).String()
	}
	return list
}

// Cut separates the node i of the cluster from everyone: nothing gets in or
// out, and nobody is told.
func (n *Network) Cut(i int) { n.toAll(i, n.Switch.Cut) }

// Mend ends a Cut.
func (n *Network) Mend(i int) { n.toAll(i, n.Switch.Mend) }

func (n *Network) toAll(i int, do func(from, to netip.Addr)) {
	others := []netip.Addr{n.Host()}
	for j := range n.namespaces {
		others = append(others, n.Address(j))
	}
	for _, other := range others {
		do(n.Address(i), other)
		do(other, n.Address(i))
	}
}

// Isolate separates node i from all other nodes. Unlike after [Network.Cut], it still reaches the test's own process.
func (n *Network) Isolate(i int) {
	for j := range n.namespaces {
		if j != i {
			n.CutPair(i, j)
		}
	}
}

// CutPair separates two nodes from each other.
func (n *Network) CutPair(i, j int) {
	n.CutOneWay(i, j)
	n.CutOneWay(j, i)
}

// CutOneWay loses what the node from sends to the node to.
func (n *Network) CutOneWay(from, to int) { n.Switch.Cut(n.Address(from), n.Address(to)) }

// MendAll ends every cut.
func (n *Network) MendAll() {
	for i := range n.namespaces {
		n.Mend(i)
	}
}

// Set gives the lines between two nodes the same qualities in both directions.
func (n *Network) Set(i, j int, l netswitch.Link) {
	n.Switch.Set(n.Address(i), n.Address(j), l)
	n.Switch.Set(n.Address(j), n.Address(i), l)
}

// SetAll gives the lines between all nodes the same qualities.
func (n *Network) SetAll(l netswitch.Link) {
	for i := range n.namespaces {
		for j := range i {
			n.Set(i, j, l)
		}
	}
}
