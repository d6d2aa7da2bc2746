package model

// This file has the steps of a worker's heartbeats: rules W4 to W6.

// heartbeat offers the steps of a heartbeat of host x through relay r.
func (st *workerStep) heartbeat(x, r int) {
	s, h := st.state, &st.state.Hosts[x]
	if s.Relays[r].Silent {
		return
	}
	b := h.Beats[r]
	previousFailed := h.LeaseBase+1 < s.Now || h.LeaseBase == 0
	// A new heartbeat does not wait for the response to an earlier one, which is then lost.
	if h.LeaseBase < s.Now && b.SentAt < s.Now && (r == int(h.Primary) || (previousFailed && st.on(Standby))) {
		sent := relayedBeat{State: beatSent, SentAt: s.Now}
		if st.SlowBeats {
			st.do(through(workerBeats, x, r), func(n *workerState) { n.Hosts[x].Beats[r] = sent })
		} else {
			st.respond(x, r, sent)
		}
	}
	switch b.State {
	case beatSent:
		st.respond(x, r, b)
	case beatAnswered:
		st.do(through(grantArrives, x, r), func(n *workerState) { st.renew(n, x, r) })
	}
}

// respond offers the grants that heartbeat b can get.
func (st *workerStep) respond(x, r int, b relayedBeat) {
	s, h := st.state, &st.state.Hosts[x]
	grant := func(n *workerState, age, floor uint8) {
		b.State, b.Age, b.Floor = beatAnswered, age, floor
		if st.Samples {
			b.GrantedAt = n.Now
		}
		n.Hosts[x].Beats[r] = b
		if !st.SlowBeats {
			st.renew(n, x, r)
		}
	}
	if h.identity == s.Registered && (!s.deciding() || !st.on(Hold)) {
		st.do(through(leaderGrants, x, r), func(n *workerState) {
			n.Answered, n.Ready = n.Now, true
			grant(n, 0, n.Floor)
		})
	}
	if h.identity == s.Deposed.Registered {
		st.do(through(deposedGrants, x, r), func(n *workerState) { grant(n, n.Now-n.Deposed.Proof, n.Deposed.Floor) })
	}
	if h.identity == s.Registered && !st.on(LeaderGrants) {
		st.do(through(relayGrants, x, r), func(n *workerState) { grant(n, 0, n.Relays[r].Replica.Index) })
	}
}

// renew takes the response that relay r held: it sets the clock, and renews the lease and the supervisor's contact.
func (m *workerModel) renew(n *workerState, x, r int) {
	h := &n.Hosts[x]
	b := h.Beats[r]
	h.Beats[r] = relayedBeat{}
	if m.Samples {
		// The leader read its clock between the sending and now. The holding times shorten that interval at both ends.
		h.Behind, h.Ahead = n.Now-b.GrantedAt, b.GrantedAt-b.SentAt
		if m.on(HeldNarrowsSample) {
			h.Behind, h.Ahead = h.Behind-b.HeldAfter, h.Ahead-b.HeldBefore
		}
	}
	from := b.SentAt
	switch {
	case !m.on(LeaseFromSend):
		from = n.Now
	case !m.on(HeldNotInLease):
		from += b.HeldBefore + b.HeldAfter
	}
	if b.Age >= from {
		return // the lease would have begun before the scene
	}
	h.LeaseBase, h.Contact = max(h.LeaseBase, from-b.Age), max(h.Contact, from-b.Age)
	if m.on(Floor) {
		h.LeaseFloor = max(h.LeaseFloor, b.Floor)
	}
	h.OnlyStandby = r != int(h.Primary)
}
