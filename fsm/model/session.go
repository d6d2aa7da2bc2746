package model

import "time"

// MaxSessionLifetime is the longest time for which a node may issue a session.
const MaxSessionLifetime = Duration(30 * 24 * time.Hour)

// SessionRef identifies a session. Sessions are not stored in the cluster, which records only those that were ended
// before they expired.
type SessionRef struct {
	// ID is random.
	ID string `codec:"id"`
	// Index is the log index that the issuing node had applied. It orders the session relative to sign-outs without
	// depending on a clock.
	Index     uint64 `codec:"i"`
	ExpiresAt Time   `codec:"e"`
}
