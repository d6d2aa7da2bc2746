package model

// Check returns the promise that s breaks, or that the step from p to s breaks.
func (m *workerModel) Check(p, s *workerState) Broken {
	for i := range m.Fires {
		if b := m.checkRun(p, s, i); b != "" {
			return b
		}
	}
	switch {
	case s.processes(0) > 0 && s.processes(1) > 0:
		return TwoRuns
	case m.leased(s, &s.Hosts[original]) && m.leased(s, &s.Hosts[clone]):
		return TwoLeases
	case m.Timely && !m.leased(s, &s.Hosts[original]):
		return LeaseLapsed
	}
	return ""
}

// checkRun checks the promises about one run.
func (m *workerModel) checkRun(p, s *workerState, i int) Broken {
	r, processes := &s.Log.Rows[i], s.processes(i)
	starts := processes > p.processes(i)
	late := s.Now > m.Due[i]+m.Deadline
	switch {
	case processes > 1:
		return TwoAttempts
	case starts && r.State.ended():
		return AfterOutcome
	case processes > 0 && r.State.ended():
		return StillAlive
	case r.State.neverRan() && s.Started&bit(i) != 0:
		return TwoOutcomes
	case starts && s.Now < m.Due[i]:
		return Early
	case starts && late && !p.Log.Rows[i].Maybe:
		return Late
	case r.State == skippedMissed && !late && !m.SlowNetwork:
		return MissedEarly
	}
	return ""
}

// processes returns the number of live processes of a run.
func (s *workerState) processes(run int) int {
	count := 0
	if r := &s.Log.Rows[run]; r.State == running && r.Node == nodeB {
		count++
	}
	for x := range s.Hosts {
		if s.Hosts[x].Local[run].State == live {
			count++
		}
	}
	return count
}

// final reports whether every fire has its outcome and no process is alive.
func (m *workerModel) final(s *workerState) bool {
	for i := range m.Fires {
		if !s.Log.Rows[i].State.ended() || s.processes(i) > 0 {
			return false
		}
	}
	return true
}
