// Package ledger packs the fires of a job into pages.
//
// A year of outcomes amounts to millions of rows that are rarely read. As separate objects, each would take hundreds of
// bytes and be scanned by every garbage collection. In a [Page], a typical row takes about 25 bytes and contains no
// pointers.
//
// Pages are only an in-memory representation. Snapshots, backups and digests contain the individual rows, and page
// boundaries may differ between nodes.
//
// A page is immutable and safe for concurrent use. Writing a row creates a new page.
package ledger
