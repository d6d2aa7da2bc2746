// Package ledger packs the fires of a job into pages.
//
// A year of outcomes is millions of rows that hardly anything reads. As objects each would take hundreds of
// bytes, and every collection of garbage would have to look at it. In a [Page] the usual row takes about 26 bytes,
// and none of them is a pointer.
//
// A page is how a node holds rows in memory, and no format: snapshots, backups and digests have the rows
// themselves. Where one page ends and the next begins may differ from node to node.
//
// A page never changes, and any goroutine may read it. To write a row is to make another page.
package ledger
