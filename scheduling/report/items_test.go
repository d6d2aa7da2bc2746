package report

import (
	"slices"
	"testing"
)

func TestBinsCountWhatIsSkippedAsPlanned(t *testing.T) {
	bins := newBins(2)
	if (item{skipped: true}).add(&bins, 0, 1); bins.AsPlanned != nil {
		t.Errorf("without any: %+v", bins)
	}
	item{skipped: true, asPlanned: true}.add(&bins, 1, 3)
	if !slices.Equal(bins.Skipped, []int{1, 3}) || !slices.Equal(bins.AsPlanned, []int{0, 3}) {
		t.Errorf("with three: %+v", bins)
	}
}
