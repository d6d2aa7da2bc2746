package wire

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Version is the newest version of the protocol that this program speaks, and MinVersion the oldest.
const (
	Version    = 1
	MinVersion = 1
)

// Kind is the type of a message.
type Kind uint8

// The kinds of messages. Their numbers never change.
const (
	KindHello      Kind = 1
	KindWelcome    Kind = 2
	KindRefusal    Kind = 3
	KindPing       Kind = 4
	KindHeartbeat  Kind = 5
	KindGrant      Kind = 6
	KindSubscribe  Kind = 7
	KindUpdate     Kind = 8
	KindRequest    Kind = 9
	KindResponse   Kind = 10
	KindOpenStream Kind = 11

	KindActivityQuery  Kind = 12
	KindActivityResult Kind = 13
	KindChunk          Kind = 14
	KindServers        Kind = 15
)

// Sessions that are otherwise idle exchange pings. Both numbers count heartbeat intervals.
const (
	// PingIntervals is the time between two pings.
	PingIntervals = 10
	// IdleIntervals is how long a session may be silent before it is closed.
	IdleIntervals = 40
)

// Hello opens a session. It names no node: the worker's certificate does (rule W7).
type Hello struct {
	// MinVersion and Version are the oldest and the newest version of the protocol that the worker speaks.
	MinVersion int                     `codec:"mv"`
	Version    int                     `codec:"v"`
	Worker     model.WorkerDescription `codec:"w"`
	// Cluster is the ID of the cluster that the worker belongs to; empty before it has enrolled.
	Cluster string `codec:"c,omitempty"`
	// TokenID and TokenSecret are the parts of the join token. They are empty if the worker has no token.
	TokenID     string `codec:"ti,omitempty"`
	TokenSecret string `codec:"ts,omitempty"`
	// Waited is how long this agent has been running without a session.
	Waited time.Duration `codec:"wa,omitempty"`
	// Stream is the ID from an OpenStream message, if the connection is that stream instead of a session.
	Stream string `codec:"st,omitempty"`
}

// Welcome accepts a session.
type Welcome struct {
	// Version is that of the protocol for this session.
	Version    int    `codec:"v"`
	ServerID   string `codec:"id"`
	ServerName string `codec:"n"`
	Cluster    string `codec:"c"`
	// Servers are the HTTP addresses of all servers.
	Servers []string `codec:"s"`
	// ServersIndex is like Servers.Index.
	ServersIndex uint64 `codec:"si,omitempty"`
}

// Servers reports a change of the servers to a connected worker.
type Servers struct {
	// Addresses are the HTTP addresses of all servers.
	Addresses []string `codec:"a"`
	// Index is a log index at which the list was current. It orders the lists that two servers send.
	Index uint64 `codec:"i"`
}

// Refusal ends a session, or refuses to open one.
type Refusal struct {
	Reason string `codec:"r" json:"reason"`
	// Final is true if the worker should stop, because trying again cannot help.
	Final bool `codec:"f,omitempty" json:"final,omitempty"`
	// KillJobs is true if the cluster no longer counts this process as the worker, so that its jobs must not continue.
	KillJobs bool `codec:"k,omitempty" json:"kill_jobs,omitempty"`
	// Lasting is true if the worker keeps trying, but needs a person to get in. It is not sent to the worker.
	Lasting bool `codec:"-" json:"lasting,omitempty"`
}

func (r *Refusal) Error() string { return r.Reason }

// Heartbeat asks the leader for a lease. It has JSON names too, because relays forward it to the leader.
type Heartbeat struct {
	// Number identifies the heartbeat in the Grant.
	Number uint64 `codec:"n" json:"-"`
	// Applied is the log index of the worker's slice.
	Applied uint64 `codec:"a" json:"a"`
	// Offset is how far the worker's wall clock is from cluster time without its correction.
	Offset time.Duration `codec:"o" json:"o"`
	// Stopping is true once the worker has given up its lease (rule 7).
	Stopping bool `codec:"s,omitempty" json:"s,omitempty"`
	// Exiting is true if the worker is stopping, and no other agent is going to take over its jobs.
	Exiting bool `codec:"e,omitempty" json:"e,omitempty"`
	// Load is nil in most heartbeats.
	Load *model.NodeLoad `codec:"l,omitempty" json:"l,omitempty"`
	// Progress is empty unless attempts report progress.
	Progress []model.AttemptProgress `codec:"p,omitempty" json:"p,omitempty"`
}

// Grant is the leader's response to a heartbeat.
type Grant struct {
	Number uint64      `codec:"n"`
	Lease  model.Grant `codec:"g"`
	// Now is the leader's cluster time without its correction.
	Now model.Time `codec:"t"`
	// HeldBefore and HeldAfter are how long the servers held the heartbeat before and after the leader read Now (rule W5).
	HeldBefore time.Duration `codec:"b"`
	HeldAfter  time.Duration `codec:"a"`
	// Lagging is true if the relay's replica is far behind the leader, so that the worker should use another relay.
	Lagging bool `codec:"l,omitempty"`
}

// Subscribe asks for the worker's slice and its changes. A session has at most one subscription.
type Subscribe struct {
	// From is the log index of the worker's current slice. The server sends no older one (rule W2).
	From uint64 `codec:"f"`
}

// Operation is what a Request asks the leader to do.
type Operation string

// The operations, with their bodies.
const (
	OpReport  Operation = "report"  // []fsm.AttemptReport
	OpTrigger Operation = "trigger" // model.NoteTrigger
	OpDrain   Operation = "drain"   // none
	OpLeave   Operation = "leave"   // none
	// OpClaim has a []model.AttemptRef. It has slots of its own, so that it never waits for other requests.
	OpClaim Operation = "claim"
	// OpCopyOutput has an outputcopy.Request, and its response an outputcopy.Response. The relay handles it without the leader.
	OpCopyOutput Operation = "copy_output"
	// OpKeptRuns has a []model.RunRef. Its response has those runs whose output stays regardless of its age. The relay
	// handles it without the leader.
	OpKeptRuns Operation = "kept_runs"
)

// MaxClaimRequests is how many requests of OpClaim may be in progress in a session, in addition to other requests.
const MaxClaimRequests = 2

// MaxKeptRuns is the maximum number of runs in a request of OpKeptRuns.
const MaxKeptRuns = 500

// Request asks the leader for a change that concerns the worker.
type Request struct {
	Number    uint64    `codec:"n"`
	Operation Operation `codec:"o"`
	// Body is JSON, as in the same requests between servers.
	Body []byte `codec:"b,omitempty"`
}

// Response is the result of a Request.
type Response struct {
	Number uint64 `codec:"n"`
	// Error is empty after a success.
	Error string `codec:"e,omitempty"`
	// Refused is true if repeating the request would fail again.
	Refused bool `codec:"r,omitempty"`
	// Body is JSON, if the operation has a result.
	Body []byte `codec:"b,omitempty"`
}
