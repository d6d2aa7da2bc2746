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

// DialBackPath is where a node reports whether it can connect to the machine that asks.
const DialBackPath = "/v1/internal/dial-back"

// Bounds of a question. They keep it from being of use against others: a node connects to nothing
// but the address that the question came from, which a TCP connection proves.
const (
	maxBackPorts  = 3 // HTTP, Raft, gossip
	maxBackPacket = 64
	maxDialBacks  = 4
	dialBackLimit = 3 * time.Second
)

// ErrDialBack: the question is not one that a node answers.
var ErrDialBack = errors.New("no such ports can be tried")

// DialBack is what a machine asks another node: can you connect to me?
type DialBack struct {
	// Ports are TCP ports of the machine that asks.
	Ports []int `json:"ports"`
	// Packet is sent by UDP to PacketPort of that machine, which alone can say whether it arrived;
	// empty: none is.
	PacketPort int    `json:"packet_port,omitempty"`
	Packet     string `json:"packet,omitempty"`
}

// DialedBack is the answer.
type DialedBack struct {
	// Node is the name of the node that has tried.
	Node string `json:"node"`
	// Address is the IP that the question came from, and that was tried.
	Address string `json:"address"`
	// Busy: others ask at the same time, and nothing was tried.
	Busy bool `json:"busy,omitempty"`
	// Met says what each port has answered.
	Met map[int]Reach `json:"met,omitempty"`
	// Zones is the release of the time zone rules that the node uses.
	Zones string `json:"zones,omitempty"`
}

// BackDialer answers. Its method may be called concurrently.
type BackDialer struct {
	dial  DialFunc
	slots chan struct{}
}

// NewBackDialer returns one that connects by dial, or by TCP if that is nil.
func NewBackDialer(dial DialFunc) *BackDialer {
	return &BackDialer{dial: dial, slots: make(chan struct{}, maxDialBacks)}
}

// Try connects to ports of the machine at the other end of a connection, whose address remote is.
// The error wraps ErrDialBack.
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
		return fmt.Errorf("%w: %d ports and a packet of %d bytes, at most %d and %d are taken", ErrDialBack, len(q.Ports), len(q.Packet), maxBackPorts, maxBackPacket)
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

// packetTimes is how often a packet is sent: one may get lost on any network.
const packetTimes = 3

// sendPacket says nothing of errors: only the other side knows what has arrived.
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
