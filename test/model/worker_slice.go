package model

// This file has the steps that carry the log to a worker: rules W1 to W3, and the change of the primary in rule W6.

// relay offers the progress and the failures of relay r. A failed relay never recovers.
func (st *workerStep) relay(r int) {
	s, v := st.state, &st.state.Relays[r]
	if v.Silent {
		return
	}
	if v.Replica.Index < s.Log.Index {
		if !v.Stuck {
			st.do(through(relayApplies, none, r), func(n *workerState) { n.Relays[r].Replica = n.Log.slice() })
		} else if st.on(LaggingRelayStops) {
			st.do(through(relayStops, none, r), func(n *workerState) { n.Relays[r].Silent = true })
		}
	}
	if s.Left.RelayFailure > 0 {
		st.do(through(relayHangs, none, r), func(n *workerState) { n.Left.RelayFailure--; n.Relays[r].Silent = true })
		st.do(through(replicaSticks, none, r), func(n *workerState) { n.Left.RelayFailure--; n.Relays[r].Stuck = true })
	}
}

// subscription offers the updates of host x's slice, and the change of its primary.
func (st *workerStep) subscription(x int) {
	s, h := st.state, &st.state.Hosts[x]
	other := (int(h.Primary) + 1) % st.relayCount()
	if s.Left.Disconnect > 0 {
		st.do(through(primaryEnds, x, other), func(n *workerState) { n.Left.Disconnect--; n.Hosts[x].subscribe(other) })
	}
	if h.OnlyStandby {
		st.do(through(promoteStandby, x, other), func(n *workerState) { n.Hosts[x].subscribe(other) })
	}
	switch {
	case h.Update.Index != 0:
		st.install(x)
	case !s.Relays[h.Primary].Silent:
		st.sendUpdate(x, int(h.Primary))
	}
}

// subscribe begins a new subscription. An update under way has the number of the earlier one, so it is dropped.
func (h *host) subscribe(r int) {
	h.Primary, h.Subscribed, h.OnlyStandby, h.Update = uint8(r), false, false, table{}
}

// sendUpdate offers the next update from relay r.
func (st *workerStep) sendUpdate(x, r int) {
	s, h := st.state, &st.state.Hosts[x]
	send := func(k Kind, update table) {
		st.do(through(k, x, r), func(n *workerState) {
			n.Hosts[x].Subscribed = true
			if st.SlowUpdates {
				n.Hosts[x].Update = update
			} else {
				n.Hosts[x].Slice = update
			}
		})
	}
	switch replica := s.Relays[r].Replica; {
	case !h.Subscribed:
		if replica.Index >= h.Slice.Index || !st.on(NoOlderSlice) {
			send(sendSlice, replica)
		}
	case replica.Index <= h.Slice.Index:
	case replica.Rows == h.Slice.Rows:
		send(sendUnchanged, replica)
	default:
		send(sendDelta, replica)
	}
	if !st.on(DeltasFirst) && h.Subscribed && h.Slice.Index < s.Log.Index {
		send(claimUnchanged, table{Index: s.Log.Index, Rows: h.Slice.Rows})
	}
}

// install offers to install the update that is under way.
func (st *workerStep) install(x int) {
	st.do(on(installUpdate, x), func(n *workerState) {
		h := &n.Hosts[x]
		h.Slice, h.Update = h.Update, table{}
	})
	if st.on(WholeSlice) {
		return
	}
	for i := range workerRuns {
		st.do(of(installPart, x, i), func(n *workerState) { n.Hosts[x].Slice.Rows[i] = n.Hosts[x].Update.Rows[i] })
	}
}
