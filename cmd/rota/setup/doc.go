// Package setup implements "rota init", which configures a machine as a server or a worker. It writes the agent's
// configuration file, stores the cluster's key or the worker's join token, and prints the remaining steps for this and
// the other machines.
//
// All servers of a new cluster run the same command, and each finds its own address in the list of machines. Only the
// first machine generates a key. The others require a copy of that key, because nodes with different keys would form
// different clusters.
package setup
