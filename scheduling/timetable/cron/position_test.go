package cron

import (
	"testing"
	"time"
)

// Phoenix stands for a release in which Los Angeles keeps its summer time.
func TestLocateAroundDaylightSaving(t *testing.T) {
	const changing, fixed = "America/Los_Angeles", "America/Phoenix"
	for _, c := range []struct{ name, cron, from, to, decided, want string }{
		{"the gap is abolished", "30 2 * * *", changing, fixed, "2024-03-09 10:30:00", "2024-03-10 09:30:00"},
		{"a gap is introduced", "30 2 * * *", fixed, changing, "2024-03-09 09:30:00", "2024-03-10 10:00:00"},
		{"winter time is abolished", "0 9 * * *", changing, fixed, "2024-11-02 16:00:00", "2024-11-03 16:00:00"},
		{"the same gap", "0,30 2,3 * * *", changing, changing, "2024-03-09 11:30:00", "2024-03-10 10:00:00"},
		{"the same second pass", "30 * * * *", changing, changing, "2024-11-03 08:30:00", "2024-11-03 09:30:00"},
	} {
		compile := func(zone string) *Schedule {
			s, err := Compile(Spec{Cron: c.cron, Timezone: zone})
			if err != nil {
				t.Fatal(err)
			}
			return s
		}
		old, current := compile(c.from), compile(c.to)
		decided, _ := time.Parse(time.DateTime, c.decided)
		got := current.Locate(old.PositionAt(old.following(decided)), decided)
		if again := current.Locate(got, decided); got.Next.Format(time.DateTime) != c.want || again != got {
			t.Errorf("%s: got %v and then %v, want %s", c.name, got, again, c.want)
		}
	}
}
