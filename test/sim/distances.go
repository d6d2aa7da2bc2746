package sim

import (
	"fmt"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strconv"
	"time"
)

// Distances spreads the hosts over three regions: n1 and n4 are in the first, n2 and n5 in the second, n3 and n6 in the
// third. Unlike a fault, the distances remain when the network is healed. The zero value is a single region.
type Distances struct {
	// RoundTrips are those between the first and second, the first and third, and the second and third region.
	RoundTrips [3]time.Duration
	// Loss is the share of writes to a stream between regions that TCP has to send again. Gossip loses no packets.
	Loss float64
}

// minRetransmit is the shortest time after which Linux sends a segment again, in addition to the round trip.
const minRetransmit = 200 * time.Millisecond

// regionOf returns the region of an address, from 0 to 2, or -1 for an address that is not a host's.
func regionOf(ip string) int {
	addr, err := netip.ParseAddr(ip)
	if err != nil || !addr.Is4() || addr.As4()[2] > 1 || addr.As4()[3] > maxHosts {
		return -1
	}
	return (int(addr.As4()[3]) - 1) % 3
}

// maxHosts is the number of hosts that Distances places.
const maxHosts = 9

func (r Distances) roundTrip(l link) time.Duration {
	from, to := regionOf(l.from), regionOf(l.to)
	if from == to || from < 0 || to < 0 {
		return 0
	}
	return r.RoundTrips[from+to-1]
}

// transit draws how long one write is under way: half the round trip with 10% jitter, plus any retransmissions.
func (r Distances) transit(l link) time.Duration {
	roundTrip := r.roundTrip(l)
	if roundTrip == 0 {
		return 0
	}
	took := roundTrip*9/20 + rand.N(roundTrip/10+1)
	for wait := roundTrip + minRetransmit; rand.Float64() < r.Loss && wait < time.Minute; wait *= 2 {
		took += wait
	}
	return took
}

// spread sets the distances between the hosts, also at the addresses that they may move to. It must be called before
// the network is used.
func (n *Network) spread(r Distances) {
	n.distances = r
	var ips []string
	for i := range maxHosts {
		ips = append(ips, fmt.Sprintf("10.0.0.%d", i+1), fmt.Sprintf("10.0.1.%d", i+1))
	}
	for _, a := range ips {
		for _, b := range ips {
			if roundTrip := r.roundTrip(link{a, b}); roundTrip > 0 {
				n.gossip.Delay(a, b, roundTrip/2)
			}
		}
	}
}

// endLoss stops the loss of packets and keeps the round trips. Several losses in a row can delay a write by seconds, so
// the time limits for a recovery hold only without loss.
func (n *Network) endLoss() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.distances.Loss = 0
}

// longestRoundTrip returns the longest round trip between two regions, or 0 if there is only one region.
func (n *Network) longestRoundTrip() time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Max(n.distances.RoundTrips[:])
}

// parseDistances reads three round trips and the loss in percent.
func parseDistances(args []string) (r Distances, err error) {
	if len(args) != 4 {
		return r, fmt.Errorf("%w: want three round trips and the loss in percent", ErrMalformed)
	}
	for i := range r.RoundTrips {
		if r.RoundTrips[i], err = time.ParseDuration(args[i]); err != nil {
			return r, fmt.Errorf("%w: %w", ErrMalformed, err)
		}
	}
	percent, err := strconv.Atoi(args[3])
	if err != nil {
		return r, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	r.Loss = float64(percent) / 100
	return r, nil
}

// separate cuts the hosts for which inside is true off from all others.
func (c *Cluster) separate(inside func(*Node) bool) {
	for _, a := range c.hosts() {
		for _, b := range c.hosts() {
			if inside(a) && !inside(b) {
				c.Net.Cut(a.IP, b.IP)
			}
		}
	}
}

// cutRegion cuts the region of a host off from the others.
func (c *Cluster) cutRegion(n *Node) {
	c.separate(func(other *Node) bool { return regionOf(other.IP) == regionOf(n.IP) })
}

// strand cuts a running node and the nodes that it knows as non-voters off from the other voters.
func (c *Cluster) strand(n *Node) {
	voters := n.agent.Voters()
	c.separate(func(other *Node) bool { return other == n || other.Up() && !voters[other.running().ID()] })
}

// mendAll ends every cut.
func (c *Cluster) mendAll() {
	for i, a := range c.hosts() {
		for _, b := range c.hosts()[:i] {
			c.Net.Mend(a.IP, b.IP)
		}
	}
}
