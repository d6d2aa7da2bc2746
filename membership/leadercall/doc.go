// Package leadercall ties calls to the leader that they were sent to.
//
// A leader that is frozen or cut off keeps its connections open, so a call to it would last until its timeout, long after
// the election. A [Tracker] cancels such calls as soon as another leader is known, and can repeat them there.
//
// Losing contact with the leader cancels nothing, because the same leader may return. A cancelled call may have taken
// effect, or may still take effect later.
package leadercall
