// Package query has the queries of the state that several components share, and that Apply never calls. They use only
// the exported methods of [fsm.View] and keep no state. No log depends on them, so they can change in any release.
//
// A query that only one component uses belongs in that component.
package query
