// Package logformat decides which log format a node announces, and raises the cluster's format once every member
// announces a newer one.
//
// Raising the format cannot be undone: older versions can no longer open the state. An operator can therefore hold a
// node at the current format, and the leader writes a backup in the old format first. If the backup fails, the format
// stays as it is, and the leader tries again.
//
// # The floor
//
// This program opens data of every log format, but only Apply knows the formats below [model.MinFormat]. Below that
// floor, the leader therefore writes nothing except the raise of the format and the removal of servers.
package logformat
