package ports

import (
	"net"
	"testing"
)

func TestListeners(t *testing.T) {
	own, other := net.IPv4(127, 0, 0, 91), net.IPv4(127, 0, 0, 92)
	tcp, err := net.ListenTCP("tcp", &net.TCPAddr{IP: own})
	if err != nil {
		t.Fatal(err)
	}
	defer tcp.Close()
	udp, err := net.ListenUDP("udp", &net.UDPAddr{IP: own})
	if err != nil {
		t.Fatal(err)
	}
	defer udp.Close()
	for network, port := range map[string]int{"tcp": tcp.Addr().(*net.TCPAddr).Port, "udp": udp.LocalAddr().(*net.UDPAddr).Port} {
		for _, ip := range []net.IP{own, net.IPv4zero, other} {
			if got, want := len(listeners(network, ip, port)) > 0, !ip.Equal(other); got != want {
				t.Errorf("%s %s: found a socket: %v, want %v", network, ip, got, want)
			}
		}
	}
}
