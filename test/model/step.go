package model

import "slices"

// step offers every step that is possible in one state.
type step struct {
	*Model
	state *State
	next  State // scratch
	emit  func(a *Action, next *State)
}

// Steps calls emit with every step that is possible in s and changes it. The state
// given to emit is only valid during the call.
func (m *Model) Steps(s *State, emit func(a *Action, next *State)) {
	if len(m.Prompt) == 0 || !m.promptStep(s, emit) {
		m.allSteps(s, emit)
	}
}

// promptStep calls emit with the first possible step that the scene takes at once, and reports whether there is one.
func (m *Model) promptStep(s *State, emit func(a *Action, next *State)) (found bool) {
	m.allSteps(s, func(a *Action, next *State) {
		if !found && slices.Contains(m.Prompt, a.Kind) {
			found = true
			emit(a, next)
		}
	})
	return found
}

func (m *Model) allSteps(s *State, emit func(a *Action, next *State)) {
	st := step{Model: m, state: s, emit: emit}
	st.time()
	st.network()
	for x := range m.real() {
		st.agentFaults(x)
		st.hostFaults(x)
	}
	st.elections()
	st.serverClocks()
	st.falseQuorum()
	st.connections()
	for x := range m.real() {
		st.heartbeats(x)
	}
	for x := range executors {
		st.reports(x)
		st.deliverClaim(x)
	}
	for x := range executors {
		st.supervisor(x)
	}
	for x := range executors {
		st.agent(x)
	}
	if leads(s) {
		for x := range m.real() {
			st.revoke(x)
		}
		st.leader()
		st.people()
	}
}

// real returns how many executors can fail.
func (m *Model) real() int {
	if m.SteadyB {
		return 1
	}
	return executors
}

// do offers a step, unless it changes nothing.
func (st *step) do(a Action, change func(n *State)) {
	st.next = *st.state
	change(&st.next)
	st.normalise(&st.next)
	if st.next != *st.state {
		st.emit(&a, &st.next)
	}
}

// up reports whether a node's agent runs.
func (s *State) up(node uint8) bool {
	if node >= executors {
		return node == nodeC
	}
	e := &s.Exec[node]
	return e.AgentUp == 1 && e.Frozen == 0
}

// leads reports whether there is a leader that has cluster time and can get entries into the log.
func leads(s *State) bool { return hasQuorum(s) && s.hasTime() }

// hasQuorum reports whether there is a leader that a majority follows.
func hasQuorum(s *State) bool {
	return s.Leader != nobody && s.up(s.Leader) && s.Cut.majority(s.Leader)
}

// hears reports whether messages go both ways between two nodes.
func (s *State) hears(a, b uint8) bool { return s.Cut.reaches(a, b) && s.Cut.reaches(b, a) }
