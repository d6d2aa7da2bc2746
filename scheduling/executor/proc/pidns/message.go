package pidns

import (
	"encoding/json"
	"fmt"
	"syscall"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// Order is what an init is to start. Both halves are one executable, so it needs
// no versions.
type Order struct {
	// Path is the program, as exec takes it. Empty: prove that it could be done,
	// and start nothing.
	Path      string
	Argv, Env []string
	Dir       string
	User      *syscall.Credential // nil: as the init
	Umask     int                 // below 0: the init's
	Group     cgroup.Entry
	// NoNewPrivs: the program gains no rights by an exec. PrivateTmp: it has an empty /tmp
	// and /var/tmp of its own.
	NoNewPrivs, PrivateTmp bool
	// Expiry is the time (CLOCK_BOOTTIME, ns) from which nothing is started; 0:
	// none.
	Expiry int64
}

// Kind is the kind of a message.
type Kind string

// The kinds of messages.
const (
	Ready   Kind = "ready"   // an order without a program could be carried out
	Started Kind = "started" // the exec is confirmed
	Failed  Kind = "failed"  // the program never ran; the init ends
	Expired Kind = "expired" // likewise, because of the expiry
	Ended   Kind = "ended"   // the program has
)

// Message is what an init says of its order.
type Message struct {
	Kind Kind
	// At is when the exec was confirmed (CLOCK_BOOTTIME, ns). Started only.
	At int64 `json:",omitempty"`
	// Status is the program's. Ended only.
	Status syscall.WaitStatus `json:",omitempty"`
	// Errno is from the fork or the exec of the program, or 0. Failed only.
	Errno syscall.Errno `json:",omitempty"`
	// Text describes the failure if Errno is 0. For Started, it describes a harmless failure. For Ended, it is a note for the result.
	Text string `json:",omitempty"`
}

// Err is what kept a program from being started.
func (msg Message) Err() error {
	if msg.Errno != 0 {
		return msg.Errno
	}
	return fmt.Errorf("%s", msg.Text)
}

// maxMessage bounds a message; each is one packet.
const maxMessage = 4 << 10

// encode never makes a packet that is too long: the text gives way.
func (msg Message) encode() []byte {
	msg.Text = msg.Text[:min(len(msg.Text), maxMessage/8)] // each byte takes six at most
	b, err := json.Marshal(msg)
	if err != nil {
		return nil // not reached: every field has a JSON form
	}
	return b
}

func decodeMessage(b []byte) (msg Message, err error) {
	if err := json.Unmarshal(b, &msg); err != nil {
		return msg, fmt.Errorf("message from an init process: %w", err)
	}
	return msg, nil
}
