package transport

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Life records a node's known progress: its incarnation (start count) and applied log index. A data directory with
// lower values is an outdated copy.
type Life struct {
	Node        string `json:"node"`
	Incarnation uint64 `json:"incarnation,omitempty"`
	// Process is a unique ID of the agent process. It tells apart copies of a data directory that have the same incarnation.
	Process string `json:"process,omitempty"`
	// Applied is a log index that the node has applied, and must therefore have on its disk.
	Applied uint64 `json:"applied,omitempty"`
}

// Behind reports whether l has a lower incarnation or applied index than known, another record of the same node.
func (l Life) Behind(known Life) bool {
	return l.Incarnation < known.Incarnation || l.Applied < known.Applied
}

// Greeting is the first message on a Raft connection, and identifies both nodes. An address is not enough for that,
// because it may have been reassigned to another machine, or the machine's disk may have been replaced.
type Greeting struct {
	// Cluster is the ID of the caller's cluster, or empty if the caller does not have one yet.
	Cluster string `json:"cluster,omitempty"`
	From    Life   `json:"from"`
	// To is the node that the caller wants to reach, with the latest progress that the caller has seen from it.
	To Life `json:"to"`
}

var (
	// ErrRefused means that the remote node rejected this node's greeting. The wrapping error includes the reason.
	ErrRefused = errors.New("the remote node rejected this node")
	// ErrCopied means that two nodes run on copies of the same data directory.
	ErrCopied = errors.New("a data dir was copied")
	// ErrStaleGreeting means that the caller has made progress since it sent its greeting. The connection is closed
	// without a response or a warning, and the caller connects again.
	ErrStaleGreeting = errors.New("the greeting is out of date")
)

// The greeting and its response are each prefixed with a 16-bit big-endian length. The response begins with one of the
// three status strings below.
const (
	maxGreeting = 1024
	accepted    = "ok"
	refused     = "no "
	copied      = "copied "
)

// greet sends the preface and the greeting. It returns an error unless the remote node accepts the greeting.
func greet(conn net.Conn, g Greeting) error {
	text, err := json.Marshal(g)
	if err != nil {
		return err
	}
	if err := writeText(conn, preface, text); err != nil {
		return err
	}
	text, err = readText(conn)
	if err != nil {
		return err
	}
	answer := string(text)
	if why, is := strings.CutPrefix(answer, copied); is {
		return fmt.Errorf("%w: %w: %s", ErrRefused, ErrCopied, why)
	}
	if answer != accepted {
		return fmt.Errorf("%w: %s", ErrRefused, strings.TrimPrefix(answer, refused))
	}
	return nil
}

// answerGreeting reads a greeting, checks it with admit, and sends the result to the caller.
func answerGreeting(conn net.Conn, admit func(Greeting) error) error {
	text, err := readText(conn)
	if err != nil {
		return fmt.Errorf("greeting: %w", err)
	}
	var g Greeting
	if err := json.Unmarshal(text, &g); err != nil {
		return fmt.Errorf("greeting: %w", err)
	}
	refusal := admit(g)
	if errors.Is(refusal, ErrStaleGreeting) {
		return fmt.Errorf("%w: %w", refusal, io.EOF)
	}
	if refusal != nil && gaveUp(conn) {
		// A greeting that waited while this node was frozen is stale. Do not conclude that the caller is an outdated copy.
		return fmt.Errorf("greeting: the caller has closed the connection: %w", io.EOF)
	}
	answer := accepted
	switch {
	case errors.Is(refusal, ErrCopied):
		answer = copied + refusal.Error()
	case refusal != nil:
		answer = refused + refusal.Error()
	}
	return errors.Join(refusal, writeText(conn, "", []byte(answer[:min(len(answer), maxGreeting)])))
}

// gaveUp reports whether the caller has closed the connection. Reading is safe, because a caller sends nothing more
// until it receives the response to its greeting.
func gaveUp(conn net.Conn) bool {
	_ = conn.SetReadDeadline(time.Now().Add(200 * time.Millisecond)) // if this fails, the read also fails
	_, err := conn.Read(make([]byte, 1))
	return err != nil && hungUp(err)
}

// writeText sends the prefix before, then the 16-bit length of text, then text itself, all in a single write.
func writeText(conn net.Conn, before string, text []byte) error {
	if len(text) > maxGreeting {
		return fmt.Errorf("%w: the greeting has %d bytes, but the limit is %d", model.ErrTooLarge, len(text), maxGreeting)
	}
	packet := binary.BigEndian.AppendUint16([]byte(before), uint16(len(text)))
	_, err := conn.Write(append(packet, text...))
	return err
}

// readText reads a length-prefixed text. It does not read ahead, because the following bytes belong to Raft.
func readText(conn net.Conn) ([]byte, error) {
	var size [2]byte
	if _, err := io.ReadFull(conn, size[:]); err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint16(size[:])
	if n > maxGreeting {
		return nil, fmt.Errorf("%w: the greeting has %d bytes, but the limit is %d", model.ErrTooLarge, n, maxGreeting)
	}
	text := make([]byte, n)
	_, err := io.ReadFull(conn, text)
	return text, err
}

// hungUp reports whether the other side has closed a connection without a response.
func hungUp(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}
