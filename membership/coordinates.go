package membership

import (
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/coordinate"
)

// This file estimates round-trip times with Vivaldi network coordinates. Each node has a position (a place) that consists of
// eight dimensions and a height, and the distance between two positions approximates their round-trip time. A node derives
// its position from memberlist's regular pings, whose responses carry the positions of the other nodes.
//
// Coordinates cannot represent round-trip times that violate the triangle inequality, such as 5, 50 and 120 ms between
// three regions. The estimates are then inaccurate, but their order is still correct.

const (
	// coordinateVersion is the first byte of an encoded coordinate, and identifies its layout. Nodes ignore unknown versions.
	coordinateVersion = 1
	dimensions        = 8
	// coordinateSize is the size of an encoded coordinate: the version, the ping count (at most 255), the vector, the
	// error, the adjustment and the height.
	coordinateSize = coordinateHead + 8*(dimensions+3)
	coordinateHead = 2
	// farthest is the limit for each component of a coordinate, in seconds. No real network produces larger values.
	farthest = 10
	// settled is the number of pings after which a coordinate is considered reliable. Vivaldi's error estimate cannot
	// decide that, because it is relative and stays high if one peer is a hundred times closer than another.
	settled = 8
	// maxCoordinates is a soft limit on stored coordinates. Above it, nodes that left the member table are pruned.
	maxCoordinates = 1024
	// RoundTrip uses the last directSamples pings to a node. It returns 0 if there are fewer than minDirectSamples.
	directSamples    = 5
	minDirectSamples = 3
)

var errBadCoordinate = errors.New("unusable coordinate")

// coordinates maintains the network coordinates of this node and its peers. It implements memberlist.PingDelegate.
type coordinates struct {
	client *coordinate.Client
	self   string
	log    *slog.Logger
	// member reports whether a node is still in the member table.
	member func(id string) bool

	mu    sync.Mutex
	pings int // the number of pings from which this node's coordinate was computed
	known map[string]place
	// direct holds the latest round trips that this node has measured itself, the oldest first.
	direct map[string][]time.Duration
	// frozen holds, for each failed or departed node, the last estimates of its round-trip times to the other nodes. Later
	// estimates would be wrong, because only the coordinates of live nodes keep being updated.
	frozen map[string]map[string]time.Duration
}

// place is the coordinate that a node reports, and the number of pings from which it was computed.
type place struct {
	*coordinate.Coordinate
	pings int
}

var _ memberlist.PingDelegate = (*coordinates)(nil)

func newCoordinates(self string, member func(id string) bool, logger *slog.Logger) (*coordinates, error) {
	config := coordinate.DefaultConfig()
	config.Dimensionality = dimensions
	client, err := coordinate.NewClient(config)
	if err != nil {
		return nil, fmt.Errorf("network coordinates: %w", err)
	}
	return &coordinates{
		client: client, self: self, member: member, log: logger, known: make(map[string]place),
		frozen: make(map[string]map[string]time.Duration), direct: make(map[string][]time.Duration),
	}, nil
}

// AckPayload implements memberlist.PingDelegate. It returns this node's coordinate, which is sent with each ping response.
func (c *coordinates) AckPayload() []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.own().encode()
}

// own returns this node's coordinate. The caller must hold c.mu.
func (c *coordinates) own() place { return place{c.client.GetCoordinate(), c.pings} }

// NotifyPingComplete implements memberlist.PingDelegate. It ignores an implausible coordinate, which would otherwise
// distort this node's own coordinate.
func (c *coordinates) NotifyPingComplete(other *memberlist.Node, rtt time.Duration, payload []byte) {
	said, err := decodeCoordinate(payload)
	if err == nil {
		_, err = c.client.Update(other.Name, said.Coordinate, rtt)
	}
	if err != nil {
		c.log.Debug("ignoring a server's invalid data for estimating round-trip times", "peer", other.Name, "rtt", rtt, "error", err)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pings = min(c.pings+1, math.MaxUint8)
	c.known[other.Name] = said
	earlier := c.direct[other.Name]
	c.direct[other.Name] = append(earlier[max(len(earlier)+1-directSamples, 0):], rtt)
	if len(c.known) > maxCoordinates {
		maps.DeleteFunc(c.known, func(id string, _ place) bool {
			gone := id != other.Name && !c.member(id)
			if gone {
				c.client.ForgetNode(id)
				delete(c.frozen, id)
				delete(c.direct, id)
			}
			return gone
		})
	}
}

func (p place) encode() []byte {
	b := make([]byte, coordinateHead, coordinateSize)
	b[0], b[1] = coordinateVersion, byte(p.pings)
	for _, part := range parts(p.Coordinate) {
		b = binary.BigEndian.AppendUint64(b, math.Float64bits(*part))
	}
	return b
}

func decodeCoordinate(b []byte) (place, error) {
	if len(b) != coordinateSize || b[0] != coordinateVersion {
		return place{}, fmt.Errorf("%w: %d bytes", errBadCoordinate, len(b))
	}
	p := &coordinate.Coordinate{Vec: make([]float64, dimensions)}
	for i, part := range parts(p) {
		*part = math.Float64frombits(binary.BigEndian.Uint64(b[coordinateHead+8*i:]))
		if math.IsNaN(*part) || math.Abs(*part) > farthest {
			return place{}, fmt.Errorf("%w: a component of %g seconds is out of range", errBadCoordinate, *part)
		}
	}
	if p.Error < 0 || p.Height < 0 {
		return place{}, fmt.Errorf("%w: error %g, height %g", errBadCoordinate, p.Error, p.Height)
	}
	return place{p, int(b[1])}, nil
}

// parts returns pointers to the components of a coordinate, in the order of the payload.
func parts(p *coordinate.Coordinate) []*float64 {
	list := make([]*float64, 0, dimensions+3)
	for i := range p.Vec {
		list = append(list, &p.Vec[i])
	}
	return append(list, &p.Error, &p.Adjustment, &p.Height)
}

// gone saves the current round-trip estimates of a node that has stopped responding, so that they no longer change.
func (c *coordinates) gone(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, measured := c.known[id]; !measured || c.frozen[id] != nil {
		return
	}
	d := c.distances()
	trips := make(map[string]time.Duration, len(d.places))
	for other := range d.places {
		if rtt, known := d.RTT(id, other); known {
			trips[other] = rtt
		}
	}
	c.frozen[id] = trips
}

// back discards the saved round-trip estimates of a node that responds again, so that current estimates are used.
func (c *coordinates) back(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.frozen, id)
}

// RoundTrip returns the shortest recent ping time from this node to another, which is more exact than an estimate from
// coordinates. It returns zero until there have been a few pings, and keeps its last value for an unresponsive node.
// Pings that take longer than Timing.ProbeTimeout do not count.
func (g *Gossip) RoundTrip(id string) time.Duration {
	c := g.coordinates
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.direct[id]) < minDirectSamples {
		return 0
	}
	return slices.Min(c.direct[id])
}

// Distances are the round trips between nodes as they were estimated at one
// moment. They may be read concurrently.
type Distances struct {
	places map[string]place
	frozen map[string]map[string]time.Duration // the inner maps are immutable
}

// Distances returns the current round-trip estimates between all nodes. An unresponsive node keeps its last estimates,
// so that callers can still find the nodes that are close to it.
func (g *Gossip) Distances() Distances {
	c := g.coordinates
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.distances()
}

// distances returns the current estimates. The caller must hold c.mu.
func (c *coordinates) distances() Distances {
	places := maps.Clone(c.known)
	places[c.self] = c.own()
	maps.DeleteFunc(places, func(_ string, p place) bool { return p.pings < settled })
	return Distances{places, maps.Clone(c.frozen)}
}

// RTT returns the estimated round-trip time between two nodes. known is false until both coordinates are reliable.
func (d Distances) RTT(a, b string) (rtt time.Duration, known bool) {
	for _, pair := range [][2]string{{a, b}, {b, a}} {
		if rtt, known := d.frozen[pair[0]][pair[1]]; known && a != b {
			return rtt, true
		}
	}
	from, there := d.places[a]
	to, too := d.places[b]
	if !there || !too {
		return 0, false
	}
	if a == b {
		return 0, true
	}
	return from.DistanceTo(to.Coordinate), true
}
