package doctor

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/bootstrapclock"
	"github.com/rota-scheduler/rota/cmd/rota/agent/startcheck"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// system is what the machine says of itself.
type system struct {
	root         bool
	now          func() time.Time
	synchronised func() bool
	zones        func() string
	addresses    func() ([]net.Addr, error)
	connect      func(d *net.Dialer, ctx context.Context, network, addr string) (net.Conn, error)
	// disk and fileSystem look at the nearest folder that is there; sync writes to one.
	disk       func(path string) (proc.Disk, error)
	fileSystem func(path string) (int64, error)
	sync       func(ctx context.Context, dir string, times int) (time.Duration, error)
	// controllers returns those of the kernel, and whether systemd gives them out.
	controllers func() ([]string, bool, error)
	namespaces  func(context.Context) error
	lookPath    func(program string) (string, error)
	// tryStart asks the running agent for a trial start.
	tryStart func(ctx context.Context, dataDir string) (startcheck.Result, error)
	// rootlessProblems lists what a user lacks for rootless podman.
	rootlessProblems func(user string) []podman.Problem
	// service returns properties of the service of the packages; nil if there is none.
	service func(context.Context) (map[string]string, error)
}

func thisSystem() system {
	return system{
		root: os.Geteuid() == 0, now: time.Now, synchronised: bootstrapclock.KernelSynchronised, zones: cron.ZonesInUse, addresses: net.InterfaceAddrs,
		disk: proc.ReadDisk, sync: raftnode.MeasureFsync, controllers: cgroup.Offered, service: showService, lookPath: exec.LookPath,
		rootlessProblems: rootlessProblems, tryStart: startcheck.Ask, connect: (*net.Dialer).DialContext,
		fileSystem: func(path string) (int64, error) {
			var st unix.Statfs_t
			err := unix.Statfs(path, &st)
			return int64(st.Type), err //nolint:unconvert // it has another type on other processors
		},
		namespaces: func(ctx context.Context) error { return pidns.Try(ctx, "/proc/self/exe", "version") },
	}
}

// unit is the service that the packages install.
const unit = "rota.service"

// showService asks systemd. A machine without it has no service.
func showService(ctx context.Context) (map[string]string, error) {
	if _, err := os.Stat("/run/systemd/system"); err != nil {
		return nil, nil //nolint:nilerr // systemd does not run here, which is no fault
	}
	out, err := exec.CommandContext(ctx, "systemctl", "show", unit, "--property=LoadState,Delegate,KillMode,LimitNOFILE,ExecStart,ExecStopPost,TimeoutStopUSec,User").Output()
	if err != nil {
		return nil, fmt.Errorf("querying systemd for %s: %w", unit, err)
	}
	properties := map[string]string{}
	for line := range strings.Lines(string(out)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		properties[name] = value
	}
	if properties["LoadState"] != "loaded" {
		return nil, nil
	}
	return properties, nil
}
