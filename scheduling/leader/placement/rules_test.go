package placement

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A job that is deleted, forgotten and applied again counts its versions anew: its rules are
// not those of the one before.
func TestRulesOfAJobThatIsAppliedAnew(t *testing.T) {
	state := fsmtest.New(t)
	book := NewRuleBook()
	for _, region := range []string{"east", "west"} {
		s := fsmtest.Spec("a")
		s.Constraints = []model.Constraint{{Attribute: "region", Value: region}}
		state.Put(noon, s)
		for range 2 {
			rules := book.Of(state.Store.Read(), s.Key(), 1, "main")
			if got := rules.constraints[0].String(); got != "region = "+region {
				t.Errorf("%s, want region = %s", got, region)
			}
		}
		state.Do(model.OpDeleteJob, fsm.DeleteJob{At: noon, Job: s.Key()})
		state.Do(model.OpPruneHistory, fsm.PruneHistory{At: noon, Forget: []model.JobKey{s.Key()}})
	}
}

// Two versions of a job whose runs wait at the same time may ask for different
// nodes and spread over different attributes.
func TestVersionsSpreadByTheirOwnRules(t *testing.T) {
	c := emptyCluster(nil, noon)
	for _, n := range []*model.Node{
		{ID: "n1", Labels: map[string]string{"disk": "ssd"}},
		{ID: "n2", Zone: "a"}, {ID: "n3", Zone: "a"}, {ID: "n4", Zone: "b"},
	} {
		n.Capacity = 100
		c.add(n)
	}
	rules := func(constraints ...model.Constraint) *Rules {
		s := fsmtest.Spec("a")
		s.Constraints = constraints
		s.Spreads = []model.Spread{{Attribute: "zone", Weight: 100}}
		return compileRules(&s, &s.Tasks[0])
	}
	older, newer := rules(model.Constraint{Attribute: "label.disk", Value: "ssd"}), rules()
	place := func(r *Rules) string {
		t.Helper()
		p := c.Place(&Request{Ref: model.AttemptRef{Task: "main"}, Job: fsmtest.Key("a"), Rules: r, Weight: 1, Start: noon})
		if p == nil {
			t.Fatal("no place")
		}
		return p.Node
	}
	if n := place(older); n != "n1" {
		t.Errorf("the older version went to %s", n)
	}
	zones := map[string]int{}
	for range 4 {
		zones[c.byID[place(newer)].node.Zone]++
	}
	if zones["a"] != 2 || zones["b"] != 2 {
		t.Errorf("the newer version went to zones %v", zones)
	}
}

// TestTasksShareTheRulesOfTheirJob: only those that ask something by themselves have
// rules of their own; a version's rules are not another's.
func TestTasksShareTheRulesOfTheirJob(t *testing.T) {
	state := fsmtest.New(t)
	s := fsmtest.Spec("j")
	s.Constraints = []model.Constraint{{Attribute: "zone", Value: "a"}}
	own := model.Task{Name: "own", Driver: model.DriverNoop, MaxPerNode: 1}
	s.Tasks = []model.Task{{Name: "main", Driver: model.DriverNoop}, {Name: "other", Driver: model.DriverNoop}, own}
	state.Put(noon, s)
	s.Constraints[0].Value = "b"
	state.Put(noon, s)
	book, v := NewRuleBook(), state.Store.Read()
	of := func(version uint64, task string) *Rules { return book.Of(v, s.Key(), version, task) }
	if of(1, "main") != of(1, "other") || of(1, "main") == nil {
		t.Error("tasks that ask nothing do not share the rules of their job")
	}
	if of(1, "own") == of(1, "main") || of(1, "own").maxPerNode != 1 || of(1, "main").maxPerNode != 0 {
		t.Error("a task that asks something has the rules of others")
	}
	if of(1, "main") == of(2, "main") || of(2, "main") != of(2, "other") {
		t.Error("versions share their rules")
	}
}

func TestMaxPerNodeCountsEachTaskSeparately(t *testing.T) {
	spec := fsmtest.Spec("a")
	spec.Tasks[0].MaxPerNode = 1
	c, rules := farm(100), compileRules(&spec, &spec.Tasks[0])
	for _, want := range []bool{true, false} {
		for _, key := range []taskKey{{fsmtest.Key("a"), "x"}, {fsmtest.Key("a"), "y"}, {fsmtest.Key("b"), "y"}} {
			r := &Request{Job: key.job, Ref: model.AttemptRef{Task: key.task}, Rules: rules, Weight: 1, Start: noon}
			if placed := c.Place(r) != nil; placed != want {
				t.Errorf("task %s of %s: placed = %t, want %t", key.task, key.job, placed, want)
			}
		}
	}
}
