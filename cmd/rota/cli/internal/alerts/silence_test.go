package alerts

import (
	"slices"
	"testing"
)

func TestSplitLabels(t *testing.T) {
	got := splitLabels([]string{"team=data,x=y", "zones=a,b", "gpu,ssd"})
	if want := []string{"team=data", "x=y", "zones=a,b", "gpu", "ssd"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
