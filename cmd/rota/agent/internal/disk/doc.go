// Package disk watches the free space of the data dir. It warns when space is low, has old job output removed, and
// delays the start of an agent while the disk is full.
package disk
