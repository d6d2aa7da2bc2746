// Package identity identifies this node on Raft connections and checks the nodes at the other end. It refuses
// connections that are meant for another node, come from another cluster, or come from a copied data directory.
package identity
