package ports

import (
	"fmt"
	"net"
	"os"
	"slices"

	"github.com/prometheus/procfs"
)

// tcpListen is the state of a listening socket in /proc/net/tcp.
const tcpListen = 0x0A

// Process is one that holds a port.
type Process struct {
	PID  int
	Name string
}

// String is such as "nginx (pid 812)"; empty for the zero value.
func (p Process) String() string {
	if p.PID == 0 {
		return ""
	}
	return fmt.Sprintf("%s (pid %d)", p.Name, p.PID)
}

// Holder returns the process that listens on a port of tcp or udp, this one left out; the zero value if
// none does, or this user may not know. ip may be unspecified.
func Holder(network string, ip net.IP, port int) Process {
	sockets := listeners(network, ip, port)
	if len(sockets) == 0 {
		return Process{}
	}
	all, _ := procfs.AllProcs()
	for _, p := range all {
		files, _ := p.FileDescriptorTargets() // none if this user may not see them
		if p.PID == os.Getpid() || !slices.ContainsFunc(files, func(file string) bool { return sockets[file] }) {
			continue
		}
		if name, err := p.Comm(); err == nil {
			return Process{p.PID, name}
		}
	}
	return Process{}
}

// listeners returns the sockets that listen on a port, named as in /proc/PID/fd.
func listeners(network string, ip net.IP, port int) map[string]bool {
	proc, err := procfs.NewDefaultFS()
	if err != nil {
		return nil
	}
	var table procfs.NetIPSocket // a missing table, as without IPv6, counts as empty
	if network == "tcp" {
		v4, _ := proc.NetTCP()  //nolint:staticcheck // Netlink is faster, but this runs only after an error.
		v6, _ := proc.NetTCP6() //nolint:staticcheck // Netlink is faster, but this runs only after an error.
		table = procfs.NetIPSocket(append(v4, v6...))
	} else {
		v4, _ := proc.NetUDP()
		v6, _ := proc.NetUDP6()
		table = procfs.NetIPSocket(append(v4, v6...))
	}
	sockets := map[string]bool{}
	for _, s := range table {
		sameAddress := s.LocalAddr.IsUnspecified() || ip.IsUnspecified() || s.LocalAddr.Equal(ip)
		if sameAddress && s.LocalPort == uint64(port) && (network != "tcp" || s.St == tcpListen) {
			sockets[fmt.Sprintf("socket:[%d]", s.Inode)] = true
		}
	}
	return sockets
}
