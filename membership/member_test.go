package membership

import (
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/memberlist"
)

func TestConflicts(t *testing.T) {
	twin := func(n int, addr string, s Status) Member {
		m := member(n, s, 0)
		m.Name, m.Addr = "twin", addr
		return m
	}
	for name, tc := range map[string]struct {
		members []Member
		want    int
	}{
		"two live ones":                       {[]Member{twin(1, "10.0.0.1:1", StatusAlive), twin(2, "10.0.0.2:1", StatusAlive)}, 1},
		"one of them gone":                    {[]Member{twin(1, "10.0.0.1:1", StatusFailed), twin(2, "10.0.0.2:1", StatusAlive)}, 0},
		"one machine, wiped a moment ago":     {[]Member{twin(1, "10.0.0.1:1", StatusAlive), twin(2, "10.0.0.1:1", StatusAlive)}, 0},
		"one machine wiped, another besides":  {[]Member{twin(1, "10.0.0.1:1", StatusAlive), twin(2, "10.0.0.1:1", StatusAlive), twin(3, "10.0.0.3:1", StatusAlive)}, 1},
		"different names at different places": {[]Member{member(1, StatusAlive, 0), member(2, StatusAlive, 0)}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			if got := conflicts(tc.members); len(got) != tc.want {
				t.Errorf("conflicts = %+v, want %d", got, tc.want)
			}
		})
	}
}

// TestSuccessors: a short absence gives nobody's place to whom it was refused before.
func TestSuccessors(t *testing.T) {
	began := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	died := began.Add(time.Hour)
	for name, tc := range map[string]struct {
		seen   time.Time // when the other one came
		change func(*Member)
		want   Status
	}{
		"a newcomer after it":               {died.Add(time.Minute), nil, StatusReplaced},
		"before its death was noticed":      {died.Add(-5 * time.Second), nil, StatusReplaced},
		"one that was refused":              {began, nil, StatusFailed},
		"its machine, wiped":                {began, func(m *Member) { m.Addr = "10.0.0.1:7702" }, StatusReplaced},
		"at its raft address, another name": {began, func(m *Member) { m.Name, m.RaftAddr = "x", "10.0.0.1:7701" }, StatusReplaced},
		"somebody else":                     {died, func(m *Member) { m.Name = "x" }, StatusFailed},
	} {
		t.Run(name, func(t *testing.T) {
			gone, heir := member(1, StatusFailed, 0), member(2, StatusAlive, 0)
			gone.Seen, gone.Since = began, died
			heir.Name, heir.Seen, heir.Since = gone.Name, tc.seen, tc.seen
			if tc.change != nil {
				tc.change(&heir)
			}
			members := []Member{gone, heir}
			markReplaced(members)
			if members[0].Status != tc.want {
				t.Errorf("it is %s, want %s", members[0].Status, tc.want)
			}
		})
	}
}

// TestARestartIsNoFirstSight: who was refused does not become a successor by starting
// again while the owner of the name is away.
func TestARestartIsNoFirstSight(t *testing.T) {
	table := newTable(24 * time.Hour)
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	node := func(n int) *memberlist.Node { return &memberlist.Node{Name: uid(n), Port: uint16(n)} }
	table.alive(node(1), meta{Name: "n0"}, now)
	table.alive(node(2), meta{Name: "n0"}, now)
	table.gone(uid(1), now.Add(time.Hour))
	table.gone(uid(2), now.Add(time.Hour))
	table.alive(node(2), meta{Name: "n0"}, now.Add(time.Hour+time.Minute))
	if m := memberOf(table, 1); m.Status != StatusFailed {
		t.Errorf("the owner of the name is %s", m.Status)
	}
}

// TestWhoCameFirstOutlastsARestart: a node that starts hears of everybody at once, and goes
// by what they say of their own start.
func TestWhoCameFirstOutlastsARestart(t *testing.T) {
	began := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	died := began.Add(time.Minute)
	for name, tc := range map[string]struct {
		started, heard time.Time
		want           Status
	}{
		"refused an hour ago":        {began.Add(-time.Hour), began, StatusFailed},
		"started when it died":       {died, died, StatusReplaced},
		"with a clock of the future": {died.Add(24 * time.Hour), began, StatusFailed},
	} {
		t.Run(name, func(t *testing.T) {
			table := newTable(24 * time.Hour)
			node := func(n int) *memberlist.Node { return &memberlist.Node{Name: uid(n), Port: uint16(n)} }
			table.alive(node(1), meta{Name: "n0", Started: began.Add(-24 * time.Hour).Unix()}, began)
			table.alive(node(2), meta{Name: "n0", Started: tc.started.Unix()}, tc.heard)
			table.gone(uid(1), died)
			if m := memberOf(table, 1); m.Status != tc.want {
				t.Errorf("the owner of the name is %s, want %s", m.Status, tc.want)
			}
		})
	}
}

// TestNewcomerThatRanBesideTheOwner covers an owner that stops seconds after a node with its name appeared.
func TestNewcomerThatRanBesideTheOwner(t *testing.T) {
	came := time.Unix(1_700_000_000, 0)
	for lastHeard, want := range map[time.Duration]Status{4 * time.Second: StatusFailed, -time.Second: StatusReplaced} {
		table := newTable(24 * time.Hour)
		table.lastHeard = func(string) time.Time { return came.Add(lastHeard) }
		table.alive(&memberlist.Node{Name: uid(1), Port: 1}, meta{Name: "n0"}, came.Add(-time.Hour))
		table.alive(&memberlist.Node{Name: uid(2), Port: 2}, meta{Name: "n0"}, came)
		table.gone(uid(1), came.Add(10*time.Second))
		if got := memberOf(table, 1).Status; got != want {
			t.Errorf("an owner that was last heard %s after the newcomer came is %s, want %s", lastHeard, got, want)
		}
	}
}

func memberOf(t *table, n int) Member {
	members, _ := t.snapshot()
	return members[slices.IndexFunc(members, func(m Member) bool { return m.ID == uid(n) })]
}

//rota:norace
func TestTableIsBoundedAndForgets(t *testing.T) {
	table := newTable(time.Hour)
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for n := range maxGoneMembers + 5 {
		id := uid(n)
		table.alive(&memberlist.Node{Name: id}, meta{Name: id}, now)
		table.gone(id, now.Add(time.Duration(n)*time.Millisecond))
	}
	members, changed := table.snapshot()
	if len(members) != maxGoneMembers || members[0].ID != uid(5) {
		t.Errorf("%d members, the first is %s; want the latest %d", len(members), members[0].ID, maxGoneMembers)
	}
	members[0].Name = "changed by the reader"
	table.alive(&memberlist.Node{Name: uid(7)}, meta{Name: "seven"}, now)
	select {
	case <-changed:
	default:
		t.Error("a change is not announced")
	}
	table.gone(uid(7), now.Add(2*time.Hour))
	if members, _ = table.snapshot(); len(members) != 1 || members[0].ID != uid(7) {
		t.Errorf("members = %+v, want only the one that has just gone", members)
	}
}
