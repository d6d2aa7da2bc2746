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

// Life is how far a node is known to have come: a data dir that says less is an older
// copy.
type Life struct {
	Node        string `json:"node"`
	Incarnation uint64 `json:"incarnation,omitempty"`
	// Process is another one for each process: two copies of a data dir count alike.
	Process string `json:"process,omitempty"`
	// Applied is a log index that the node had applied, and so had on its disk.
	Applied uint64 `json:"applied,omitempty"`
}

// Behind reports whether a life of the same node is an earlier one than what is known.
func (l Life) Behind(known Life) bool {
	return l.Incarnation < known.Incarnation || l.Applied < known.Applied
}

// Greeting is the first thing that a node says on a raft connection. An address proves
// nothing: it may have been given to another machine, or its disk may be a new one.
type Greeting struct {
	// Cluster is the caller's; empty as long as it has none that has a name.
	Cluster string `json:"cluster,omitempty"`
	From    Life   `json:"from"`
	// To is the node that is wanted, with the latest that the caller knows of it.
	To Life `json:"to"`
}

var (
	// ErrRefused: the node at the other end does not serve this one; its reason follows.
	ErrRefused = errors.New("the node there refuses")
	// ErrCopied: two nodes run on copies of one data dir.
	ErrCopied = errors.New("a data dir was copied")
	// ErrStaleGreeting means that the caller has made progress since it sent its greeting. The connection is closed
	// without a response or a warning, and the caller connects again.
	ErrStaleGreeting = errors.New("the greeting is out of date")
)

// Both sides of a greeting are a text behind its length, two bytes in big endian.
// The answer begins with its kind.
const (
	maxGreeting = 1024
	accepted    = "ok"
	refused     = "no "
	copied      = "copied "
)

// greet says who calls, and returns an error unless the other side takes that.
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

// answerGreeting reads a greeting, and tells the caller whether admit takes it.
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
		// A greeting that has waited while this node was frozen is out of date, and looks like that of an old copy.
		return fmt.Errorf("greeting: the caller has given up: %w", io.EOF)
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

// gaveUp reports whether a caller, which sends nothing before it has its answer, has closed the connection.
func gaveUp(conn net.Conn) bool {
	_ = conn.SetReadDeadline(time.Now().Add(200 * time.Millisecond)) // if it fails, so does the read
	_, err := conn.Read(make([]byte, 1))
	return err != nil && hungUp(err)
}

// writeText sends a text in one piece, behind what comes before it.
func writeText(conn net.Conn, before string, text []byte) error {
	if len(text) > maxGreeting {
		return fmt.Errorf("%w: a greeting of %d bytes, at most %d are taken", model.ErrTooLarge, len(text), maxGreeting)
	}
	packet := binary.BigEndian.AppendUint16([]byte(before), uint16(len(text)))
	_, err := conn.Write(append(packet, text...))
	return err
}

// readText reads no byte beyond the text: what follows is raft's.
func readText(conn net.Conn) ([]byte, error) {
	var size [2]byte
	if _, err := io.ReadFull(conn, size[:]); err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint16(size[:])
	if n > maxGreeting {
		return nil, fmt.Errorf("%w: a greeting of %d bytes, at most %d are taken", model.ErrTooLarge, n, maxGreeting)
	}
	text := make([]byte, n)
	_, err := io.ReadFull(conn, text)
	return text, err
}

// hungUp reports whether the other side has closed a connection without a response.
func hungUp(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}
