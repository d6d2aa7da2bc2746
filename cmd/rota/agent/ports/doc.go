// Package ports explains why a port cannot be used: which process holds it, or why listening on it failed.
package ports
