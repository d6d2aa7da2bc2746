// Package outputfs defines how the output of attempts is stored on disk, and removes it when it exceeds its limits.
//
// The output of an attempt is identified by the path of a directory, and has one of two forms:
//
//   - The directory holds a file for each segment of a stream, and one for the times of a segment.
//   - A pack holds the same files as a sequence of records. It is a single file, whose path is that of the directory
//     followed by [PackSuffix]. Short output has this form, and the directory then does not exist.
//
// # Changing form
//
// If a pack exists, it is authoritative. A directory is complete before the pack that it replaces is removed, and a pack
// is complete before the directory that it replaces is removed. Both forms have the same files with the same bytes.
// Offsets therefore remain valid across a change, and a crash during one loses nothing.
//
// # Failures
//
// A damaged pack is read up to its first invalid record. Only files with the names that this package defines are
// removed, and mount points are never entered.
package outputfs
