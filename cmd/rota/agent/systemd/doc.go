// Package systemd reports the state of the service to systemd with the sd_notify protocol.
package systemd
