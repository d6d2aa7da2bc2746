package jobdiff

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestChangesShowExpressionsAndFiles(t *testing.T) {
	script := strings.Repeat("# a comment\n", 20)
	before := &model.JobSpec{Files: []model.File{{Name: "a.py", Content: script + "old\n"}}, Tasks: []model.Task{{
		Name: "t", Other: &model.OtherJob{Job: "x", Params: map[string]string{"n": "${expr.0}"}}, Exprs: []model.Expr{{Source: "params.n + 1"}},
	}}}
	after := &model.JobSpec{Files: []model.File{{Name: "a.py", Content: script + "newer\n"}}, Tasks: []model.Task{{
		Name: "t", When: "${expr.0}", Other: &model.OtherJob{Job: "y", Params: map[string]string{"n": "${expr.1}"}},
		Exprs: []model.Expr{{Source: "params.n > 0"}, {Source: "params.n + 1"}},
	}}}
	changes, err := Compare(before, after)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range changes {
		for _, line := range Details(c) {
			got = append(got, line.Sign+line.Text)
		}
	}
	want := []string{
		`file "a.py" content:`, "  @@ -19,3 +19,3 @@", " # a comment", " # a comment", "-old", "+newer",
		`task "t" job: "x" -> "y"`,
		`task "t" when: (none) -> "${params.n > 0}"`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestDetailsShowAChangeAtTheEndOfALongLine(t *testing.T) {
	for _, length := range []int{100, 5000} {
		start := strings.Repeat("数", length)
		for _, c := range []api.SpecChange{
			{Path: `file "a" content`, Old: start + "amount", New: start + "refund"},
			{Path: `task "t" command`, Old: "a\n" + start + "amount\n", New: "b\n" + start + "refund\n"},
			{Path: `task "t" args`, Old: []string{start, "amount"}, New: []string{start, "refund"}},
		} {
			details := Details(c)
			for sign, word := range map[string]string{"-": "amount", "+": "refund"} {
				shows := func(line DetailLine) bool {
					return line.Sign == sign && strings.Contains(line.Text, word) && len(line.Text) < 500 && utf8.ValidString(line.Text)
				}
				if !slices.ContainsFunc(details, shows) {
					t.Errorf("%s: no short line has %s%s: %v", c.Path, sign, word, details)
				}
			}
		}
	}
}
