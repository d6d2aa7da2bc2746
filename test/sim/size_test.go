package sim

import "testing"

// sized returns the size of a test: short with -short, and full otherwise. CI runs the full size.
func sized[T any](short, full T) T {
	if testing.Short() {
		return short
	}
	return full
}

// sampled returns the cases of a test: those that are named with -short, and all of them otherwise.
func sampled[K comparable, V any](t *testing.T, cases map[K]V, short ...K) map[K]V {
	t.Helper()
	sample := map[K]V{}
	for _, name := range short {
		found, ok := cases[name]
		if !ok {
			t.Fatalf("the test has no case %v", name)
		}
		sample[name] = found
	}
	return sized(sample, cases)
}
