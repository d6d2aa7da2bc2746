// Package catalog indexes the replicated state for queries across jobs, such as the jobs that have a label, the fires
// that were missed last night, or the runs on a node.
//
// The catalog is derived from the state and is not replicated. Each node builds it from a snapshot and updates it after
// each log entry. No decision in Apply depends on it.
//
// Runs are ordered by state and then by time, so runs in a rare state are found without scanning the others. Ledger
// pages are ordered by their last time, so a query for recent fires reads no old pages. Entries contain the fields that
// filters and sums need, so counting a range reads no rows. For a small number of jobs, the store's per-job indexes are
// faster; see [Catalog.Few].
//
// A [Catalog] is immutable and safe for concurrent use. A [Writer] is not safe for concurrent use.
package catalog
