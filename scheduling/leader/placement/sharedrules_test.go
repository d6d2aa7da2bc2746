package placement

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestJobsShareTheirEligibleNodesOnlyIfTheyAskTheSame(t *testing.T) {
	rulesOf := func(change func(*model.JobSpec)) nodeClass {
		spec := model.JobSpec{Namespace: "a", Tasks: []model.Task{{Name: "t"}}}
		spec.Constraints = []model.Constraint{{Attribute: "label.site", Value: "near"}}
		change(&spec)
		return compileRules(&spec, &spec.Tasks[0]).class()
	}
	first := rulesOf(func(*model.JobSpec) {})
	if rulesOf(func(s *model.JobSpec) { s.Name, s.Tasks[0].MaxPerNode = "other", 1 }) != first {
		t.Error("two jobs with the same constraint have separate rules, so each searches all nodes")
	}
	for name, change := range map[string]func(*model.JobSpec){
		"namespace": func(s *model.JobSpec) { s.Namespace = "b" },
		"value":     func(s *model.JobSpec) { s.Constraints[0].Value = "far" },
		"region":    func(s *model.JobSpec) { s.Region = "eu" },
		"affinity":  func(s *model.JobSpec) { s.Tasks[0].Affinities = []model.Affinity{{Constraint: s.Constraints[0]}} },
		"driver":    func(s *model.JobSpec) { s.Tasks[0].Driver = model.DriverPodman },
	} {
		if rulesOf(change) == first {
			t.Errorf("a job with another %s has the same rules", name)
		}
	}
}

func TestATaskWithoutItemsLeavesTheConstraintsToTheOthers(t *testing.T) {
	spec := fsmtest.Spec("j")
	spec.Constraints = []model.Constraint{{Attribute: "label.site", Value: "near"}}
	empty := spec.Tasks[0]
	empty.Name, empty.Shards = "empty", &model.Shards{NoItems: true}
	spec.Tasks = append(spec.Tasks, empty)
	v, book := newSite(t, 1, spec).Store.Read(), NewRuleBook()
	if !book.Of(v, spec.Key(), 1, "empty").isPlain() || book.Of(v, spec.Key(), 1, "main").isPlain() {
		t.Error("the job's constraint must apply to main, and only to main")
	}
}

func TestRunsThatWaitForTheSameReasonAreExplainedOnce(t *testing.T) {
	near, far := overlapping("near"), overlapping("far")
	near.Constraints = []model.Constraint{{Attribute: "name", Value: "a"}}
	far.Constraints = []model.Constraint{{Attribute: "name", Value: "b"}}
	s := newSite(t, 1, near, far)
	want := map[string]string{}
	for range 10 {
		want[s.start("near")], want[s.start("far")] = "a", "b"
	}
	examined := 0
	facts := Facts{
		Ready: func(id string) (uint64, bool) { return 1, id == "c" },
		Fault: func(string) *model.Cause { examined++; return nil },
	}
	v := s.Store.Read()
	explainer := NewExplainer(v, facts, s.now)
	for run, node := range want {
		cause := explainer.Cause(v.Run(run), v.Shard(run, "main", 0))
		if text := fmt.Sprintf("node %s could run it, but is unreachable; no available node meets the constraint name = %[1]s (0 of 1 match)", node); cause.Text != text {
			t.Fatalf("got %q, want %q", cause.Text, text)
		}
		cause.Text = "changed by the caller"
	}
	if examined != 2 {
		t.Errorf("the absent nodes were examined %d times for two reasons", examined)
	}
}
