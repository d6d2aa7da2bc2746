package model

// RaftTimings are the timeouts by which the voters detect the loss of their leader and elect another. They affect
// only availability: no guarantee depends on them.
type RaftTimings struct {
	// Heartbeat is how long a follower waits for its leader before it asks for votes. A leader that reaches no
	// quorum steps down slightly earlier.
	Heartbeat Duration `codec:"h" json:"heartbeat_timeout"`
	// Election is how long a candidate waits for votes before it asks again.
	Election Duration `codec:"e" json:"election_timeout"`
}

// MeasuredTimings holds the Raft timings that a leader has derived from the measurements of the voting servers.
type MeasuredTimings struct {
	RaftTimings
	// RoundTrip is the longest round trip between two voters when the timings were chosen.
	RoundTrip Duration `codec:"r,omitempty" json:"round_trip"`
	// LogWrite is the duration of a write to the log on the slowest voter when the timings were chosen.
	LogWrite Duration `codec:"w,omitempty" json:"log_write"`
	// Since is when the timings were chosen.
	Since Time `codec:"s" json:"since"`
}

const millisecond = Duration(1e6)

// Limits of the Raft timings.
const (
	// MinRaftTimeout suits a LAN with fast disks, and is the default.
	MinRaftTimeout = 300 * millisecond
	MaxRaftTimeout = 10_000 * millisecond
	// MaxRaftTimeoutSetting bounds an operator's timeout. A failover can take five timeouts, and after 30 s without a
	// leader the nodes kill their tasks.
	MaxRaftTimeoutSetting = 5000 * millisecond
	// maxMeasuredHeartbeat keeps a failover within about ten seconds, however slow the links are.
	maxMeasuredHeartbeat = 2000 * millisecond
)

// Thresholds of the measurements.
const (
	// lanRoundTrip is the round trip from which a network needs longer timeouts than the default.
	lanRoundTrip = 20 * millisecond
	// FastLogWrite is the longest write to the log that the default timeouts allow for. A write syncs twice.
	FastLogWrite = 40 * millisecond
	// SlowLogWrite is the duration of a write to the log from which a disk delays jobs noticeably.
	SlowLogWrite = 250 * millisecond
)

// RaftTimingsFor returns the timings that suit a round trip between voters and a duration of a write to the log.
// Longer measurements never give shorter timings.
func RaftTimingsFor(roundTrip, logWrite Duration) RaftTimings {
	roundTrip, logWrite = min(roundTrip, MaxRaftTimeout), min(logWrite, MaxRaftTimeout)
	network := MinRaftTimeout
	if roundTrip >= lanRoundTrip {
		// TCP resends a lost segment after a round trip plus at least 200 ms. This allows for two such losses.
		network = 400*millisecond + 3*roundTrip
	}
	t := RaftTimings{Heartbeat: network, Election: network}
	if logWrite > FastLogWrite {
		// The candidate and then each voter write three times: the term, and the two parts of the vote.
		t = RaftTimings{Heartbeat: max(network, 1000*millisecond), Election: network + 6*logWrite}
	}
	const step = 100 * millisecond
	roundUp := func(d Duration) Duration { return (d + step - 1) / step * step }
	t.Heartbeat = min(roundUp(t.Heartbeat), maxMeasuredHeartbeat)
	t.Election = min(max(roundUp(t.Election), t.Heartbeat), MaxRaftTimeout)
	return t
}

// Max returns the longer of each timeout.
func (t RaftTimings) Max(other RaftTimings) RaftTimings {
	return RaftTimings{Heartbeat: max(t.Heartbeat, other.Heartbeat), Election: max(t.Election, other.Election)}
}

// Covers reports whether no timeout of other is longer.
func (t RaftTimings) Covers(other RaftTimings) bool { return t.Max(other) == t }

// AutomaticRaftTimings returns the timings that the measurements call for, whether or not an operator overrides them.
func (s *Settings) AutomaticRaftTimings() RaftTimings {
	if s.MeasuredTimings == nil {
		return RaftTimingsFor(0, 0)
	}
	return s.MeasuredTimings.RaftTimings
}

// RaftTimings returns the timings that the cluster has agreed on: the operator's, or else the automatic timings.
func (s *Settings) RaftTimings() RaftTimings {
	if s.RaftTimeout != 0 {
		return RaftTimings{Heartbeat: s.RaftTimeout, Election: s.RaftTimeout}
	}
	return s.AutomaticRaftTimings()
}

// Election is an election that followed the loss of a leader. A transfer of the leadership is not recorded.
type Election struct {
	Term uint64 `codec:"t"`
	At   Time   `codec:"a"`
}

// Elections count as repeated from RepeatedElections within ElectionWindow.
const (
	RepeatedElections = 3
	ElectionWindow    = 600_000 * millisecond
)

// ElectionsBetween returns the recorded elections from one time to another, both included, the oldest first.
func (s *Settings) ElectionsBetween(from, until Time) (found []Election) {
	for _, e := range s.Elections {
		if e.At >= from && e.At <= until {
			found = append(found, e)
		}
	}
	return found
}

// SlowDisk is a period in which the writes to a node's log took at least [SlowLogWrite].
type SlowDisk struct {
	// Node is the ID of the node. Voter is whether it had a vote when the period began.
	Node  string `codec:"n"`
	Voter bool   `codec:"v,omitempty"`
	// LogWrite is the duration of a write when the period began.
	LogWrite Duration `codec:"w"`
	From     Time     `codec:"f"`
	// Until is zero while the disk is slow.
	Until Time `codec:"u,omitempty"`
}
