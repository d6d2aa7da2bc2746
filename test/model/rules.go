package model

import "fmt"

// Rule is a part of the protocol that can be left out, to see what it is for.
type Rule uint8

// The rules. Each comment says what becomes possible without the rule.
const (
	// Token: without an expiry that the supervisor checks, a start that was decided
	// long ago happens after the attempt was replaced.
	Token Rule = iota
	// ForkCheck: the same, for a supervisor that is held up between check and fork.
	ForkCheck
	// Quorum: a deposed leader grants leases that outlive its successor's patience.
	Quorum
	// AgeFromSend: an answer of a deposed leader that was long under way counts as
	// younger than the proof it rests on.
	AgeFromSend
	// Floor: a node that lags behind starts what the log has moved elsewhere.
	Floor
	// Hold: a lease is granted between the decision to move and its entry.
	Hold
	// IncarnationTie: an agent starts what was armed for an earlier life of it.
	IncarnationTie
	// InOrder: an agent whose address another host has been given counts as dead, and
	// still starts.
	InOrder
	// SkewDead: a fast clock has started what a slow one holds for not due.
	SkewDead
	// NoteIncarnation: a note about a dead agent condemns its successor's work.
	NoteIncarnation
	// DropFirst: an agent whose listener is closed counts as dead and still starts.
	DropFirst
	// MaybeStarted: what was due before the lapse is moved although it runs.
	MaybeStarted
	// LapseFirst: what may run twice is given up while its node may still start it,
	// and starts after a pause was answered.
	LapseFirst
	// ConditionFinal: a run that was killed and is tried again counts as ended.
	ConditionFinal
	// SingleAttempt: a run of several shards counts as ended with its gate.
	SingleAttempt
	// SkipKept: a skip that another start rests on is forgotten by a crash.
	SkipKept
	// Discard: a dead agent's message starts what its successor has renounced.
	Discard
	// Latch: contact that comes back revives what stop_after has condemned.
	Latch
	// StartRecord: a supervisor that died has forgotten what it started.
	StartRecord
	// OrphansDie: processes outlive their supervisor, and nobody fences them.
	OrphansDie
	// RebootMaybe: a machine that lost its power takes what it has no record of
	// for never started.
	RebootMaybe
	// OneDecider: the leader skips what its node is just starting.
	OneDecider
	// MaybeWaits: what may have started is skipped after all.
	MaybeWaits
	// AskBack: an armed fire is taken back without asking the node that holds it.
	AskBack
	// CancelWaits: a run counts as ended when its end is asked for, not when its
	// process is gone.
	CancelWaits
	// CancelFinal: what was cancelled is tried again, and never makes way.
	CancelFinal
	// ReplacerWanted: a run that is itself being taken back still ends those before it.
	ReplacerWanted
	// GateFirst: the other shards of a run start before it is known to happen.
	GateFirst
	// FreshRun: a fire that was taken back and decided anew takes a late report on
	// its earlier self for its own.
	FreshRun
	// OneLine: a manual run joins in the middle of a queue, and two runs wait for
	// each other.
	OneLine
	// ProvenLife: the proof that a machine was ended condemns what it started after it had
	// come back.
	ProvenLife
	// ProvenHost: a fence that failed counts as one that has ended the machine.
	ProvenHost
	// VotersOnly: a node without a vote confirms a deposed leader, which then grants fresh leases.
	VotersOnly
	// FreshCheck: a response to a request from before the election confirms a deposed leader.
	FreshCheck
	// ClearFirst: a leader grants a lease that the log has revoked, and its successor counts the wait from the
	// revocation.
	ClearFirst
	// LateCounts: a shard runs again although the log has received the success of its lost attempt.
	LateCounts
	// LateAsksBack: a late success ends a shard whose replacement is already starting.
	LateAsksBack
	// OwnResultFirst: a node that returns starts the replacement of an attempt that has succeeded there.
	OwnResultFirst
	// WaitForProof: an attempt that lost contact never kills is replaced while it runs.
	WaitForProof
	// AgeFromEarliest: the leader ignores the skew, underestimates the age of an attempt, and replaces it while it runs.
	AgeFromEarliest
	// StoredBounds: an update unpins a running task, and the leader waits less than the supervisor.
	StoredBounds
	// ClockRestart: after cluster time has gone back, the leader underestimates the age of an earlier attempt.
	ClockRestart
	// RestartFirst: a leader adopts a time that went back, and its successor inherits that time without a record.
	RestartFirst
	// RestartNoMove: after cluster time has gone back, an attempt that has started seems not yet due, and is moved.
	RestartNoMove
	// RestartSamples: a leader continues from a sample that is older than the latest record, so cluster time goes back
	// without a new record.
	RestartSamples
	// RestartWaits: a node whose lease is from before the restart starts a new attempt early, by the old time.
	RestartWaits
	// ClaimFirst: a node starts an attempt whose claim is still on its way, and the leader moves it as unclaimed.
	ClaimFirst
	// ClaimDecisions: a run starts because the node has skipped or missed an unclaimed run, which then moves and starts.
	ClaimDecisions
	// ClaimRecheck: a claim overtakes the decision to move, and both the attempt and its replacement start.
	ClaimRecheck
	// ClaimFloor: after a power cut, a node whose applied log lacks the claim reports that the attempt never started.
	ClaimFloor
	// WholeSlice (W1): a worker sees a run before the run that blocks it, and starts both at the same time.
	WholeSlice
	// NoOlderSlice (W2): a lagging relay shows an attempt as armed after it has ended, and the worker starts it again.
	NoOlderSlice
	// DeltasFirst (W3): a worker passes the floor of its lease with a slice that still has a moved attempt.
	DeltasFirst
	// LeaderGrants (W4): a relay renews a lease that the leader considers lapsed.
	LeaderGrants
	// LeaseFromSend (W4): a response that a relay held for long gives a lease that outlasts the leader's wait.
	LeaseFromSend
	// HeldNarrowsSample (W5): a relay's holding time counts as clock uncertainty, and a fire is missed too early.
	HeldNarrowsSample
	// HeldNotInLease (W5): a relay's holding time extends the lease beyond the leader's wait.
	HeldNotInLease
	// Standby (W6): a worker whose primary relay hangs loses its lease.
	Standby
	// LaggingRelayStops (W6): a relay whose replica is stuck keeps a worker's lease alive, but never sends it work.
	LaggingRelayStops
	// SessionIdentity (W7): another worker reports a running attempt as killed.
	SessionIdentity
	// OneHost (W8): a clone gets a lease while the original still has one.
	OneHost
	// EmptyBeforeHost (W8): a clone that has only waited for W reports on attempts that the original has started.
	EmptyBeforeHost
	// HostReports (W8): a host that is not registered reports the attempts of the registered host as killed.
	HostReports
	ruleCount
)

var ruleNames = [ruleCount]string{
	"Token", "ForkCheck", "Quorum", "AgeFromSend", "Floor", "Hold", "IncarnationTie", "InOrder", "SkewDead",
	"NoteIncarnation", "DropFirst", "MaybeStarted", "LapseFirst", "ConditionFinal", "SingleAttempt", "SkipKept", "Discard", "Latch",
	"StartRecord", "OrphansDie", "RebootMaybe", "OneDecider", "MaybeWaits", "AskBack", "CancelWaits", "CancelFinal",
	"ReplacerWanted", "GateFirst", "FreshRun", "OneLine", "ProvenLife", "ProvenHost",
	"VotersOnly", "FreshCheck", "ClearFirst", "LateCounts", "LateAsksBack", "OwnResultFirst", "WaitForProof",
	"AgeFromEarliest", "StoredBounds", "ClockRestart", "RestartFirst", "RestartNoMove", "RestartSamples", "RestartWaits",
	"ClaimFirst", "ClaimDecisions", "ClaimRecheck", "ClaimFloor",
	"WholeSlice", "NoOlderSlice", "DeltasFirst", "LeaderGrants", "LeaseFromSend", "HeldNarrowsSample", "HeldNotInLease",
	"Standby", "LaggingRelayStops", "SessionIdentity", "OneHost", "EmptyBeforeHost", "HostReports",
}

func (r Rule) String() string { return ruleNames[r] }

// ParseRule finds a rule by its name.
func ParseRule(name string) (Rule, error) {
	for i, n := range ruleNames {
		if n == name {
			return Rule(i), nil
		}
	}
	return 0, fmt.Errorf("no rule %q; there are %v", name, ruleNames)
}

// RuleSet is a set of rules.
type RuleSet uint64

// This declaration does not compile if there are more rules than a RuleSet can hold.
const _ RuleSet = 1 << (ruleCount - 1)

// Add returns the set with a rule more.
func (s RuleSet) Add(r Rule) RuleSet { return s | 1<<r }

// Has reports whether a rule is in the set.
func (s RuleSet) Has(r Rule) bool { return s&(1<<r) != 0 }
