// Package preflight checks the settings, keys and ports of a new agent before a reload stops the running one.
package preflight
