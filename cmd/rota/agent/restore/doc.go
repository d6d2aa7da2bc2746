// Package restore replaces the state of the cluster with a backup. The leader sends the backup through the log in
// pieces, and a final entry makes every node restore it.
package restore
