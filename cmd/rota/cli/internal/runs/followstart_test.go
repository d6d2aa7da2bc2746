package runs

import (
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestFollowingHidesNothingThatIsPrintedMeanwhile(t *testing.T) {
	type query = api.LogQuery
	for _, tt := range []struct{ given, ended, running, later query }{
		{query{}, query{}, query{}, query{}},
		{query{Lines: 1}, query{Lines: 1}, query{Since: "-1m1s"}, query{}},
		{query{Tail: 2}, query{Tail: 2}, query{Since: "-1m1s"}, query{}},
		{query{Since: "now"}, query{Since: "-1m0s"}, query{Since: "-1m0s"}, query{}},
		{query{Since: "10m"}, query{Since: "-11m0s"}, query{Since: "-11m0s"}, query{}},
		{query{Since: "2001-01-01T00:00:00Z"}, query{Since: "2001-01-01T00:00:00Z"}, query{Since: "2001-01-01T00:00:00Z"}, query{}},
		{query{Since: "+10m", Lines: 5}, query{Since: "+9m0s", Lines: 5}, query{Since: "+9m0s"}, query{Since: "+9m0s"}},
	} {
		s := followStart{query: tt.given, began: time.Unix(1e9, 0)}
		then := s.began.Add(time.Minute)
		got := []query{
			s.queryFor(attempt{ended: true}, true, s.began), s.queryFor(attempt{}, true, s.began),
			s.queryFor(attempt{ended: true}, true, then), s.queryFor(attempt{}, true, then), s.queryFor(attempt{ended: true}, false, then),
			(&followStart{query: tt.given, began: s.began, printed: true}).queryFor(attempt{}, true, then), // ended attempts took that long
			(&followStart{query: tt.given, began: s.began}).queryFor(attempt{}, true, then),                // reading the run took that long
		}
		want := []query{tt.given, tt.given, tt.ended, tt.running, tt.later, tt.running, tt.ended}
		for i := range want {
			want[i].Follow = true
		}
		if !slices.Equal(got, want) {
			t.Errorf("%+v:\n got %+v\nwant %+v", tt.given, got, want)
		}
	}
}
