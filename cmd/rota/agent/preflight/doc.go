// Package preflight checks the settings, keys and ports of a new agent before a reload stops the running one. It also
// refuses an upgrade from a version that is too old. It changes nothing in the data directory.
package preflight
