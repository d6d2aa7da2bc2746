package uplink

import (
	"errors"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

const (
	// keptHeartbeats is how many heartbeats can be answered. The lease of an older one would have expired.
	keptHeartbeats = 16
	// standbyLead is by how many heartbeats the standby must be ahead to replace the primary. The standby keeps the
	// lease meanwhile. A lower value would make workers reconnect whenever a server is briefly busy, which adds to its load.
	standbyLead = 4
)

var errPrimarySilent = errors.New("it has not passed on the leader's responses, or its state is out of date")

// Response is the leader's response to a heartbeat. Its times are monotonic.
type Response struct {
	Lease model.Grant
	// Sent is when the worker sent the heartbeat. The lease counts from this time (rule W4).
	Sent int64
	// Now is the leader's time at some moment between NotBefore and NotAfter (rule W5).
	Now                 model.Time
	NotBefore, NotAfter int64
}

// Responses returns the channel of the responses to heartbeats.
func (u *Uplink) Responses() <-chan Response { return u.responses }

// Heartbeat sends a heartbeat without waiting for its response. The caller must call it in every interval.
//
// While the primary does not answer, the heartbeats alternate between the two sessions (rule W6). Sending each to both
// would double the load on the servers just when they are slow, and so keep them slow.
func (u *Uplink) Heartbeat(hb wire.Heartbeat) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.replaceSilentPrimary()
	if u.primary == nil {
		return
	}
	target, unanswered := u.primary, u.primary.answered < u.primary.asked
	if unanswered && u.primary.asked == u.heartbeats && u.standby != nil {
		target = u.standby
	}
	u.heartbeats++
	hb.Number, target.asked, u.sent[u.heartbeats%keptHeartbeats] = u.heartbeats, u.heartbeats, u.cfg.Mono()
	target.conn.Send(wire.KindHeartbeat, hb)
	if u.heartbeats%wire.PingIntervals != 0 {
		return
	}
	if unanswered {
		u.primary.conn.Send(wire.KindPing, struct{}{}) // the session is not at fault if there is no leader
	}
	if u.standby != nil {
		u.standby.conn.Send(wire.KindPing, struct{}{})
	}
}

// replaceSilentPrimary changes to the standby if only that answers. The caller holds the lock.
func (u *Uplink) replaceSilentPrimary() {
	p := u.primary
	if p == nil {
		return
	}
	// On a slow link, a large message delays the responses. Another server would have to start that message again.
	progress := p.conn.Progress()
	transferring := progress != p.progress
	p.progress = progress
	if !transferring && u.standby != nil && u.standby.answered >= p.answered+standbyLead {
		u.dropLocked(p, errPrimarySilent)
	}
}

func (u *Uplink) takeGrant(s *session, grant *wire.Grant, received int64) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if grant.Number == 0 || grant.Number > u.heartbeats || u.heartbeats-grant.Number >= keptHeartbeats {
		return
	}
	if !grant.Lagging {
		s.answered = max(s.answered, grant.Number)
	}
	sent := u.sent[grant.Number%keptHeartbeats]
	response := Response{Lease: grant.Lease, Sent: sent, Now: grant.Now, NotBefore: sent + int64(grant.HeldBefore), NotAfter: received - int64(grant.HeldAfter)}
	select {
	case u.responses <- response:
	default: // the receiver is stuck, and later responses will be of more use
	}
}
