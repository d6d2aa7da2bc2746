package wire

// A stream is a second connection of a worker to one of its relays, which carries logs so that they never delay a
// heartbeat. The relay sends OpenStream on the session. The worker dials the same address and sends a Hello with the
// stream's ID. The relay responds with the single byte StreamAccepted, or closes the connection. After that byte the
// connection no longer carries the frames of this package.
//
// A load balancer may never lead the new connection to that relay. The worker then opens the stream as a tunnel within
// the session; see Tunnels.

// OpenStream asks a worker to open a stream.
type OpenStream struct {
	// ID is random, and can be used once.
	ID string `codec:"id"`
	// Tunnel is true if the relay also accepts the stream as a tunnel.
	Tunnel bool `codec:"t,omitempty"`
}

const (
	// StreamAccepted is the byte with which a relay accepts a stream.
	StreamAccepted = 1
	// StreamIntervals is how many heartbeat intervals a worker has to open a stream.
	StreamIntervals = 10
	// MaxStreams is how many streams one worker may have with one server.
	MaxStreams = 32
)
