// Package systemd reads timer and path units with their services, drop-ins and templates.
//
// Units are identified by their file names. If two files have the same name, the first is used. A file can also contain
// the output of "systemctl cat". Each command of a service becomes a task that depends on the previous one.
//
// The package has its own parser because that of go-systemd reports no line numbers, rejects lines longer than 2 KiB,
// and, unlike systemd, continues comments that end in a backslash.
package systemd
