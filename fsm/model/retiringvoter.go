package model

import "iter"

// RetiringVoter returns the server that should give up its vote, or nil. servers yields all servers of a cluster.
//
// Two voters both have to run. If one of exactly two servers is being drained, it therefore leaves the leadership and
// the only vote to the other one, so that it can be stopped and removed.
func RetiringVoter(servers iter.Seq[*Node]) *Node {
	var members []*Node
	for n := range servers {
		if n.Status != NodeLeft {
			members = append(members, n)
		}
	}
	if len(members) != 2 {
		return nil
	}
	for i, n := range members {
		if other := members[1-i]; n.Status == NodeDraining && !other.Status.Drains() && !other.Gone() {
			return n
		}
	}
	return nil
}
