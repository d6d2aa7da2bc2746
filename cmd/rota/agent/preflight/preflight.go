package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"strconv"
	"syscall"

	"github.com/prometheus/procfs"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/keyrecord"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logging"
	"github.com/rota-scheduler/rota/cmd/rota/agent/ports"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/roster"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// Check verifies that this program, of the given version, can run with the settings. It is called before the running agent
// is replaced, because the node's jobs are stopped if the new agent then fails to start.
func Check(ctx context.Context, cfg config.Config, dataDir, version string, stderr *logging.Writer) error {
	if cfg.Dev {
		return nil
	}
	_, err := cfg.Logger(stderr)
	if err == nil {
		err = cfg.Complete()
	}
	if err == nil && cfg.DataDir != dataDir {
		err = fmt.Errorf("%w: it uses the data directory %s, but the settings name %s", supervision.ErrOtherSupervisor, dataDir, cfg.DataDir)
	}
	if err == nil {
		err = datadir.CheckRole(dataDir, cfg.Worker)
	}
	if err == nil {
		err = checkUpgrade(ctx, &cfg, version)
	}
	if err == nil && cfg.Worker {
		_, err = cfg.JoinToken(true)
		return cmp.Or(err, cfg.CheckAccess(false, os.Geteuid() == 0))
	}
	if err == nil {
		err = checkReloadedKeys(ctx, &cfg, dataDir)
	}
	if err == nil {
		err = checkName(cfg.Name, dataDir)
	}
	if err == nil {
		_, err = cfg.SignIn()
	}
	if err == nil {
		_, err = cfg.OpenOutputStore() // it opens no connection, so there is nothing to close
	}
	if err == nil {
		err = formathold.Check(dataDir, model.Format)
	}
	if err == nil {
		err = checkPlaces(&cfg)
	}
	return err
}

// checkReloadedKeys refuses a key file that would cut the node off, or make its data unreadable.
func checkReloadedKeys(ctx context.Context, c *config.Config, dataDir string) error {
	keys, _, err := c.Keys()
	if err != nil {
		return err
	}
	secured, err := datadir.WasSecured(dataDir, keys)
	if err == nil {
		err = c.CheckAccess(keys != nil, os.Geteuid() == 0)
	}
	if err != nil || !secured {
		return err
	}
	record, err := keyrecord.Read(dataDir)
	if err != nil {
		return err
	}
	if err := record.CheckReload(ctx, dataDir, keys); err != nil {
		path, _ := clusterkey.Path(c.KeyFile)
		return fmt.Errorf("%w: %s: %w", config.ErrBadConfig, path, err)
	}
	return nil
}

// checkName refuses the name of another server, under which the cluster would no longer accept this one.
func checkName(name, dataDir string) error {
	servers, _ := roster.Read(dataDir)
	for _, s := range servers {
		if s.Name == name {
			return fmt.Errorf("%w: the name %s belongs to the server at %s: restore this server's own name; a replacement needs an empty data directory",
				config.ErrBadConfig, name, s.Gossip)
		}
	}
	return nil
}

// checkPlaces tries to listen where the settings say. What the running agent holds is free for the next.
func checkPlaces(c *config.Config) error {
	for flag, port := range map[string]int{"--http-port": c.HTTPPort, "--rpc-port": c.RPCPort, "--gossip-port": c.GossipPort} {
		if err := checkPort(flag, c.Bind, port); err != nil {
			return err
		}
	}
	if address, err := netip.ParseAddrPort(c.XXLJobListen); err == nil {
		return checkPort("--xxl-job-listen", address.Addr().String(), int(address.Port()))
	}
	return nil
}

func checkPort(flag, ip string, port int) error {
	address := net.JoinHostPort(ip, strconv.Itoa(port))
	l, err := net.Listen("tcp", address)
	if err == nil {
		l.Close()
		return nil
	}
	if !errors.Is(err, syscall.EADDRINUSE) {
		return fmt.Errorf("%w: %w", config.ErrBadConfig, ports.ListenError(flag, address, err))
	}
	holder := ports.Holder("tcp", net.ParseIP(ip), port)
	if holder.PID == 0 || parentOf(holder.PID) == os.Getppid() {
		return nil // unknown, or the agent of this supervisor
	}
	return fmt.Errorf("%w: %s: port %d is taken by %s", config.ErrBadConfig, flag, port, holder)
}

// parentOf returns the parent of a process; 0 if that is not known.
func parentOf(pid int) int {
	p, err := procfs.NewProc(pid)
	if err != nil {
		return 0
	}
	stat, _ := p.Stat() // empty if the process has ended
	return stat.PPID
}
