package model

// agent offers the decisions of the agent on host x, which reads only its slice, and the ends of its processes.
func (st *workerStep) agent(x int) {
	h := &st.state.Hosts[x]
	for i := range st.Fires {
		switch {
		case h.Local[i].State == unknown && h.Slice.Rows[i].onWorker():
			st.judge(x, i)
		case h.current(i) && h.Report.Entry == noEntry && !st.state.Relays[h.Primary].Silent:
			st.report(x, i)
		}
		if h.Local[i].State == live {
			st.do(of(workerExits, x, i), func(n *workerState) { n.Hosts[x].Local[i].State = endedWell })
		}
	}
	if h.Report.Entry != noEntry {
		a := on(reportArrives, x)
		a.Entry = h.Report.Entry
		st.do(a, func(n *workerState) { st.takeReport(n, h.Report); n.Hosts[x].Report = workerReport{} })
	}
}

// judge offers the decision about an attempt that the supervisor does not know (rules 8 and 13). The cases are in the
// executor's order. Only a start, and a decision about an attempt of an earlier incarnation, needs a grant.
func (st *workerStep) judge(x, i int) {
	s, h := st.state, &st.state.Hosts[x]
	r := &h.Slice.Rows[i]
	decide := func(state LocalState) {
		a := of(workerDecides, x, i)
		a.Entry = reportsOf[state]
		st.do(a, func(n *workerState) { n.Hosts[x].Local[i] = Local{State: state, Attempt: r.Attempt} })
	}
	earlier := r.Life < h.Life
	switch {
	case earlier && !h.caughtUp():
	case r.State == running, earlier && h.DueAtBoot&bit(i) != 0:
		decide(killed)
	case earlier:
		decide(never)
	case r.Life > h.Life:
	case !r.Maybe && s.Now+h.Ahead > st.Due[i]+st.Deadline:
		decide(missed)
	case s.Now >= st.Due[i]+h.Behind && st.leased(s, h) && h.caughtUp() && !h.blocked(i):
		st.do(of(workerStarts, x, i), func(n *workerState) {
			n.Hosts[x].Local[i] = Local{State: live, Attempt: r.Attempt}
			n.Started |= bit(i)
		})
	}
}

// leased reports whether a host has a lease that has not lapsed.
func (m *workerModel) leased(s *workerState, h *host) bool {
	return h.LeaseBase != 0 && s.Now < h.LeaseBase+m.Lease
}

// blocked reports whether a run must still wait for run 0 (rule 23). A run that the slice lacks counts as ended.
func (h *host) blocked(run int) bool {
	endedHere := h.current(0) && h.Local[0].State == endedWell
	return run == 1 && h.Slice.Rows[0].State.active() && !endedHere
}

// report offers to report the state of an attempt that the slice does not show yet.
func (st *workerStep) report(x, i int) {
	h := &st.state.Hosts[x]
	msg := workerReport{reportsOf[h.Local[i].State], uint8(i), h.Local[i].Attempt, h.identity}
	if msg.Entry == reportStarted && h.Slice.Rows[i].State == running {
		return
	}
	a := of(workerReports, x, i)
	a.Entry = msg.Entry
	if st.SlowReports && st.ignores(msg) {
		a.Late = lastResort
	}
	st.do(a, func(n *workerState) {
		if st.SlowReports {
			n.Hosts[x].Report = msg
		} else {
			st.takeReport(n, msg)
		}
	})
}

// lastResort lowers the priority of a step below that of a tick. Without it, a fair continuation would repeat an
// ignored report forever.
const lastResort = 10

// ignores reports whether the log would not change if the report arrived now.
func (st *workerStep) ignores(msg workerReport) bool {
	after := *st.state
	st.takeReport(&after, msg)
	return after.Log == st.state.Log
}
