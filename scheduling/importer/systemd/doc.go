// Package systemd reads timer and path units with their services, drop-ins and templates.
//
// Units are known by the names of their files; of two with one name the first counts. A file may also be
// what "systemctl cat" prints. Each command of a service becomes a task, after the one before.
//
// The syntax is read here because go-systemd's parser gives no line numbers, refuses lines of more than
// 2 KiB, and continues comments that end in a backslash, which systemd does not.
package systemd
