package model

// This file has the steps that concern a worker's identity: rules W7 and W8.

// hostFaults offers the restart of host x's agent, and the reboot of its machine.
func (st *workerStep) hostFaults(x int) {
	s, h := st.state, &st.state.Hosts[x]
	if s.Left.Restart > 0 {
		st.do(on(workerRestarts, x), func(n *workerState) {
			n.Left.Restart--
			n.Hosts[x] = host{
				identity: identity{h.Host, h.Life + 1}, DueAtBoot: h.DueAtBoot, Primary: h.Primary,
				Contact: h.Contact, Local: h.Local, Report: h.Report,
			}
		})
	}
	if s.Left.Reboot > 0 {
		st.do(on(workerReboots, x), func(n *workerState) {
			n.Left.Reboot--
			n.Hosts[x] = st.boot(identity{h.Host + hosts, h.Life + 1})
			n.Hosts[x].Report = h.Report
		})
	}
}

// boot returns a machine that has just started.
func (st *workerStep) boot(id identity) host {
	h := host{identity: id}
	for i := range st.Fires {
		if st.Due[i] <= st.state.Now {
			h.DueAtBoot |= bit(i)
		}
	}
	return h
}

// intruders offers the start of a clone, and a report that another worker sends in the name of node A.
func (st *workerStep) intruders() {
	s := st.state
	if s.Left.Clone > 0 {
		// The disk was copied during the first incarnation, so the original may have reached the same number by now.
		st.do(on(cloneBoots, clone), func(n *workerState) { n.Left.Clone--; n.Hosts[clone] = st.boot(identity{Host: 2, Life: 2}) })
	}
	for i := range st.Fires {
		if s.Left.Forgery == 0 || !s.Log.Rows[i].onWorker() {
			continue
		}
		st.do(of(forgeReport, none, i), func(n *workerState) {
			n.Left.Forgery--
			// With the rule, the report arrives under its sender's name, and the attempt is not on that node (rule 14).
			if !st.on(SessionIdentity) {
				st.takeReport(n, workerReport{reportKilled, uint8(i), n.Log.Rows[i].Attempt, n.Registered})
			}
		})
	}
}

// registration offers the leader's reaction to a heartbeat of host x with a higher incarnation than the log has.
func (st *workerStep) registration(x int) {
	s, h := st.state, &st.state.Hosts[x]
	switch {
	case h.Life <= s.Registered.Life || !st.connected():
	case h.Host == s.Registered.Host || !st.on(OneHost):
		st.do(on(registerAgent, x), func(n *workerState) { n.register(h.identity) })
	case !s.deciding() && st.hostMayChange():
		st.do(on(decideHost, x), func(n *workerState) { n.NextHost = h.identity })
	}
}

// hostMayChange reports whether a different host may replace the registered one.
func (st *workerStep) hostMayChange() bool {
	s := st.state
	if !s.Log.Rows[0].onWorker() && !s.Log.Rows[1].onWorker() {
		return s.Now >= s.Answered+st.Lease
	}
	return !st.on(EmptyBeforeHost) && s.Now >= s.Answered+st.StopAfter
}

// register writes an incarnation to the node's row. The entry is the floor of its leases (rule 4).
func (s *workerState) register(id identity) {
	if id.Life > s.Registered.Life {
		s.Log.Index++
		s.Registered, s.Floor, s.Ready = id, s.Log.Index, false
	}
}

// connected reports whether one of the relays works.
func (st *workerStep) connected() bool {
	return !st.state.Relays[0].Silent || (st.Standby && !st.state.Relays[1].Silent)
}

// takeReport applies a report, unless it comes from a host that is not the registered one, or from an incarnation
// before the one for which the attempt was armed.
func (m *workerModel) takeReport(n *workerState, r workerReport) {
	if (r.From.Host == n.Registered.Host || !m.on(HostReports)) && r.From.Life >= n.Log.Rows[r.Run].Life {
		n.commit(r.Entry, r.Run, r.Attempt)
	}
}
