package expr

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// withOutput expands the abbreviations OUT and JSON in a source.
var withOutput = strings.NewReplacer("OUT", "tasks.a.output", "JSON", "jsondecode(tasks.a.output)").Replace

func problemsOf(source string) []Problem {
	return new(Checker).CheckTypes(&model.Task{Command: "${expr.0}", Exprs: []model.Expr{{Source: withOutput(source)}}}, nil)
}

func TestTrueConditions(t *testing.T) {
	for source, output := range map[string]string{
		`lookup(JSON, "error", null) == null`:                       `{}`,
		`lookup(JSON, "error", null) == "x"`:                        `{"error": "x"}`,
		`lookup({ a = 1 }, OUT, null) == null`:                      "b",
		`lookup({ a = 1 }, "a", JSON) == 1`:                         "null",
		`lookup(zipmap(["a"], split(",", OUT)), "b", null) == null`: "x",
		`coalesce(lookup(JSON, "a", null), "none") == "none"`:       `{}`,
		`contains([1, 15], tonumber(OUT))`:                          "15",
		`contains([1, "a"], OUT)`:                                   "a",
		`contains([JSON, 1], "a")`:                                  `"a"`,
		`!contains(JSON, 1)`:                                        "[]",
		`contains(["ok", null], JSON)`:                              "null",
		`contains([["a"]], split(",", OUT))`:                        "a",
		`split(",", OUT) == ["a", "b"]`:                             "a,b",
		`sort(JSON) == []`:                                          "[]",
		`toset(JSON) == ["a", "b"]`:                                 `["b", "a"]`,
		`zipmap(["k"], split(",", OUT)) == { k = "a" }`:             "a",
		`JSON == { a = [null] }`:                                    `{"a": [null]}`,
		`JSON.error != ""`:                                          `{"error": {}}`,
	} {
		got, err := evaluated(withOutput(source), "UTC", output)
		if problems := problemsOf(source); got != "true" || len(problems) > 0 {
			t.Errorf("%s with %s is %q: %v %v", source, output, got, err, problems)
		}
	}
}

func TestConditionsThatCannotBeTrueAreRefused(t *testing.T) {
	for _, source := range []string{
		`contains([1, 15], formatdate("D", run.time))`, `contains(split(",", OUT), 1)`, `contains([run.attempt], OUT)`, `contains(OUT, "a")`, `OUT == []`,
	} {
		if len(problemsOf(source)) != 1 {
			t.Errorf("%s is accepted", source)
		}
	}
	for _, output := range []string{"[1]", "[null]", `[["1"]]`} {
		if got, err := evaluated(withOutput(`contains(JSON, "1")`), "UTC", output); err == nil || !strings.Contains(err.Error(), "has no strings") {
			t.Errorf("%s: got %q, %v", output, got, err)
		}
	}
}
