// Package clockfile stores cluster time in the data directory, so that it survives a restart of the agent.
package clockfile
