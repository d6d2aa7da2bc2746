package ports

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// tcpListen is the state of a listening socket in /proc/net/tcp.
const tcpListen = "0A"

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
	inodes := map[string]bool{}
	for _, file := range []string{network, network + "6"} {
		listeners(filepath.Join("/proc/net", file), network, ip, port, inodes)
	}
	if len(inodes) == 0 {
		return Process{}
	}
	links, err := filepath.Glob("/proc/[0-9]*/fd/*")
	if err != nil {
		return Process{}
	}
	for _, link := range links {
		target, err := os.Readlink(link)
		if err != nil || !inodes[target] {
			continue
		}
		pid, err := strconv.Atoi(strings.Split(link, "/")[2])
		if err != nil || pid == os.Getpid() {
			continue
		}
		name, err := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid))
		if err != nil {
			continue
		}
		return Process{pid, strings.TrimSpace(string(name))}
	}
	return Process{}
}

// listeners collects the sockets of a port from a table of the kernel: the fields are a number, the
// local address in hexadecimal, the remote one, the state, and as the tenth the inode.
func listeners(table, network string, ip net.IP, port int, into map[string]bool) {
	f, err := os.Open(table)
	if err != nil {
		return
	}
	defer f.Close()
	wanted := fmt.Sprintf("%04X", port)
	for lines := bufio.NewScanner(f); lines.Scan(); {
		fields := strings.Fields(lines.Text())
		if len(fields) < 10 || network == "tcp" && fields[3] != tcpListen {
			continue
		}
		address, at, _ := strings.Cut(fields[1], ":")
		if on := kernelIP(address); at == wanted && (on.IsUnspecified() || ip.IsUnspecified() || on.Equal(ip)) {
			into["socket:["+fields[9]+"]"] = true
		}
	}
}

// kernelIP reads an address as those tables have it: words of four bytes, each the wrong way round on
// the processors that rota is built for.
func kernelIP(text string) net.IP {
	ip, err := hex.DecodeString(text)
	if err != nil || len(ip)%4 != 0 {
		return nil
	}
	for word := ip; len(word) > 0; word = word[4:] {
		slices.Reverse(word[:4])
	}
	return ip
}
