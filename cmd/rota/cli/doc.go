// Package cli implements rota's command line.
//
// Most commands call the HTTP API of one agent, which can be any server of the cluster. The address comes from a flag,
// an environment variable or a context, and defaults to the agent on this machine; docs/reference/cli.md gives the order.
// Commands that only process files or expressions, such as validate, fmt and cron, need no cluster.
//
// Results go to stdout, as a table or, with -o json, as the JSON of the API. Errors and progress go to stderr.
//
// # Packages
//
// This package assembles the command tree, and adds help, shell completion and the reporting of errors. The commands are
// in the directory internal, with one package for each group of "rota --help"; the everyday commands are in the packages
// for their subjects. These packages do not import each other. They share app (the client, output and errors), cliflag
// (common flags) and describe (common texts).
//
// # Exit codes
//
//	0  success
//	1  the cluster refused the request or was unreachable, or a run failed
//	2  invalid usage or an invalid job file; nothing was changed
//	3  rota plan: applying the files would change something
//
// A few commands, such as health and import, define their own exit codes.
//
// # Failures
//
// A command makes a change at most once. If the connection breaks during a change, the error says that the outcome is
// unknown. Commands that wait, such as run --wait and logs -f, reconnect and continue.
package cli
