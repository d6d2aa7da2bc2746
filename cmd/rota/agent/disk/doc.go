// Package disk watches the free space in the data directory. It warns when space is low, triggers the removal of old
// job output, and delays the start of an agent while the disk is full.
package disk
