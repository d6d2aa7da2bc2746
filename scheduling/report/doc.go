// Package report computes reports for operators from one state of the cluster: why a job did not run, whether every
// scheduled time has an outcome, which times need to be healed, and what happened during a period. Its subpackage
// health decides whether the cluster is healthy.
//
// It changes nothing and is independent of HTTP. Queries across jobs read the catalog, and queries about one job read
// that job's rows. The work of each query is bounded, and a result indicates when a limit has truncated it.
package report
