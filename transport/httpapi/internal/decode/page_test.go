package decode

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFirstKeepsTheFirst(t *testing.T) {
	f := TopN[int]{N: 3, Compare: func(a, b int) int { return a - b }}
	for i := range 1000 {
		f.Add((i * 7919) % 1000)
	}
	if diff := cmp.Diff([]int{0, 1, 2}, f.Sorted()); diff != "" {
		t.Error(diff)
	}
}
