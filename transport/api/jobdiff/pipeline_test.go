package jobdiff

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestChangesShowExpressionsAndFiles(t *testing.T) {
	script := strings.Repeat("# a comment\n", 20)
	before := &model.JobSpec{Files: []model.File{{Name: "a.py", Content: script + "old"}}, Tasks: []model.Task{{
		Name: "t", Other: &model.OtherJob{Job: "x", Params: map[string]string{"n": "${expr.0}"}}, Exprs: []model.Expr{{Source: "params.n + 1"}},
	}}}
	after := &model.JobSpec{Files: []model.File{{Name: "a.py", Content: script + "newer"}}, Tasks: []model.Task{{
		Name: "t", When: "${expr.0}", Other: &model.OtherJob{Job: "y", Params: map[string]string{"n": "${expr.1}"}},
		Exprs: []model.Expr{{Source: "params.n > 0"}, {Source: "params.n + 1"}},
	}}}
	changes, err := Compare(before, after)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range changes {
		got = append(got, Line(c))
	}
	want := []string{
		`file "a.py" content: 243 bytes -> 245 bytes; the first change is in line 21: "old" -> "newer"`,
		`task "t" job: "x" -> "y"`,
		`task "t" when: (none) -> "${params.n > 0}"`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
