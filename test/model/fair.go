package model

// Bounds of a fair continuation: how many ticks after its beginning all must have
// ended, and how many steps that may take.
const (
	fairTicks = 70
	fairSteps = 5000
	farFuture = 250
)

// fair goes on from s without another fault, always with the step that is soonest,
// and returns what is broken by then, with the steps that led there. States in
// good are known to end well; those on the way are added.
func fair[S comparable](m system[S], s S, good *seen) (Broken, []string) {
	calm := m.endless()
	end := min(int(m.now(&s))+fairTicks, farFuture)
	var path []uint64
	trace := []string{"from here on, without another fault:"}
	for steps := 0; int(m.now(&s)) < end && steps < fairSteps; steps++ {
		h := hashOf(good, &s)
		if good.has(h) || calm.final(&s) {
			for _, p := range append(path, h) {
				good.add(p)
			}
			return "", nil
		}
		path = append(path, h)
		next, a := soonest(calm, &s)
		if a == nil {
			break
		}
		trace = append(trace, stepText(a, m.now(&next)))
		if b := calm.Check(&s, &next); b != "" {
			return b, append(trace, m.describe(&next))
		}
		s = next
	}
	const kept = 60
	if len(trace) > kept {
		trace = append(trace[:kept], "...")
	}
	return NeverFinishes, append(trace, m.describe(&s))
}

// soonest returns the step that comes first when all goes well, or nil.
func soonest[S comparable](m system[S], s *S) (S, *Action) {
	var next S
	var best *Action
	m.Steps(s, func(a *Action, n *S) {
		if a.fault() || (best != nil && a.priority() >= best.priority()) {
			return
		}
		next, best = *n, new(Action)
		*best = *a
	})
	return next, best
}
