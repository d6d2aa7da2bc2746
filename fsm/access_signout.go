package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxSignOuts bounds the names with ended sessions. One more ends all sessions, so that none is revived.
	maxSignOuts = 10_000
	// maxEndedSessions bounds the sessions that a row lists. One more ends the oldest sessions of that name only.
	maxEndedSessions = 32
	// signOutsPruned is how many expired rows a new row removes.
	signOutsPruned = 16
)

// EndSessions ends sessions before they expire. Repeating it never revives a session.
type EndSessions struct {
	At model.Time `codec:"at"`
	// Name is the token or person whose sessions end. If it is empty, all sessions of the cluster end.
	Name string `codec:"n,omitempty"`
	// Session is the session that ends. If it is nil, all sessions of Name end.
	Session *model.SessionRef `codec:"s,omitempty"`
}

// subject returns the subject for the audit log. Signing oneself out is not audited, because every viewer could
// otherwise push changes out of the log.
func (cmd *EndSessions) subject() string {
	if cmd.Session != nil {
		return ""
	}
	return "sessions of " + cmp.Or(cmd.Name, "all users")
}

// signOut records the ended sessions of one name. The row with the empty name applies to all names.
type signOut struct {
	Name string `codec:"n,omitempty"`
	// Before ends every session with a lower index.
	Before uint64             `codec:"b,omitempty"`
	Ended  []model.SessionRef `codec:"s,omitempty"`
	// Until is when all sessions that the row ends have expired.
	Until model.Time `codec:"u"`
}

func signOutKey(name string) []byte { return rowkey.Texts("name", name, 0) }

func (v *View) signOut(name string) *signOut { return get[signOut](v, tableSignOuts, signOutKey(name)) }

func (s *signOut) ends(session model.SessionRef) bool {
	return s != nil && (session.Index < s.Before || slices.ContainsFunc(s.Ended, func(e model.SessionRef) bool { return e.ID == session.ID }))
}

// SessionEnded reports whether a session of the named token or person was ended by [EndSessions].
func (v *View) SessionEnded(name string, session model.SessionRef) bool {
	return v.signOut("").ends(session) || v.signOut(name).ends(session)
}

func applyEndSessions(c *change, cmd *EndSessions) (any, error) {
	if len(cmd.Name) > MaxActorText || cmd.Session != nil && (cmd.Name == "" || model.CheckID(cmd.Session.ID) != nil) {
		return nil, fmt.Errorf("%w: use the name of a token or person, of at most %d bytes, and a valid session ID", model.ErrInvalid, MaxActorText)
	}
	if cmd.Session != nil && c.SessionEnded(cmd.Name, *cmd.Session) {
		return nil, nil
	}
	name, session := cmd.Name, cmd.Session
	if name != "" && c.signOut(name) == nil && !makeSignOutRoom(c, cmd.At) {
		name, session = "", nil
	}
	row := signOut{Name: name}
	if old := c.signOut(name); old != nil {
		row = *old
	}
	if session == nil {
		row.Ended = nil
		row.endBefore(c.index, cmd.At)
	} else {
		row.add(*session, cmd.At, c.index)
	}
	c.put(tableSignOuts, &row)
	return nil, nil
}

// add lists a session as ended. If the list is full, Before takes the place of its oldest session.
func (s *signOut) add(session model.SessionRef, now model.Time, index uint64) {
	s.Ended = slices.DeleteFunc(slices.Clone(s.Ended), func(e model.SessionRef) bool { return e.ExpiresAt <= now })
	s.Ended, s.Until = append(s.Ended, session), max(s.Until, session.ExpiresAt)
	if len(s.Ended) <= maxEndedSessions {
		return
	}
	slices.SortStableFunc(s.Ended, func(a, b model.SessionRef) int { return cmp.Compare(a.Index, b.Index) })
	s.endBefore(min(s.Ended[0].Index+1, index), now)
	s.Ended = s.Ended[1:]
}

// endBefore ends the sessions with a lower index. Their expiry is unknown, so the row stays for the longest lifetime.
func (s *signOut) endBefore(index uint64, now model.Time) {
	s.Before, s.Until = max(s.Before, index), max(s.Until, now.Add(model.MaxSessionLifetime))
}

// makeSignOutRoom removes some expired rows, and reports whether another row fits.
func makeSignOutRoom(c *change, now model.Time) bool {
	var expired []*signOut
	rows := 0
	for row := range scan[signOut](&c.View, tableSignOuts, indexID, nil) {
		if row.Until <= now && len(expired) < signOutsPruned {
			expired = append(expired, row)
		} else {
			rows++
		}
	}
	for _, row := range expired {
		c.remove(tableSignOuts, row)
	}
	return rows < maxSignOuts
}

// restoreSignOuts keeps the sign-outs of this cluster, so that a restore revives no session. The sign-outs in the
// backup are older, or are about the sessions of another cluster, which are not valid here.
func (s *restoration) restoreSignOuts() {
	for row := range scan[signOut](s.own, tableSignOuts, indexID, nil) {
		s.change.put(tableSignOuts, new(*row))
	}
}
