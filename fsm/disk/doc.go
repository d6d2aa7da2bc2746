// Package disk has no code. Its packages are the file operations that every component with stored data needs:
//
//   - atomicfile replaces a file so that a crash leaves either the old or the new content.
//   - boltfile opens and checks bbolt databases.
//   - dirtree walks and deletes directories without crossing mount points.
//
// The state machine itself performs no I/O, and does not import them.
package disk
