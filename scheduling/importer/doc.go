// Package importer turns the jobs of other schedulers into a job file.
//
// What it promises:
//
//   - The result is formatted, and package jobspec decodes it, whatever the input was.
//   - Each entry is in the result: as a job, as a paused job if that could do something else than the
//     entry did, or as a comment with its text. Whatever is lost is a note.
//   - Users' text stays text.
//   - The same input gives the same result. Convert reads no file, clock or environment, and may be
//     called concurrently; package machine reads files.
//
// A package for each format fills in jobs of package draft, which checks and writes them.
package importer
