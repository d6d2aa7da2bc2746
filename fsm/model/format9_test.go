package model

import (
	"errors"
	"strings"
	"testing"
)

func TestPartsOfAJobThatNeedFormat9(t *testing.T) {
	for name, edit := range map[string]func(*JobSpec){
		"sensitive":         func(s *JobSpec) { s.Tasks[0].Sensitive = true },
		"free_text":         func(s *JobSpec) { s.Params = []Param{{Name: "p", FreeText: true}} },
		"run.original_time": func(s *JobSpec) { s.Tasks[0].Args = []string{"${run.original_time}"} },
		"not in depends_on": func(s *JobSpec) { s.Tasks[2].RunIf = RunIfNoneFailed },
		"output of a task":  func(s *JobSpec) { s.Tasks[2].Shards = &Shards{ItemsFrom: "a"} },
	} {
		spec := &JobSpec{Tasks: []Task{{Name: "a"}, {Name: "b", DependsOn: []string{"a"}}, {Name: "c", DependsOn: []string{"b"}, Args: []string{"${tasks.a.output}"}}}}
		older := &Settings{Format: 8}
		if err := older.CheckSpec(spec); err != nil {
			t.Fatal(err)
		}
		edit(spec)
		if err := older.CheckSpec(spec); !errors.Is(err, ErrFormat) || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestTheStrictestOverlapPolicyApplies(t *testing.T) {
	policies := []string{OverlapForbid, OverlapQueue, OverlapReplace, OverlapAllow}
	for i, first := range policies {
		for j, last := range policies {
			spec := JobSpec{Schedules: []Schedule{{Overlap: first}, {Overlap: last}}}
			if spec.Overlap() != policies[min(i, j)] || last != OverlapAllow && spec.OverlapIn(8) != last {
				t.Errorf("%s and %s give %s, and %s in format 8", first, last, spec.Overlap(), spec.OverlapIn(8))
			}
		}
	}
}

func TestSizeOfParams(t *testing.T) {
	spec := JobSpec{Params: []Param{{Name: "a"}, {Name: "b"}}}
	for sizes, fits := range map[[2]int]bool{{100 << 10, 28 << 10}: true, {100 << 10, 28<<10 + 1}: false, {128 << 10, 0}: false} {
		given := map[string]string{"a": strings.Repeat("x", sizes[0]), "b": strings.Repeat("x", sizes[1])}
		if _, err := spec.ResolveParams(given); (err == nil) != fits {
			t.Errorf("%v: %v", sizes, err)
		}
		if err := (&Settings{Format: 8}).CheckParamSize(given); !errors.Is(err, ErrFormat) {
			t.Errorf("%v in format 8: %v", sizes, err)
		}
	}
}

func TestFreeTextIsFreeOnlyAsAnArgument(t *testing.T) {
	for attribute, uses := range usesByAttribute {
		for _, u := range uses {
			spec := JobSpec{Params: []Param{{Name: "p", FreeText: true}}, Tasks: []Task{u.task}}
			isArgument := attribute == "args" && !u.task.readsItemsFile()
			if err := spec.CheckCode(map[string]string{"p": u.refused}); u.refused != "" && (err == nil) != isArgument {
				t.Errorf("%q in %s: %v", u.refused, attribute, err)
			}
		}
	}
}

func TestAnOperatorCannotChooseWhoGetsASensitiveOutput(t *testing.T) {
	for _, sensitive := range []bool{false, true} {
		use := request(HTTPCall{URL: "https://" + param + "/", Body: "${tasks.login.output}"})
		spec := JobSpec{Params: []Param{{Name: "p"}}, Tasks: []Task{{Name: "login", Sensitive: sensitive}, use}}
		if err := spec.CheckCode(map[string]string{"p": "mine.example"}); (err != nil) != sensitive {
			t.Errorf("sensitive = %v: %v", sensitive, err)
		}
		use.HTTP.URL = "${tasks.login.output}"
		if err := spec.CheckCode(map[string]string{"p": "2026-01-01"}); err != nil {
			t.Errorf("a param beside a signed link: %v", err)
		}
	}
}

func TestASensitiveValueInAParameterThatIsAURL(t *testing.T) {
	for _, c := range []struct{ sensitive, whole, allowed bool }{{false, false, true}, {true, true, true}, {true, false, false}} {
		task, link := request(HTTPCall{URL: param}), "https://mine.example/?t=token"
		in := &Inputs{
			Run: &Run{HasSensitive: c.sensitive, Params: map[string]string{"p": link}}, Params: []Param{{Name: "p"}},
			HasSecret: func(string) bool { return true }, IsSecret: func(string) bool { return c.whole },
		}
		err := task.CheckComputed(&task, in, func(name string) []Piece { return []Piece{{Text: link, From: []string{name}}} })
		if (err == nil) != c.allowed {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
