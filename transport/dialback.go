package transport

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"time"
)

// DialBackPath is the endpoint at which a node tests whether it can connect back to the requesting machine.
const DialBackPath = "/v1/internal/dial-back"

// These constants limit dial-back requests. So that such a request cannot be aimed at a third party, a node only
// connects back to the request's source address, which the TCP handshake has verified.
const (
	maxBackPorts  = 3 // one port each for HTTP, Raft and gossip
	maxBackPacket = 64
	maxDialBacks  = 4
	dialBackLimit = 3 * time.Second
)

// ErrDialBack means that a dial-back request is invalid.
var ErrDialBack = errors.New("invalid request to test ports")

// DialBack asks a node to test whether it can connect to the requesting machine.
type DialBack struct {
	// Ports are the TCP ports to test on the requesting machine.
	Ports []int `json:"ports"`
	// Packet, if not empty, is sent by UDP to PacketPort. Only the requesting machine can tell whether it arrived.
	PacketPort int    `json:"packet_port,omitempty"`
	Packet     string `json:"packet,omitempty"`
}

// DialedBack is the response to a DialBack request.
type DialedBack struct {
	// Node is the name of the node that tested the ports.
	Node string `json:"node"`
	// Address is the source IP address of the request, whose ports were tested.
	Address string `json:"address"`
	// Busy means that no port was tested, because too many other requests were in progress.
	Busy bool `json:"busy,omitempty"`
	// Met maps each tested port to the result of connecting to it.
	Met map[int]Reach `json:"met,omitempty"`
	// Zones is the version of the time zone database that the node uses.
	Zones string `json:"zones,omitempty"`
}

// BackDialer serves DialBack requests. It is safe for concurrent use.
type BackDialer struct {
	dial  DialFunc
	slots chan struct{}
}

// NewBackDialer returns a BackDialer that connects with dial, or over TCP if dial is nil.
func NewBackDialer(dial DialFunc) *BackDialer {
	return &BackDialer{dial: dial, slots: make(chan struct{}, maxDialBacks)}
}

// Try tests the ports in q on the host of remote, which is the source address of the request. An error wraps ErrDialBack.
func (b *BackDialer) Try(ctx context.Context, remote string, q DialBack) (DialedBack, error) {
	host, _, err := net.SplitHostPort(remote)
	if err != nil {
		return DialedBack{}, fmt.Errorf("%w: the caller has no address: %w", ErrDialBack, err)
	}
	if err := q.check(); err != nil {
		return DialedBack{}, err
	}
	answer := DialedBack{Address: host, Met: map[int]Reach{}}
	select {
	case b.slots <- struct{}{}:
		defer func() { <-b.slots }()
	default:
		answer.Busy = true
		return answer, nil
	}
	ctx, cancel := context.WithTimeout(ctx, dialBackLimit)
	defer cancel()
	var mu sync.Mutex
	var tries sync.WaitGroup
	for _, port := range q.Ports {
		tries.Go(func() {
			met := TryPort(ctx, b.dial, net.JoinHostPort(host, strconv.Itoa(port)))
			mu.Lock()
			defer mu.Unlock()
			answer.Met[port] = met
		})
	}
	if q.Packet != "" {
		sendPacket(ctx, net.JoinHostPort(host, strconv.Itoa(q.PacketPort)), q.Packet)
	}
	tries.Wait()
	return answer, nil
}

func (q *DialBack) check() error {
	if len(q.Ports) > maxBackPorts || len(q.Packet) > maxBackPacket {
		return fmt.Errorf("%w: it has %d ports and a packet of %d bytes, but the limits are %d and %d", ErrDialBack, len(q.Ports), len(q.Packet), maxBackPorts, maxBackPacket)
	}
	ports := q.Ports
	if q.Packet != "" {
		ports = append(ports[:len(ports):len(ports)], q.PacketPort)
	}
	for _, port := range ports {
		if port < 1 || port > 65535 {
			return fmt.Errorf("%w: port %d: want 1 to 65535", ErrDialBack, port)
		}
	}
	return nil
}

// packetTimes is the number of copies of the UDP packet that are sent, because packets may be lost.
const packetTimes = 3

// sendPacket sends text to addr by UDP. It ignores errors, because only the receiver can tell whether a packet arrived.
func sendPacket(ctx context.Context, addr, text string) {
	conn, err := (&net.Dialer{}).DialContext(ctx, "udp", addr)
	if err != nil {
		return
	}
	defer conn.Close()
	for range packetTimes {
		if _, err := conn.Write([]byte(text)); err != nil {
			return
		}
	}
}
