package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"slices"
	"strings"
	"syscall"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/ports"
	"github.com/rota-scheduler/rota/transport"
)

func checkAddress(_ context.Context, m *machine) []Finding {
	all, err := m.addresses()
	if err != nil {
		return []Finding{skip("reading the addresses of this machine: %v", err)}
	}
	ip := net.ParseIP(m.cfg.Bind)
	var own []string
	here := ip.IsUnspecified()
	for _, a := range all {
		n, isNet := a.(*net.IPNet)
		if !isNet {
			continue
		}
		// All of 127.0.0.0/8 is this machine's.
		here = here || n.IP.Equal(ip) || n.IP.IsLoopback() && ip.IsLoopback() && n.Contains(ip)
		if n.IP.IsGlobalUnicast() {
			own = append(own, n.IP.String())
		}
	}
	others := slices.ContainsFunc(m.peers, func(p peer) bool { return !net.ParseIP(p.host).IsLoopback() })
	one := "one of its addresses"
	if len(own) == 1 {
		one = own[0]
	}
	switch {
	case !here:
		return []Finding{fail(fmt.Sprintf("set bind = %q in %s", one, m.file),
			"bind is %s, but this machine has %s", m.cfg.Bind, cmp.Or(strings.Join(own, ", "), "no address that other machines can reach"))}
	case m.loopback() && others:
		return []Finding{fail(fmt.Sprintf("set bind = %q in %s", one, m.file), "the node is at %s, which other machines cannot reach", m.cfg.Advertise)}
	case m.cfg.Advertise != m.cfg.Bind:
		return []Finding{ok("listens on %s; other nodes reach it at %s", m.cfg.Bind, m.cfg.Advertise)}
	}
	return []Finding{ok("%s", m.cfg.Bind)}
}

// claim is a port that the agent would listen on.
type claim struct {
	use     string
	flag    string
	network string
	port    int
	err     error // why it is not free
}

// portsOf lists what an agent listens on.
func portsOf(cfg *config.Config) []*claim {
	return []*claim{
		{use: "HTTP", flag: "http_port", network: "tcp", port: cfg.HTTPPort},
		{use: "Raft", flag: "rpc_port", network: "tcp", port: cfg.RPCPort},
		{use: "gossip", flag: "gossip_port", network: "tcp", port: cfg.GossipPort},
		{use: "gossip", flag: "gossip_port", network: "udp", port: cfg.GossipPort},
	}
}

func (c *claim) String() string { return fmt.Sprintf("%d/%s (%s)", c.port, c.network, c.use) }

// tryPorts takes each port and gives it back at once: an agent that starts meanwhile would fail.
func tryPorts(ctx context.Context, cfg *config.Config) []*claim {
	claims := portsOf(cfg)
	for _, c := range claims {
		var taken io.Closer
		if taken, c.err = c.take(ctx, cfg.Bind); c.err == nil {
			taken.Close()
		}
	}
	return claims
}

// take listens on the port.
func (c *claim) take(ctx context.Context, ip string) (io.Closer, error) {
	var lc net.ListenConfig
	if c.network == "udp" {
		return lc.ListenPacket(ctx, "udp", joinPort(ip, c.port))
	}
	return lc.Listen(ctx, "tcp", joinPort(ip, c.port))
}

func checkPorts(ctx context.Context, m *machine) []Finding {
	if m.running {
		return answeredPorts(ctx, m)
	}
	var found []Finding
	for _, c := range m.claims {
		switch {
		case c.err == nil, errors.Is(c.err, syscall.EADDRNOTAVAIL): // the address is to blame
		case errors.Is(c.err, syscall.EADDRINUSE):
			holder, fix := ports.Holder(c.network, net.ParseIP(m.cfg.Bind), c.port).String(), fmt.Sprintf("stop it, or set another %s on all nodes", c.flag)
			if holder == "" {
				holder, fix = "another program", fmt.Sprintf("ss -lnp '( sport = :%d )' as root shows it; stop it, or set another %s on all nodes", c.port, c.flag)
			}
			found = append(found, fail(fix, "%s is in use by %s", c, holder))
		case errors.Is(c.err, fs.ErrPermission):
			found = append(found, fail("choose a port above 1023 as "+c.flag, "%s: this user is not allowed to listen on it", c))
		default:
			found = append(found, fail("", "%s: %v", c, c.err))
		}
	}
	if len(found) > 0 {
		return found
	}
	if slices.ContainsFunc(m.claims, func(c *claim) bool { return c.err != nil }) {
		return []Finding{skip("the ports can be tested once the address is correct")}
	}
	return []Finding{ok("free: %s", portList(m))}
}

func portList(m *machine) string {
	return fmt.Sprintf("%d, %d and %d/tcp, %d/udp", m.cfg.HTTPPort, m.cfg.RPCPort, m.cfg.GossipPort, m.cfg.GossipPort)
}

// answeredPorts looks whether the agent that runs has all its ports.
func answeredPorts(ctx context.Context, m *machine) []Finding {
	var found []Finding
	owner := ports.Holder("tcp", net.ParseIP(m.cfg.Bind), m.cfg.HTTPPort).String()
	for _, c := range portsOf(&m.cfg) {
		who := ports.Holder(c.network, net.ParseIP(m.cfg.Bind), c.port).String()
		switch {
		case c.network == "tcp" && transport.TryPort(ctx, nil, m.own(c.port)) != transport.ReachOpen:
			found = append(found, fail("journalctl -u rota -n 50", "an agent is running, but is not listening on %s: it is starting, or was started with other settings", c))
		case who != "" && owner != "" && who != owner:
			found = append(found, fail("stop that program, then systemctl restart rota", "%s is in use by %s, not by the agent (%s)", c, who, owner))
		}
	}
	if len(found) > 0 {
		return found
	}
	return []Finding{ok("the agent listens on %s", portList(m))}
}
