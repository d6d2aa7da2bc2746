// Package xxladmin is the admin's side of XXL-JOB's executor protocol: it accepts registrations and callbacks.
//
// Every server can run a [Listener]. It checks the token and the address of a request against the declared executor apps,
// and passes the request to the leader's [Registry]. A response with code 200 to a callback or to a new registration
// means that it is committed.
//
// The registry writes to the log only when the set of executors changes. It keeps the times of renewals in memory, so a
// new leader gives every executor the full time to renew.
package xxladmin
