// Package clustertime provides cluster time, the clock by which jobs fall due on every node.
//
// The leader is the source of cluster time, and the other nodes estimate it from the responses to their heartbeats.
// A [Clock] advances with the monotonic clock, so a step of a machine's wall clock neither repeats nor skips a scheduled
// time. docs/design/time.md describes the rules.
package clustertime
