package placement

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestJobsShareRulesOnlyIfTheyAskTheSame(t *testing.T) {
	book := NewRuleBook()
	rulesOf := func(change func(*model.JobSpec)) *Rules {
		spec := model.JobSpec{Namespace: "a", Tasks: []model.Task{{Name: "t"}}}
		spec.Constraints = []model.Constraint{{Attribute: "label.site", Value: "near"}}
		change(&spec)
		return book.share(compileRules(&spec, &spec.Tasks[0]))
	}
	first := rulesOf(func(*model.JobSpec) {})
	if rulesOf(func(s *model.JobSpec) { s.Name = "other" }) != first {
		t.Error("two jobs with the same constraint have separate rules, so each searches all nodes")
	}
	for name, change := range map[string]func(*model.JobSpec){
		"namespace":    func(s *model.JobSpec) { s.Namespace = "b" },
		"value":        func(s *model.JobSpec) { s.Constraints[0].Value = "far" },
		"region":       func(s *model.JobSpec) { s.Region = "eu" },
		"affinity":     func(s *model.JobSpec) { s.Tasks[0].Affinities = []model.Affinity{{Constraint: s.Constraints[0]}} },
		"max_per_node": func(s *model.JobSpec) { s.Tasks[0].MaxPerNode = 1 },
	} {
		if rulesOf(change) == first {
			t.Errorf("a job with another %s has the same rules", name)
		}
	}
}
