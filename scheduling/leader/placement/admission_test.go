package placement

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// selectiveState has a server that runs no jobs, and the workers "web" and "old" for namespace web. Only "web" knows
// priorities. It has enough workers for namespace db to be ranked.
func selectiveState(t *testing.T) *fsmtest.State {
	s := fsmtest.New(t)
	s.Do(model.OpRegisterNode, fsm.RegisterNode{At: noon, Node: model.Node{ID: "server", Name: "server", Incarnation: 1, Capacity: 1000, NoJobs: true}})
	s.Enroll(noon, "web", model.Format, "web")
	s.Enroll(noon, "old", model.BaseFormat, "web")
	for i := range minRanked {
		s.Enroll(noon, fmt.Sprint("db", i), model.Format, "db")
	}
	return s
}

func specIn(namespace, name string, change func(*model.JobSpec)) model.JobSpec {
	spec := fsmtest.Spec(name)
	if spec.Namespace = namespace; change != nil {
		change(&spec)
	}
	return spec
}

func TestNodesTakeOnlyJobsThatTheyAccept(t *testing.T) {
	s := selectiveState(t)
	specs := []model.JobSpec{
		specIn("db", "plain", nil),
		specIn("web", "plain", nil),
		specIn("web", "newer", func(s *model.JobSpec) { s.Priority = new(60) }),
		specIn("web", "limited", func(s *model.JobSpec) { s.Tasks[0].MaxPerNode = 100 }),
		specIn("other", "plain", nil),
	}
	s.Put(noon, specs...)
	v, book := s.Store.Read(), NewRuleBook()
	c := NewCluster(v, Facts{Ready: allReady}, noon)
	for i, want := range []string{"db", "old web", "web", "web", ""} {
		var got []string
		for range 4 {
			r := &Request{Job: specs[i].Key(), Version: 1, Rules: book.Of(v, specs[i].Key(), 1, "main"), Weight: 1, Start: noon}
			if p := c.Place(r); p != nil {
				got = append(got, strings.TrimRight(p.Node, "0123456789"))
			}
		}
		if slices.Sort(got); strings.Join(slices.Compact(got), " ") != want {
			t.Errorf("job %s went to %q, want %q", specs[i].Key(), got, want)
		}
	}
	why := c.WhyNot(&Request{Rules: book.Of(v, specs[2].Key(), 1, "main"), Weight: 1000, Start: noon})
	for _, want := range []string{"32 nodes excluded: the worker's join token does not allow namespace web", "1 node excluded: the worker must be upgraded", "--no-jobs"} {
		if !strings.Contains(why, want) {
			t.Errorf("the explanation %q lacks %q", why, want)
		}
	}
}

func TestPerNodeTaskIsCutForAcceptingNodes(t *testing.T) {
	s, spec := selectiveState(t), specIn("web", "each", nil)
	c := NewCluster(s.Store.Read(), Facts{Ready: allReady}, noon)
	cut := c.cutFor(&model.Shard{Weight: 1}, compileRules(&spec, &spec.Tasks[0]))
	if !slices.Equal(cut.Nodes, []string{"old", "web"}) || len(cut.LeftOut) > 0 {
		t.Errorf("got %+v, want the workers of namespace web", cut)
	}
}

func TestWarningIfNoNodeAcceptsTheJob(t *testing.T) {
	got := Warnings(selectiveState(t).Store.Read(), []model.PutJob{{Spec: specIn("web", "a", nil)}, {Spec: specIn("other", "a", nil)}})
	if len(got) != 1 || !strings.Contains(got[0], "no node accepts the job") || !strings.Contains(got[0], "does not allow namespace other") {
		t.Errorf("got %q", got)
	}
}
