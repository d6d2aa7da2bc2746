// Package catalog indexes the replicated state for questions across jobs: which jobs have a label, what
// was missed last night, what ran on a node.
//
// It is derived, not replicated: each node builds it from a snapshot, and updates it with each entry of
// the log. Nothing that decides reads it within Apply.
//
// Runs are ordered by state, then by time, so that a rare one is found without a look at the others. The
// pages of the ledger are ordered by their last time, so that a question about recent fires reads no old page.
// Entries hold what filters and sums ask for, so that counting a range touches no row.
// What a few jobs have is read sooner from the store's indexes by job: see [Catalog.Few].
//
// A [Catalog] never changes, and any goroutine may read it. A [Writer] is for one at a time.
package catalog
