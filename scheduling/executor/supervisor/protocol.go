package supervisor

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

const (
	// Version is the version of the protocol. Raise it with every addition. An agent must then work without that
	// addition under the supervisor of the previous release, and tell the operator to restart the service.
	Version = 11
	// MinVersion is the oldest version under which an agent runs. Release 0.6.0 announces it, and so does
	// 0.5.0, which lacks some additions. An agent cannot tell them apart, so it must work under both.
	MinVersion = 10
)

// fdVariable holds the number of the inherited socket.
const fdVariable = "ROTA_SUPERVISOR_FD"

// The requests.
const (
	opHello     = "hello"
	opReady     = "ready"
	opStart     = "start"
	opKill      = "kill"
	opContact   = "contact"
	opTombstone = "decline"
	opList      = "list"
	opForget    = "forget"
	opUsage     = "usage"
	opActivity  = "activity"
	opUpdates   = "updates"
	opEnd       = "end"    // end every attempt, and wait for it
	opCancel    = "cancel" // give a start up if it has not forked; has no answer
)

// The notices.
const (
	noticeEnded    = "ended"
	noticeMissed   = "missed" // ends were left out: list
	noticeStop     = "stop"
	noticeHandover = "handover"
	noticeRefused  = "refused" // a reload was refused, for the reason in Text
)

// Bounds. An agent has fewer starts under way than a supervisor handles requests,
// so that its other requests never wait for starts.
const (
	maxRequest    = 4 << 20 // bytes of a frame
	maxReply      = 8 << 20
	maxStarts     = 768
	maxHandled    = 1024
	maxNotices    = 1024
	listFrameSize = 256 << 10 // about
)

// request is what an agent sends.
type request struct {
	ID       uint64             `json:"id"`
	Op       string             `json:"op"`
	Version  int                `json:"version,omitempty"`  // hello
	Start    *proc.StartRequest `json:"start,omitempty"`    // start
	Attempt  string             `json:"attempt,omitempty"`  // kill, tombstone, activity
	Reason   string             `json:"reason,omitempty"`   // kill
	Note     []byte             `json:"note,omitempty"`     // tombstone
	Base     int64              `json:"base,omitempty"`     // contact
	Attempts []string           `json:"attempts,omitempty"` // forget
	Limit    time.Duration      `json:"limit,omitempty"`    // end; hello: of a stop
}

// reply is what a supervisor sends: an answer, or a notice if ID is 0.
type reply struct {
	ID     uint64        `json:"id,omitempty"`
	Code   string        `json:"code,omitempty"` // empty: done
	Text   string        `json:"text,omitempty"`
	More   bool          `json:"more,omitempty"` // another frame follows
	Host   *Host         `json:"host,omitempty"` // hello
	List   []proc.Status `json:"list,omitempty"` // list
	Notice string        `json:"notice,omitempty"`
	Result *proc.Result  `json:"result,omitempty"` // ended
	Usage  *Usage        `json:"usage,omitempty"`  // usage

	Activity model.Activity `json:"activity,omitzero"`
	Updates  []proc.Update  `json:"updates,omitempty"`
}

// Host is what a supervisor says of itself.
type Host struct {
	Version int `json:"version"`
	PID     int `json:"pid"`
	// DataDir is the node's; the supervisor holds its part of it.
	DataDir string `json:"data_dir"`
	// StopAfter is how long attempts outlive the last contact.
	StopAfter time.Duration `json:"stop_after"`
	// Limits says which limits attempts can be kept to.
	Limits string `json:"limits,omitempty"`
	// Isolation says in what attempts can be isolated.
	Isolation string `json:"isolation,omitempty"`
	// Podman: attempts can be containers.
	Podman bool `json:"podman,omitempty"`
}

// Order is what a supervisor wants of its agent.
type Order int

// The orders.
const (
	// Stop: end every attempt, then this agent.
	Stop Order = iota + 1
	// Handover: end this agent, and leave the attempts to the next one.
	Handover
)

// State is how far a supervisor's service is, for the manager of services above it.
type State int

// The states of a service.
const (
	// Ready: an agent works. It comes again after each Reloading, also where the agent before
	// stayed or no agent works any more: the reload is over.
	Ready State = iota + 1
	// Reloading: the agent makes room for the program on disk.
	Reloading
	// Stopping: the service ends.
	Stopping
)

// state reports a state to the service manager; the detail is a line for people.
func (s *supervisor) state(now State, detail string) {
	if s.OnState != nil {
		s.OnState(now, detail)
	}
}
