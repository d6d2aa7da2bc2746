// Package logformat raises the cluster's log format once every member supports a newer one, and refuses commands
// that an older member could not apply.
package logformat
