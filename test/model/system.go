package model

// system is a set of states of type S with the steps between them. Searches, random schedules and fair continuations
// work on any system.
type system[S comparable] interface {
	initial() S
	// Steps calls emit for every step that changes s. The next state is only valid during the call.
	Steps(s *S, emit func(a *Action, next *S))
	// Check returns the promise that s breaks, or that the step from p to s breaks.
	Check(p, s *S) Broken
	// final reports whether all work has ended.
	final(s *S) bool
	// endless returns the same system without the scene's bound on time.
	endless() system[S]
	now(s *S) uint8
	describe(s *S) string
}

func (m *Model) endless() system[State] {
	calm := *m
	calm.Until = farFuture
	return &calm
}

func (*Model) now(s *State) uint8       { return s.Now }
func (*Model) describe(s *State) string { return s.String() }
