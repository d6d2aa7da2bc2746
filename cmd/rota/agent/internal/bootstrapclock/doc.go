// Package bootstrapclock chooses the initial time of a new cluster from the wall clocks of its voters.
package bootstrapclock
