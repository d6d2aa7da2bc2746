// Package handover moves the leadership to the region that an operator prefers.
//
// A leader outside that region hands over to a voter there that is healthy, up to date and ready for work. Before each
// attempt it commits a pause to the log, which binds every later leader. The pause doubles while the leadership keeps
// leaving the region, so an unreliable region cannot cause repeated elections.
package handover
