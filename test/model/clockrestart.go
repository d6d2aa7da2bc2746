package model

// This file defines the restart of cluster time. A leader that finds no sample of cluster time takes the time from
// wall clocks, so cluster time can go back. The times of earlier attempts then prove nothing about their start
// (rule 19).
//
// In these scenes, B and C are the servers. The executors stand for workers: they keep running and keep their clocks
// when the servers reboot.

// ServerClock is a server's sample of cluster time.
type ServerClock struct {
	// Unset is 1 if the server has no sample from which it may continue as the leader.
	Unset uint8
	// Behind is the number of ticks by which the sample is behind the original cluster time.
	Behind uint8
}

// RestartPhase is the progress of the current leader in restarting cluster time.
type RestartPhase uint8

const (
	restartIdle       RestartPhase = iota
	restartRecorded                // the record is committed, and the time is not yet adopted
	restartUnrecorded              // the time is adopted, and the record is not yet committed
)

// hasTime reports whether the leader has a cluster time by which it may write entries and grant leases.
func (s *State) hasTime() bool { return s.Clocks[s.Leader].Unset == 0 && s.Restart == restartIdle }

// serverClocks offers the reboot of all servers, and the steps by which they obtain cluster time again.
func (st *step) serverClocks() {
	if st.Budget.Reboot == 0 {
		return
	}
	s := st.state
	if s.Left.Reboot > 0 {
		st.do(on(serversReboot, none), func(n *State) {
			n.Left.Reboot--
			n.Leader, n.Deposed, n.Proposal, n.Restart = nobody, nobody, Proposal{}, restartIdle
			n.Clocks[nodeB], n.Clocks[nodeC] = ServerClock{Unset: 1}, ServerClock{Unset: 1}
		})
	}
	if !hasQuorum(s) {
		return
	}
	peer := uint8(nodeB)
	if s.Leader == nodeB {
		peer = nodeC
	}
	reachable := st.mayLead(peer) && s.up(peer) && s.hears(peer, s.Leader)
	switch {
	case !reachable:
	case s.hasTime():
		st.sample(peer, s.Leader)
	case s.Restart == restartIdle && s.Clocks[peer].Unset == 0:
		st.sample(s.Leader, peer)
	}
	if !s.hasTime() { // even if the peer has a sample, because the request for it may time out
		st.restartClock()
	}
}

// sample offers that one server takes cluster time from another.
func (st *step) sample(to, from uint8) {
	a := Action{Kind: sampleClock, Node: to, Other: from, Shard: none}
	st.do(a, func(n *State) { n.Clocks[to] = n.Clocks[from] })
}

// restartClock offers the next step of a leader that takes its time from wall clocks.
func (st *step) restartClock() {
	s := st.state
	switch {
	case s.Restart == restartUnrecorded:
		st.recordRestart(restartIdle)
	case s.Restart == restartRecorded:
		st.adoptWallClock(restartIdle)
	case st.on(RestartFirst):
		st.recordRestart(restartRecorded)
	default:
		st.adoptWallClock(restartUnrecorded)
	}
}

// recordRestart offers to commit the record. The record also invalidates the samples of the other servers, which stands
// for a comparison of its index with an index that each sample carries.
func (st *step) recordRestart(next RestartPhase) {
	st.do(on(recordRestart, int(st.state.Leader)), func(n *State) {
		n.Restart = next
		n.Head++
		for i := range n.Log.Shards {
			if v := &n.Log.Shards[i]; v.State.held() {
				v.BeforeRestart = 1
			}
		}
		for _, k := range [...]uint8{nodeB, nodeC} {
			if k != n.Leader && st.on(RestartSamples) {
				n.Clocks[k].Unset = 1
			}
		}
	})
}

// adoptWallClock offers to continue from wall clocks that are right, or that are behind.
func (st *step) adoptWallClock(next RestartPhase) {
	s := st.state
	for x := range st.real() {
		if s.Now < s.Answered[x]+st.Lease && st.on(RestartWaits) {
			return
		}
	}
	adopt := func(k Kind, behind uint8) {
		st.do(on(k, int(s.Leader)), func(n *State) { n.Clocks[n.Leader], n.Restart = ServerClock{Behind: behind}, next })
	}
	adopt(adoptTime, 0)
	adopt(adoptEarlierTime, st.ClockBack)
}
