// Package backup defines the format of backups, and reads and writes it as a stream. It does not decode the state or the
// records of the archive.
//
// # Envelope
//
// Every backup has the same envelope, so a program can verify a backup of any version:
//
//	magic
//	blocks: a big-endian length of four bytes, followed by that many bytes
//	four zero bytes
//	the SHA-256 of everything before it
//
// The first block is a [model.BackupHeader] in JSON. The other blocks together are the body.
//
// # Versions
//
// The body of [StateVersion] is a snapshot of the state, compressed with gzip. Only this version enters the log.
//
// The body of [ArchiveVersion] is a sequence of frames. A frame is its kind, a big-endian length of four bytes, that many
// bytes, and a CRC-32C of all three. The frames are, in this order:
//
//	'A'  one [Archive] in JSON
//	'S'  consecutive pieces of a whole backup of StateVersion
//	'C'  any number of [Chunk] values, with the records of the archive
//
// # Parts
//
// A scheduled backup has no chunks of its own. It names [Part] files instead, which consist of 'C' frames. These files only
// grow, and each backup uses the first bytes of them, so the backups of a series share their records.
//
// The format is released data: add a version instead of changing one.
package backup
