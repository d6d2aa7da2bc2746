package model

// This file defines how long an attempt outlasts a silence (rules 19 and 27). The limit is the attempt's age at the
// last contact, within a lower and an upper bound. The node and the leader each compute it from their own data.

// limitGrows reports whether the limit depends on the age of the attempt.
func (m *Model) limitGrows() bool { return m.MaxStopAfter != 0 }

// upperBound returns the longest silence that any attempt outlasts.
func (m *Model) upperBound() uint8 { return max(m.StopAfter, m.MaxStopAfter) }

// lowerBound returns the silence that an attempt outlasts from its start. A pinned task stands for everything that raises
// this bound when an attempt is armed and may change afterwards, which includes the usual duration of its job.
func (m *Model) lowerBound(pinned uint8) uint8 {
	if pinned == 1 {
		return m.upperBound()
	}
	return m.StopAfter
}

// limit returns stop_after for an attempt of the given age, which may be negative.
func (m *Model) limit(age int, pinned uint8) uint8 {
	return uint8(min(max(age, int(m.lowerBound(pinned))), int(m.upperBound())))
}

// lapse returns the time from which the supervisor kills a process unless contact is renewed (rule 27).
func (m *Model) lapse(e *ExecutingNode, shard int) uint8 {
	l := &e.Local[shard]
	return e.Contact + m.limit(int(e.Contact)-int(l.StartedAt), l.Pinned)
}

// leaderLimit returns the leader's upper estimate of the limit that the supervisor applies to an attempt (rule 19).
func (st *step) leaderLimit(shard int) uint8 {
	s := st.state
	v := &s.Log.Shards[shard]
	if v.BeforeRestart == 1 && st.on(ClockRestart) {
		return st.upperBound()
	}
	earliest := int(max(st.due(shard), v.ArmedAt))
	if st.on(AgeFromEarliest) {
		earliest -= int(st.Skew)
	}
	pinned := v.Pinned
	if !st.on(StoredBounds) {
		pinned = s.Log.Pinned
	}
	silence := int(s.Now - s.Answered[v.Node])
	return st.limit(int(st.clock())-silence-earliest, pinned)
}

// update offers an update of the job that pins or unpins its task, also in runs that are active.
func (st *step) update() {
	if st.state.Left.Update == 0 {
		return
	}
	st.do(on(updateJob, none), func(n *State) {
		n.Left.Update--
		n.Log.Pinned ^= 1
		n.Head++
	})
}

// killedEarly reports whether the step from p to s kills a process during a silence that it should have outlasted.
// It covers every kill by the supervisor or the agent except a cancellation, so it also detects a leader that replaces
// the attempt too soon.
func (m *Model) killedEarly(p, s *State) bool {
	if !m.limitGrows() || m.Idempotent || s.Left.Failure != p.Left.Failure {
		return false
	}
	for x := range executors {
		before, after := &p.Exec[x], &s.Exec[x]
		if before.SupervisorUp == 0 || after.SupervisorUp == 0 {
			continue
		}
		for i, l := range before.Local {
			if l.State != live || after.Local[i].State != killed {
				continue
			}
			silence, age := int(s.Now-before.Contact), int(before.Contact)-int(l.StartedAt)
			if silence < int(m.lowerBound(l.Pinned)) || silence < min(age, int(m.MaxStopAfter)) {
				return true
			}
		}
	}
	return false
}

// outages adds the scenes in which the limit grows with the age of the attempt. An attempt that starts at tick 1
// reaches the upper bound at tick 4, and outlasts a silence from then until tick 7.
func (l *list) outages() {
	short := func(c *Config) {
		c.window(1, 1, 1, 7)
		c.Lease, c.StopAfter, c.MaxStopAfter, c.Grace, c.Skew, c.Deadline = 1, 2, 3, 0, 0, noDeadline
		c.EagerBeats, c.ArmedDue, c.RearmOnB = true, true, true
		c.Prompt = []Kind{applyLog, tellSupervisor, check, fork, report}
	}
	cut := func(c *Config) { short(c); c.Budget.Partition = 1 }
	punctual := func(c *Config) { c.Prompt = append(c.Prompt, arm, rearm, decideStart, takeReport) }
	l.add("s:cut", cut)
	l.add("s:grace", func(c *Config) { cut(c); punctual(c); c.MaxStopAfter, c.Grace, c.Until = 4, 1, 11 })
	l.add("s:skew", func(c *Config) { cut(c); punctual(c); c.Due[0], c.Skew, c.Offset = 2, 1, fastA })
	l.add("s:update", func(c *Config) { cut(c); punctual(c); c.Pinned, c.Budget.Update = true, 2 })
	l.add("s:freeze", func(c *Config) { short(c); punctual(c); c.Until, c.Budget.Freeze = 8, 1 })
	l.add("s:revoke", func(c *Config) {
		cut(c)
		punctual(c)
		c.Until, c.Revocation, c.Budget.Election, c.Candidates = 8, true, 1, []uint8{nodeB}
	})

	reboot := func(c *Config) {
		short(c)
		c.window(3, 3, 0, 5)
		c.ClockBack, c.Budget.Reboot = 2, 1
		c.Prompt = append(c.Prompt, arm, rearm, decideStart)
	}
	l.add("s:reboot", func(c *Config) { reboot(c); punctual(c); c.Until, c.Budget.Partition = 10, 1 })
	elections := func(c *Config) { reboot(c); c.Budget.Election, c.Candidates = 1, []uint8{nodeB, nodeC} }
	l.add("s:reboot-elect", elections)
	l.add("s:reboot-sample", func(c *Config) {
		elections(c)
		c.window(3, 5, 0, 7)
		c.Pinned, c.ClockBack, c.Budget.Election = true, 1, 2
		c.Prompt = append(c.Prompt, stepDown)
	})
	l.add("s:reboot-lease", func(c *Config) {
		reboot(c)
		c.window(3, 4, 2, 7)
		c.Lease, c.Pinned, c.AtomicBeats, c.EagerBeats = 2, true, false, false
		c.Prompt = []Kind{applyLog, tellSupervisor, check, fork, report, rearm, decideStart, enterProposal}
	})
}
