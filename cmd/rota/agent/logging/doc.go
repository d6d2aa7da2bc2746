// Package logging provides the agent's log. [Log] merges the agent's own slog output with the hclog output of Raft
// and memberlist. [Writer] keeps a slow or closed stderr from blocking or killing the process.
package logging
