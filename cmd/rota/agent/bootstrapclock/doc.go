// Package bootstrapclock chooses cluster time when no leader provides it: for a new cluster, and for a leader whose
// machine has rebooted. It compares the clocks of the voters, and waits a limited time for NTP.
package bootstrapclock
