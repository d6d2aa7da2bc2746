// Package tree holds a document of JSON, YAML or another notation with the lines of its values, and
// remembers which of them were read: what is left over is what an import would lose.
//
// Keys are compared without case and underscores, so that job_desc is jobDesc. Every method takes a nil
// Node as one that is missing. A tree is for one goroutine at a time.
package tree
