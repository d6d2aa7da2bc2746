// Package autobackup writes periodic backups of the cluster to a directory on this node and removes the oldest.
package autobackup
