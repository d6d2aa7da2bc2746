package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Settings holds the settings and the identity of the cluster.
type Settings struct {
	// Format is the newest log format that the cluster may write.
	Format int `codec:"f" json:"format"`
	// Cluster is the UUID of the cluster, which never changes. It is omitted until the cluster has been given one.
	Cluster string `codec:"c,omitempty" json:"cluster,omitempty"`
	ClusterSettings
	// SetBy identifies who last changed the settings.
	SetBy string `codec:"sb,omitempty" json:"set_by,omitempty"`
	// SetAt is the time at which the settings were last changed.
	SetAt Time `codec:"sa,omitempty" json:"set_at,omitempty"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi,omitempty" json:"modify_index"`
	// Clock records the changes of cluster time. It is omitted until cluster time is set for the first time.
	Clock *Clock `codec:"ck,omitempty" json:"clock,omitempty"`
	// RecoveredFrom is the UUID of the cluster from which this cluster was recovered after most of its servers were
	// lost.
	RecoveredFrom string `codec:"rf,omitempty" json:"recovered_from,omitempty"`
	Security
	// Pauses lists the active bulk pauses.
	Pauses []Pause `codec:"pa,omitempty" json:"-"`
	// Outages lists the most recent periods without a leader, oldest first.
	Outages []Outage `codec:"ou,omitempty" json:"-"`
	// HandoverPause is the latest pause of handovers to the leader's preferred region. It may have ended.
	HandoverPause *HandoverPause `codec:"hp,omitempty" json:"handover_pause,omitempty"`
	// MeasuredTimings holds the automatic Raft timings. It is omitted as long as the default timings have been
	// sufficient.
	MeasuredTimings *MeasuredTimings `codec:"mt,omitempty" json:"measured_timings,omitempty"`
	// Elections are the latest elections that followed the loss of a leader, the oldest first.
	Elections []Election `codec:"el,omitempty" json:"-"`
	// SlowDisks are the latest periods in which the disk of a node was slow, the oldest first.
	SlowDisks []SlowDisk `codec:"sd,omitempty" json:"-"`
	// ClockRestarts counts how often a leader has taken cluster time from wall clocks, because no server had kept it.
	ClockRestarts uint32 `codec:"cr,omitempty" json:"-"`
	// Losses is nil until the cluster has lost history that no job records.
	Losses *HistoryLosses `codec:"hl,omitempty" json:"-"`
	// Archive is nil until the cluster has a UUID and supports FeatureArchive.
	Archive *Archive `codec:"ar,omitempty" json:"-"`
	// ValueKeys are the keys of sealed values, oldest first. The last one seals new values.
	ValueKeys []ValueKey `codec:"vk,omitempty" json:"-"`
}

// To add a setting of the cluster, check its bounds in ValidateLogged. In transport/httpapi/internal/cluster, refuse it
// until the cluster supports its Feature, and keep its value if a client of the previous release omits it. The
// command line shows and changes settings in cmd/rota/cli/internal/operations.

// ClusterSettings holds the settings that an operator can change for the whole cluster.
type ClusterSettings struct {
	// RegionLatency declares round-trip times between regions, which are used instead of the measured times.
	RegionLatency []RegionLatency `codec:"rl,omitempty" json:"region_latency,omitempty"`
	// LeaderRegion is the region in which the leader should run. By default the leader can be in any region.
	LeaderRegion string `codec:"lr,omitempty" json:"leader_region,omitempty"`
	// RemoveDeadAfter is the time for which a server may be dead before it is removed from Raft, provided that enough
	// other servers vote. Defaults to 10m.
	RemoveDeadAfter Duration `codec:"rd,omitempty" json:"remove_dead_after,omitempty"`
	// Autoscale holds the settings of the autoscaler.
	Autoscale Autoscale `codec:"as" json:"autoscale,omitzero"`
	// RaftTimeout overrides the heartbeat and election timeouts of Raft. By default they are chosen automatically.
	RaftTimeout Duration `codec:"rt,omitempty" json:"raft_timeout,omitempty"`
	// TokenRate is the number of requests per second that each node accepts from a token that is not an admin's and has
	// no rate of its own. 0 means no limit.
	TokenRate int `codec:"tr,omitempty" json:"token_rate,omitempty"`
}

// RegionLatency is the declared round-trip time between two regions, in either direction.
type RegionLatency struct {
	// Regions holds the names of the two regions, in sorted order.
	Regions [2]string `codec:"r" json:"regions"`
	// RTT is the round-trip time, at most 10s.
	RTT Duration `codec:"t" json:"rtt"`
}

// Limits of the cluster's settings.
const (
	MaxRegionLatencies     = 1000
	MaxRTT                 = Duration(10e9)
	DefaultRemoveDeadAfter = Duration(600e9)
	minRemoveDeadAfter     = Duration(10e9)
	maxRemoveDeadAfter     = Duration(30 * 24 * 3600 * 1e9)
)

// DeadFor returns how long a server may be dead before it is removed.
func (s *ClusterSettings) DeadFor() Duration {
	if s.RemoveDeadAfter == 0 {
		return DefaultRemoveDeadAfter
	}
	return s.RemoveDeadAfter
}

// Normalise returns a copy of the settings with the pairs of regions in canonical order.
func (s ClusterSettings) Normalise() ClusterSettings {
	s.RegionLatency = slices.Clone(s.RegionLatency)
	for i := range s.RegionLatency {
		slices.Sort(s.RegionLatency[i].Regions[:])
	}
	slices.SortFunc(s.RegionLatency, func(a, b RegionLatency) int {
		return slices.Compare(a.Regions[:], b.Regions[:])
	})
	return s
}

// Validate checks normalized settings before they are written to the log. It returns the first error, whose message
// names the field.
func (s *ClusterSettings) Validate() error { return s.ValidateLogged(CheckName) }

// ValidateLogged is like Validate, but checks settings in a log entry, using the log's rule for names.
func (s *ClusterSettings) ValidateLogged(checkName func(string) error) error {
	invalid := func(format string, args ...any) error {
		return fmt.Errorf("%w: %s", ErrInvalid, fmt.Sprintf(format, args...))
	}
	if len(s.RegionLatency) > MaxRegionLatencies {
		return invalid("region_latency: %d pairs, at most %d are allowed", len(s.RegionLatency), MaxRegionLatencies)
	}
	for i, l := range s.RegionLatency {
		pair := strings.Join(l.Regions[:], " and ")
		for _, name := range l.Regions {
			if err := checkName(name); err != nil {
				return fmt.Errorf("region_latency: %w", err)
			}
		}
		switch {
		case l.Regions[0] == l.Regions[1]:
			return invalid("region_latency: %s: use two different regions", pair)
		case l.RTT <= 0 || l.RTT > MaxRTT:
			return invalid("region_latency of %s: %s: use a duration above 0 and at most %s", pair, l.RTT, MaxRTT)
		case i > 0 && s.RegionLatency[i-1].Regions == l.Regions:
			return invalid("region_latency: the pair %s is given twice", pair)
		}
	}
	if s.TokenRate < 0 || s.TokenRate > MaxTokenRate {
		return invalid("token_rate: %d: use 1 to %d requests per second, or 0 for no limit", s.TokenRate, MaxTokenRate)
	}
	if s.LeaderRegion != "" {
		if err := checkName(s.LeaderRegion); err != nil {
			return fmt.Errorf("leader_region: %w", err)
		}
	}
	if d := s.RemoveDeadAfter; d != 0 && (d < minRemoveDeadAfter || d > maxRemoveDeadAfter) {
		return invalid("remove_dead_after: %s: use %s to %s, or 0 for %s", d, minRemoveDeadAfter, maxRemoveDeadAfter, DefaultRemoveDeadAfter)
	}
	if d := s.RaftTimeout; d != 0 && (d < MinRaftTimeout || d > MaxRaftTimeoutSetting) {
		return invalid("raft_timeout: %s: use %s to %s, or 0 for automatic timings", d, MinRaftTimeout, MaxRaftTimeoutSetting)
	}
	return cmp.Or(s.Autoscale.validateWorkerTokens(), s.Autoscale.validate())
}

// Security describes how the cluster's connections are secured.
//
// A restore does not take these fields from the backup, except for the key that clients see.
type Security struct {
	// Secured is true if the nodes use TLS and requests require a credential.
	Secured bool `codec:"sec,omitempty" json:"secured,omitempty"`
	// Pin is the hash by which tokens identify the cluster. It is omitted until a node has a key file.
	Pin string `codec:"pin,omitempty" json:"pin,omitempty"`
	// PublicKey is the key that the pin identifies, sealed with the key file.
	PublicKey []byte `codec:"pk,omitempty" json:"-"`
}

// MaxOutput returns the maximum length of the line that a task passes to later tasks in the cluster's log format.
func (s *Settings) MaxOutput() int {
	if s.Supports(FeatureLongOutput) {
		return MaxOutput
	}
	return MaxTail
}
