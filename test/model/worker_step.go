package model

import "math/bits"

// workerModel is the system of a scene with a worker.
type workerModel struct {
	Config
	WorkerScene
}

func newWorkerModel(m *Model) *workerModel { return &workerModel{m.Config, *m.Worker} }

func (m *workerModel) on(r Rule) bool { return !m.Off.Has(r) }

func (m *workerModel) endless() system[workerState] {
	calm := *m
	calm.Until = farFuture
	return &calm
}

func (*workerModel) now(s *workerState) uint8       { return s.Now }
func (*workerModel) describe(s *workerState) string { return s.String() }

// initial returns a registered worker with a lease and an empty slice. The fires are committed but not armed.
func (m *workerModel) initial() workerState {
	first := identity{Host: 1, Life: 1}
	s := workerState{Now: 1, Log: table{Index: 1}, Registered: first, Answered: 1, Ready: true, Left: m.Faults}
	for i := range m.Fires {
		s.Log.Rows[i].State = pending
	}
	for r := range m.relayCount() {
		s.Relays[r].Replica = s.Log.slice()
	}
	s.Hosts[original] = host{identity: first, Contact: 1, LeaseBase: 1, Subscribed: true, Slice: s.Log.slice()}
	return s
}

func (m *workerModel) relayCount() int {
	if m.Standby {
		return relays
	}
	return 1
}

// workerStep offers every step that is possible in one state.
type workerStep struct {
	*workerModel
	state *workerState
	next  workerState // scratch
	emit  func(a *Action, next *workerState)
	busy  bool // a step was offered that a timely system takes before the next tick
}

// Steps calls emit with every step that is possible in s and changes it.
func (m *workerModel) Steps(s *workerState, emit func(a *Action, next *workerState)) {
	st := workerStep{workerModel: m, state: s, emit: emit}
	for r := range m.relayCount() {
		st.relay(r)
	}
	for x := range s.Hosts {
		if s.Hosts[x].Life == 0 {
			continue
		}
		st.hostFaults(x)
		st.subscription(x)
		for r := range m.relayCount() {
			st.heartbeat(x, r)
		}
		st.registration(x)
		st.agent(x)
	}
	st.intruders()
	st.leader()
	st.time()
}

// do offers a step, unless it changes nothing.
func (st *workerStep) do(a Action, change func(n *workerState)) {
	st.next = *st.state
	change(&st.next)
	st.normalise(&st.next)
	if st.next != *st.state {
		st.busy = st.busy || (!a.fault() && a.Kind != workerExits && a.Kind != exitWell)
		st.emit(&a, &st.next)
	}
}

// through returns an action of a host and a relay.
func through(k Kind, x, r int) Action {
	return Action{Kind: k, Node: uint8(x), Other: uint8(r), Shard: none}
}

// time offers the next tick. It must be the last step that is offered.
func (st *workerStep) time() {
	if st.state.Now >= st.Until || (st.Timely && st.busy) {
		return
	}
	st.do(on(tick, none), func(n *workerState) { st.advance(n, 1) })
	if st.SlowNetwork {
		st.do(on(networkDelay, none), func(n *workerState) { st.advance(n, 0) })
	}
}

// advance lets one tick pass, of which relays count held as their holding time. Supervisors kill at the last moment
// that rule 27 allows: StopAfter includes the grace here.
func (m *workerModel) advance(n *workerState, held uint8) {
	n.Now++
	if !m.Samples && m.on(HeldNotInLease) {
		held = 0 // nothing reads it
	}
	for x := range n.Hosts {
		h := &n.Hosts[x]
		for r := range h.Beats {
			switch b := &h.Beats[r]; b.State {
			case beatSent:
				b.HeldBefore += held
			case beatAnswered:
				b.HeldAfter += held
			}
		}
		for i := range h.Local {
			if h.Local[i].State == live && !m.Waits && n.Now >= h.Contact+m.StopAfter {
				h.Local[i].State = killed
			}
		}
	}
}

// normalise takes the steps that the scene makes immediate, and forgets what no longer makes a difference.
func (m *workerModel) normalise(s *workerState) {
	for r := range m.relayCount() {
		if !m.LaggingRelays && !s.Relays[r].Stuck {
			s.Relays[r].Replica = s.Log.slice()
		}
	}
	clamp := func(t *uint8) {
		if *t != 0 && *t+m.StopAfter < s.Now {
			*t = s.Now - m.StopAfter
		}
	}
	clamp(&s.Answered)
	for x := range s.Hosts {
		h := &s.Hosts[x]
		clamp(&h.LeaseBase)
		clamp(&h.Contact)
		for i := range h.Local {
			// An agent forgets an attempt that has ended as soon as its slice no longer has it.
			if h.Local[i].State.over() && h.caughtUp() && !h.current(i) {
				h.Local[i] = Local{}
			}
		}
	}
	s.rankIndexes()
}

// rankIndexes renumbers the log indexes, because only their order matters.
func (s *workerState) rankIndexes() {
	a, b := &s.Hosts[original], &s.Hosts[clone]
	indexes := [...]*uint8{
		&s.Log.Index, &s.Floor, &s.Deposed.Floor, &s.Relays[0].Replica.Index, &s.Relays[1].Replica.Index,
		&a.Slice.Index, &a.Update.Index, &a.LeaseFloor, &a.Beats[0].Floor, &a.Beats[1].Floor,
		&b.Slice.Index, &b.Update.Index, &b.LeaseFloor, &b.Beats[0].Floor, &b.Beats[1].Floor,
	}
	used := uint64(1)
	for _, i := range indexes {
		used |= 1 << *i
	}
	for _, i := range indexes {
		*i = uint8(bits.OnesCount64(used & (1<<*i - 1)))
	}
}
