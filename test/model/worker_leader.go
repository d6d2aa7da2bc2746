package model

// leader offers the leader's decisions in a scene with a worker, its replacement, and the work of node B.
func (st *workerStep) leader() {
	s := st.state
	if p := s.Proposal; p.Entry != noEntry {
		a := of(enterProposal, none, int(p.Shard))
		a.Entry = p.Entry
		st.do(a, func(n *workerState) {
			n.commit(p.Entry, p.Shard, p.Attempt)
			n.Floor, n.Proposal = n.Log.Index, Proposal{}
		})
	}
	if s.NextHost.Life != 0 {
		st.do(on(enterHost, none), func(n *workerState) { n.register(n.NextHost); n.NextHost = identity{} })
	}
	if s.Left.Election > 0 {
		st.do(on(leaderChanges, none), func(n *workerState) {
			n.Left.Election--
			n.Deposed = deposedLeader{Proof: n.Now, Floor: n.Floor, Registered: n.Registered}
			n.Answered, n.Floor, n.Ready = n.Now, n.Log.Index, false
			n.Proposal, n.NextHost = Proposal{}, identity{}
		})
	}
	for i := range st.Fires {
		switch r := &s.Log.Rows[i]; {
		case r.State == pending:
			st.place(i)
		case r.onWorker() && !s.deciding():
			st.displace(i)
		case r.State.held() && r.Node == nodeB:
			st.runOnServer(i)
		}
	}
}

// place offers to arm a pending run, or to record that it has missed its deadline.
func (st *workerStep) place(i int) {
	s, r := st.state, &st.state.Log.Rows[i]
	if !r.Maybe && s.Now > st.Due[i]+st.Deadline {
		st.do(of(miss, none, i), func(n *workerState) { n.write(i, row{State: skippedMissed}) })
		return
	}
	armOn := func(node, life uint8) {
		st.do(of(arm, int(node), i), func(n *workerState) { n.write(i, row{armed, node, life, r.Attempt, r.Maybe}) })
	}
	if r.Attempt < st.Attempts && s.Ready && !s.deciding() && s.Now < s.Answered+st.Lease {
		armOn(nodeA, s.Registered.Life)
	}
	// A run that blocks another may be on B from the beginning.
	if r.Attempt >= st.Attempts || i+1 < st.Fires {
		armOn(nodeB, 1)
	}
}

// displace offers to take an attempt from a silent worker (rules 16, 19, 31 and 34). Rule 17 does not apply.
func (st *workerStep) displace(i int) {
	s, r := st.state, &st.state.Log.Rows[i]
	propose := func(k Kind, e Entry) {
		st.do(of(k, nodeA, i), func(n *workerState) { n.Proposal = Proposal{e, uint8(i), r.Attempt} })
	}
	lapse := s.Answered + st.Lease
	gone := s.Registered.Host != s.Hosts[original].Host && s.Registered.Host != s.Hosts[clone].Host
	switch {
	case r.State == armed && s.Now >= lapse && st.Due[i] >= lapse:
		propose(decideMove, leaderMoves)
	case !st.Waits && s.Now >= s.Answered+st.StopAfter:
		propose(decideLose, leaderLoses)
	case st.Waits && gone:
		propose(confirmDead, leaderLoses)
	}
}

// runOnServer offers the start and the end of a run on node B. Its process is alive while the log shows it as running.
func (st *workerStep) runOnServer(i int) {
	s, r := st.state, st.state.Log.Rows[i]
	switch {
	case r.State == running:
		st.do(of(exitWell, nodeB, i), func(n *workerState) { n.write(i, row{State: succeeded}) })
	case !r.Maybe && s.Now > st.Due[i]+st.Deadline:
		st.do(of(decideMissed, nodeB, i), func(n *workerState) { n.write(i, row{State: skippedMissed}) })
	case s.Now >= st.Due[i] && (i == 0 || !s.Log.Rows[0].State.active()):
		st.do(of(serverStarts, nodeB, i), func(n *workerState) {
			n.write(i, row{running, nodeB, r.Life, r.Attempt, true})
			n.Started |= bit(i)
		})
	}
}

// write appends an entry that replaces the row of a run.
func (s *workerState) write(run int, r row) {
	s.Log.Rows[run] = r
	s.Log.Index++
}

// commit applies a report or a decision about an attempt on the worker. It ignores any but the current attempt.
func (s *workerState) commit(e Entry, run, attempt uint8) {
	i, r := int(run), s.Log.Rows[run]
	if !r.onWorker() || r.Attempt != attempt {
		return
	}
	switch {
	case e == reportEnded:
		s.write(i, row{State: succeeded})
	case e == reportKilled, e == leaderLoses:
		s.write(i, row{State: pending, Attempt: attempt + 1, Maybe: true})
	case r.State == running:
	case e == reportStarted:
		s.write(i, row{running, nodeA, r.Life, attempt, true})
	case e == reportMissed:
		s.write(i, row{State: skippedMissed})
	case e == reportNever, e == leaderMoves:
		s.write(i, row{State: pending, Attempt: attempt + 1, Maybe: r.Maybe})
	}
}
