// Package machine creates machines for tests that install rota from its packages. Each machine has its own root file
// system as an overlay on the host's, a real systemd as its first process, and an address in the test's network.
// Everything is removed when the test ends.
package machine
