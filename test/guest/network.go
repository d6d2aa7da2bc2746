package guest

import (
	"bufio"
	"fmt"
	"net"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// subnet is the prefix of all addresses. The manual uses the same addresses, so its commands run unchanged.
	subnet = "192.0.2."
	// HostIP is the address at which guests reach the test.
	HostIP = subnet + "1"
	bridge = "guests"
)

// Network connects guests to each other and to the test.
type Network struct {
	t *testing.T
}

// Need skips the test, with the reason, if this host cannot boot guests.
func Need(t *testing.T) {
	t.Helper()
	if runtime.GOARCH != "amd64" {
		t.Skip("guests need an amd64 host")
	}
	cluster.NeedNetworks(t)
	for _, program := range []string{qemu, "qemu-img", "mmdebstrap", "mkfs.ext4", "ssh-keygen", "zstd", "xz", "lz4"} {
		cluster.Tool(t, program)
	}
}

// NewNetwork builds the images, and runs the test again in a network namespace of its own. Like [cluster.OwnNetwork], it
// returns nil in the original process, where the test must then return. Nothing can be downloaded after this call.
func NewNetwork(t *testing.T, images ...Image) *Network {
	t.Helper()
	Need(t)
	for _, image := range images {
		image.build(t)
	}
	if cluster.OwnNetwork(t, 0) == nil {
		return nil
	}
	// Without a fixed MAC address, a bridge would change its address as guests are added.
	runOnHost(t, "ip", "link", "add", bridge, "address", macAddress(1), "up", "type", "bridge")
	runOnHost(t, "ip", "address", "add", HostIP+"/24", "dev", bridge)
	return &Network{t: t}
}

func macAddress(number int) string { return fmt.Sprintf("52:54:00:00:00:%02x", number) }

// serveClock starts the service from which a guest sets its clock, and returns its address. The service responds to each
// line with the Unix time plus offset, in microseconds.
func serveClock(t *testing.T, offset time.Duration) string {
	t.Helper()
	listener, err := net.Listen("tcp", HostIP+":0")
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			serving.Go(func() {
				defer conn.Close()
				_ = conn.SetDeadline(time.Now().Add(time.Minute)) // it cannot fail on an open connection
				for lines := bufio.NewScanner(conn); lines.Scan(); {
					fmt.Fprintln(conn, time.Now().Add(offset).UnixMicro())
				}
			})
		}
	})
	t.Cleanup(func() {
		listener.Close()
		serving.Wait()
	})
	return listener.Addr().String()
}

func runOnHost(t *testing.T, argv ...string) {
	t.Helper()
	if out, err := exec.CommandContext(t.Context(), argv[0], argv[1:]...).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(argv, " "), err, out)
	}
}
