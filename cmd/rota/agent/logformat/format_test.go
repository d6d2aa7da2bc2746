package logformat

import (
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

func TestCommonFormat(t *testing.T) {
	servers := func(ids ...string) (all []raft.Server) {
		for i, id := range ids {
			s := raft.Server{ID: raft.ServerID(id)}
			if i > 0 {
				s.Suffrage = raft.Nonvoter
			}
			all = append(all, s)
		}
		return all
	}
	member := func(id string, status membership.Status, format int) membership.Member {
		return membership.Member{ID: id, Name: id, Status: status, Attributes: membership.Attributes{FormatVersion: format}}
	}
	alive, failed, left := membership.StatusAlive, membership.StatusFailed, membership.StatusLeft
	rows := map[string]*model.Node{"row": {ID: "row", Name: "row", Format: 2}}
	for name, tt := range map[string]struct {
		servers []raft.Server
		members []membership.Member
		known   int
		older   []string
	}{
		"all know it":           {servers("a", "b"), []membership.Member{member("a", alive, 2), member("b", alive, 3)}, 2, nil},
		"a non-voter does not":  {servers("a", "b"), []membership.Member{member("a", alive, 2), member("b", alive, 1)}, 1, []string{"b"}},
		"one that joins":        {servers("a"), []membership.Member{member("a", alive, 2), member("b", alive, 1)}, 1, []string{"b"}},
		"one out of reach":      {servers("a", "b"), []membership.Member{member("a", alive, 2), member("b", failed, 1)}, 1, []string{"b"}},
		"one that left":         {servers("a", "b"), []membership.Member{member("a", alive, 2), member("b", left, 1)}, 2, nil},
		"one that failed, gone": {servers("a"), []membership.Member{member("a", alive, 2), member("b", failed, 1)}, 2, nil},
		"known by its row":      {servers("a", "row"), []membership.Member{member("a", alive, 2)}, 2, nil},
		"nobody remembers it":   {servers("ghost", "a"), []membership.Member{member("a", alive, 2)}, 0, []string{"ghost"}},
		"it never took part":    {servers("a", "stray"), []membership.Member{member("a", alive, 2)}, 2, nil},
		"announces none at all": {servers("a", "b"), []membership.Member{member("a", alive, 2), member("b", alive, 0)}, 0, []string{"b"}},
	} {
		known, older := commonFormat(tt.servers, tt.members, func(id string) *model.Node { return rows[id] }, 2)
		if known != tt.known || namesOf(older) != strings.Join(tt.older, ", ") {
			t.Errorf("%s: format %d, older %v; want %d, %v", name, known, older, tt.known, tt.older)
		}
	}
}
