package ledger

import (
	"math"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestTimesComeBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		first := rapid.Int64().Draw(t, "first")
		unit := rapid.SampledFrom([]int64{1, 1e9, 3600e9, math.MaxInt64 / math.MaxUint16, math.MaxInt64}).Draw(t, "unit")
		steps := rapid.OneOf(rapid.Int64Range(0, 9), rapid.Int64Range(math.MaxUint16-1, math.MaxUint16+1), rapid.Int64())
		var list []model.Time
		for _, n := range rapid.SliceOfN(steps, 1, 6).Draw(t, "steps") {
			list = append(list, model.Time(first+n*unit))
		}
		slices.Sort(list)
		list = slices.Compact(list)
		packed := timesOf(list)
		if got := packed.appendRange(nil, 0, len(list)); !slices.Equal(got, list) {
			t.Fatalf("got %d, want %d", got, list)
		}
	})
}

// TestTimesOfSchedulesAreSmall: a page of a weekly job, across a change of the clocks.
func TestTimesOfSchedulesAreSmall(t *testing.T) {
	const hour = model.Time(3600e9)
	var list []model.Time
	for week := range model.Time(PageRows) {
		list = append(list, 1_800_000_000_123_000_000+week*7*24*hour+week/30%2*hour)
	}
	if packed := timesOf(list); packed.exact != nil {
		t.Error("they take eight bytes each")
	}
}

func TestEvenlySpacedTimesTakeNoMemory(t *testing.T) {
	const first, day = model.Time(1_800_000_000e9), model.Time(model.Day)
	packed := timesOf([]model.Time{first})
	for n := 1; n < PageRows; n++ {
		next := first + model.Time(n)*day
		packed = packed.splice(n, n, n, []model.Time{next})
		if packed.steps != nil || packed.exact != nil || packed.at(n) != next {
			t.Fatalf("after day %d: got %+v, want only the first time and the unit", n, packed)
		}
	}
}

// Splicing has shortcuts for the usual changes. They must give the same packed list as packing all times again.
func TestSpliceEqualsPackingAgain(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		first := rapid.Int64().Draw(t, "first")
		unit := rapid.SampledFrom([]int64{1, 1e9, math.MaxInt64 / math.MaxUint16, math.MaxInt64}).Draw(t, "unit")
		steps := rapid.OneOf(rapid.Int64Range(0, 9), rapid.Int64Range(math.MaxUint16-1, math.MaxUint16+1))
		var list []model.Time
		for _, n := range rapid.SliceOfN(steps, 2, 6).Draw(t, "steps") {
			list = append(list, model.Time(first+n*unit))
		}
		slices.Sort(list)
		list = slices.Compact(list)
		want := timesOf(list)
		for i := range list {
			if got := want.splice(i, i+1, len(list), list[i:i+1]); !reflect.DeepEqual(got, want) {
				t.Fatalf("replacing place %d of %d: got %+v, want %+v", i, list, got, want)
			}
			if len(list) == 1 {
				continue
			}
			without := timesOf(slices.Delete(slices.Clone(list), i, i+1))
			if got := without.splice(i, i, len(list)-1, list[i:i+1]); !reflect.DeepEqual(got, want) {
				t.Fatalf("inserting place %d of %d: got %+v, want %+v", i, list, got, want)
			}
		}
	})
}
