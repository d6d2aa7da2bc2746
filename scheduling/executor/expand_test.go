package executor

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

func secretByName(_ *fsm.View, _, name string) (string, error) { return "s3cret-" + name, nil }

func testScope() *scope {
	return &scope{
		view:  nodestate.Full{Store: fsm.NewStore(nil), OpenSecret: secretByName}.Read(),
		run:   &model.Run{ID: "R", Job: "j", Namespace: "ns", Version: 3, ScheduledAt: 1e9, Trigger: "after", UpstreamRunID: "U", Params: map[string]string{"day": "${run.id}"}},
		shard: &model.Shard{RunID: "R", Task: "t", Index: 1, Current: model.Attempt{Number: 4}},
		slice: &nodestate.Share{Slice: model.Slice{Index: 1, Count: 3, Start: -5, End: 7, Items: []string{"a", `b"`}}},
		node:  model.Node{ID: "id", Name: "n1", Region: "cn", Zone: "z", Labels: map[string]string{"disk.type": "ssd"}},
	}
}

// TestExpand: what each reference becomes. What a value holds is not expanded
// again.
func TestExpand(t *testing.T) {
	for in, want := range map[string]string{
		"":                         "",
		"plain $HOME $ $$ %{x}":    "plain $HOME $ $$ %{x}",
		"$${run.id}":               "${run.id}",
		"$$${run.id}":              "$${run.id}",
		"${run.id}${run.job}":      "Rj",
		"<${run.namespace}>":       "<ns>",
		"${run.version}":           "3",
		"${run.scheduled_at}":      "1970-01-01T00:00:01Z",
		"${run.trigger}":           "after",
		"${run.upstream_id}":       "U",
		"${run.attempt}":           "4",
		"${shard.index}":           "1",
		"${shard.count}":           "3",
		"${shard.start}":           "-5",
		"${shard.end}":             "7",
		"${shard.items}":           `["a","b\""]`,
		"${node.id}${node.name}":   "idn1",
		"${node.region}":           "cn",
		"${node.zone}":             "z",
		"${node.labels.disk.type}": "ssd",
		"${node.labels.none}":      "",
		"${params.day}":            "${run.id}",
	} {
		got, err := model.ExpandText(in, testScope().value, expr.MaxExpanded)
		if err != nil || got != want {
			t.Errorf("%q: %q, %v; want %q", in, got, err, want)
		}
	}
	for in, want := range map[string]string{
		"${run.what}":        "there is no such value",
		"${}":                "want a reference",
		"${ run.id }":        "want a reference",
		"${run.id":           "want a reference",
		"${params.no}":       "no such param",
		"${tasks.no.output}": "no such task",
		"${a..b}":            "want a reference",
	} {
		if _, err := model.ExpandText(in, testScope().value, expr.MaxExpanded); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", in, err, want)
		}
	}
}

// TestExpandIsBounded: references that repeat a long value end at the bound, over
// all texts of the task together.
func TestExpandIsBounded(t *testing.T) {
	long := strings.Repeat("x", expr.MaxExpanded/2)
	sc := testScope()
	sc.run.ID = long
	if _, err := expandTask(&model.Task{Args: []string{"${run.id}", "${run.id}"}}, sc); err != nil {
		t.Errorf("at the bound: %v", err)
	}
	_, err := expandTask(&model.Task{Args: []string{"${run.id}", "${run.id}"}, Env: map[string]string{"A": "y"}}, sc)
	if err == nil || !strings.Contains(err.Error(), "env: ") {
		t.Errorf("past the bound: %v", err)
	}
	if err := checkExecStrings("argument", []string{"ok", strings.Repeat("x", script.MaxArgument+1)}); err == nil {
		t.Error("an argument that the kernel refuses was taken")
	}
	if err := checkExecStrings("variable", []string{"A=b\x00c"}); err == nil || !strings.Contains(err.Error(), `"A" contains a zero byte`) {
		t.Errorf("a zero byte: %v", err)
	}
}

// TestExpandTaskLeavesTheSpecAlone: the task belongs to the replicated state.
func TestExpandTaskLeavesTheSpecAlone(t *testing.T) {
	task := &model.Task{
		Command: "${run.id}", Args: []string{"${run.id}"}, Env: map[string]string{"A": "${run.id}"}, Dir: "${run.id}",
		HTTP: &model.HTTPCall{URL: "${run.id}", Headers: map[string]string{"H": "${run.id}"}, Body: "${run.id}"},
	}
	before := fmt.Sprintf("%+v %+v", *task, *task.HTTP)
	got, err := expandTask(task, testScope())
	if err != nil {
		t.Fatal(err)
	}
	if after := fmt.Sprintf("%+v %+v", *task, *task.HTTP); after != before {
		t.Errorf("the spec changed: %s", after)
	}
	want := &model.Task{
		Command: "R", Args: []string{"R"}, Env: map[string]string{"A": "R"}, Dir: "R",
		HTTP: &model.HTTPCall{URL: "R", Headers: map[string]string{"H": "R"}, Body: "R"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// FuzzExpand: no text makes it panic or pass its bound, and an escaped text
// comes back as itself.
func FuzzExpand(f *testing.F) {
	for _, s := range []string{"", "${run.id}", "$${", "$$${x}", "${node.labels.a.b}", "${", "a${shard.items}b", "${params.day}$"} {
		f.Add(s)
	}
	const limit = 1000
	f.Fuzz(func(t *testing.T, s string) {
		if got, err := model.ExpandText(s, testScope().value, limit); err == nil && len(got) > limit {
			t.Errorf("%q: %d bytes", s, len(got))
		}
		if strings.HasSuffix(s, "$") || len(s) > limit/2 {
			return
		}
		if got, err := model.ExpandText(model.EscapeText(s), testScope().value, limit); err != nil || got != s {
			t.Errorf("%q escaped comes back as %q, %v", s, got, err)
		}
	})
}

func TestParseItems(t *testing.T) {
	for in, want := range map[string][]string{
		"[]":                               {},
		` ["a", "b\n", 1.0, true] ` + "\n": {"a", "b\n", "1.0", "true"},
		`["\\ud800 \uFFFD"]`:               {`\ud800 ` + "\uFFFD"},
		`["\ud83d\ude00"]`:                 {"\U0001F600"},
		`[null, {"a" : [1, 2]}]`:           {"null", `{"a":[1,2]}`},
	} {
		got, err := expr.ParseList([]byte(in), model.ItemsJSON)
		if err != nil || cmp.Diff(want, got) != "" {
			t.Errorf("%s: %q, %v", in, got, err)
		}
	}
	for in, want := range map[string]string{
		"":                   "expected one JSON array",
		"null":               "found null",
		"[\"K\xf6ln\"]":      "not UTF-8, byte 4 is 0xf6",
		`["a", "K\ud800ln"]`: `item 1 of its output has \ud800, which is half of a surrogate pair`,
		`["\uDE00\ud83d"]`:   `item 0 of its output has \uDE00`,
		`{"a":1}`:            "expected one JSON array",
		`["a"] ["b"]`:        "expected one JSON array",
		`loading` + "\n[]":   "expected one JSON array",
		"[" + strings.Repeat("1,", model.MaxItems) + "1]": "10001 items",
	} {
		if _, err := expr.ParseList([]byte(in), model.ItemsJSON); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: %v, want %q", in, err, want)
		}
	}
}

func TestParseList(t *testing.T) {
	for _, c := range []struct{ format, in, want string }{
		{model.ItemsAuto, "\uFEFFa\r\n\r\n b c \r\n3", `["a" "b c" "3"]`},
		{model.ItemsAuto, "a\rb\r", `["a" "b"]`},
		{model.ItemsAuto, "\uFEFF\r\n[\"a\",\r\n 1]\r\n", `["a" "1"]`},
		{model.ItemsAuto, " \n", `[]`},
		{model.ItemsAuto, "[::1]\n", `items_format = "lines"`},
		{model.ItemsLines, "[::1]\n", `["[::1]"]`},
		{model.ItemsLines, "\xff\xfea\x00", `["a"]`},
		{model.ItemsLines, "caf\xe9", "not UTF-8"},
		{model.ItemsLines, strings.Repeat("x\n", model.MaxItems+1), "10001 items, at most 10000"},
		{model.ItemsJSON, "a\nb", "expected one JSON array"},
	} {
		if got, err := expr.ParseList([]byte(c.in), c.format); !strings.Contains(fmt.Sprintf("%q %v", got, err), c.want) || (err == nil) != (c.want[0] == '[') {
			t.Errorf("%s of %.20q: %.5q, %v; want %s", c.format, c.in, got, err, c.want)
		}
	}
}

func FuzzParseList(f *testing.F) {
	f.Add([]byte("\uFEFFa\r\nb"))
	f.Add([]byte(` ["a", {"b": 1}]`))
	f.Fuzz(func(t *testing.T, in []byte) {
		items, _ := expr.ParseList(in, model.ItemsAuto)
		if len(items) > model.MaxItems || slices.ContainsFunc(items, func(item string) bool { return !utf8.ValidString(item) }) {
			t.Errorf("%q", items)
		}
	})
}

func expandTask(task *model.Task, sc *scope) (*model.Task, error) {
	return sc.expand(&nodestate.Definition{Task: task})
}
