// Package archive keeps the runs, outcomes and audit rows that have left a server's memory in local files.
//
// The archive is derived from the log. Apply is deterministic, so every server gets the same records for the same part of
// the log, and a server that lacks a part fetches it from another one. The archive is only read by people: no decision of
// the scheduler depends on it.
//
// # Failures
//
// Nothing in this package blocks Apply or stops an agent. If the files cannot be written, records wait in a bounded
// queue, and are dropped beyond its bound. A damaged file is set aside, and a file that another program has deleted or
// changed is no longer written. Each of these leaves a gap in the covered parts of the log, which [Reader.Loss] reports
// until it has been filled.
//
// # Files
//
// A file is a bbolt database that covers one contiguous part of one cluster's log. It has these buckets:
//
//	meta      the description of the file (meta)
//	blocks    block number: compressed records, in the order of the log (block.go)
//	index     type, job, kind, order, ID and log index: a summary of a record, and its place (entry.go)
//	ids       run ID and log index: the beginning of the run's key in index
//	bounds    type, kind of time and hour: the lowest and highest order of the records with a time in that hour;
//	          the same for the runs of each node and each starter
//	jobs      hash of a job's name: the name
//	versions  job, number and creation time of a version: its task graph
//
// Every value ends with a checksum of itself and its key. The layout is released data: change it only together with
// fileFormat, and keep reading the earlier formats. TestOldFiles opens a recorded file of each format.
package archive
