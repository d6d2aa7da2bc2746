package jobspec

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

// TestJSONIsReadAsWritten: what a file holds is the same again after a way through
// JSON, its pools, references and secrets included.
func TestJSONIsReadAsWritten(t *testing.T) {
	paths := append(glob(t, filepath.Join("testdata", "good", "*.hcl")), glob(t, filepath.Join("..", "..", "..", "docs", "examples", "*.hcl"))...)
	for _, path := range paths {
		content, diags := Decode([]Source{readSource(t, path)}, Options{})
		if diags.HasErrors() {
			t.Errorf("%s: %v", path, diags)
			continue
		}
		text, err := json.MarshalIndent(jsonFile{content.Jobs, content.Pools, content.Receivers, content.Calendars, content.Defaults, content.Apps}, "", "  ")
		if err != nil {
			t.Fatal(err)
		}
		again, diags := Decode([]Source{{Name: "j", Bytes: text}}, Options{Namespace: "other"})
		if diff := cmp.Diff(content, again, cmpopts.IgnoreUnexported(Content{}), cmpopts.IgnoreFields(Content{}, "Sources"), cmpopts.EquateEmpty()); diags.HasErrors() || diff != "" {
			t.Errorf("%s: %v\n%s", path, diags, diff)
		}
		if diff := cmp.Diff(content.UnknownPools(), again.UnknownPools()); diff != "" {
			t.Errorf("%s: pools: %s", path, diff)
		}
	}
}

func TestJSONErrors(t *testing.T) {
	const task = `"tasks":[{"name":"t","driver":"noop"}]`
	for name, c := range map[string]struct{ text, want string }{
		"number for a duration": {"{\"jobs\":[\n{\"name\":\"a\",\"timeout\":60,\n" + task + "}]}",
			`j:2,23-23: Invalid JSON; In jobs[0].timeout: 60 has no unit: write "60s".`},
		"dash in a time":   {`{"jobs":[{"schedules":[{"at":["2026–03-01T02:00:00Z"]}]}]}`, `In jobs[0].schedules[0].at[0]: the time "2026–03-01T02:00:00Z" contains an invalid character: "–" is U+2013, which only looks like '-': write '-'.`},
		"size with a unit": {`{"jobs":[{"tasks":[{"memory":"64MiB"}]}]}`, `In jobs[0].tasks[0].memory: expected a whole number within the allowed range, but this is a string: in JSON, a size is a number of bytes: write 67108864.`},
		"half a character": {`{"jobs":[{"tasks":[{"command":"K\ud800ln"}]}]}`, `In jobs[0].tasks[0].command: \ud800 is half of a surrogate pair`},
		"a key twice":      {`{"jobs":[{"name":"a","name":"b"}]}`, `j:1,22-22: Invalid JSON; In jobs[0]: the key "name" appears twice in one object: remove one of them.`},
		"unknown field":    {`{"jobs":[{"namee":"a"}]}`, `j:1,11-11: Invalid JSON; In jobs[0]: unknown field "namee".`},
		"one job alone":    {`{"name":"a"}`, `j:1,2-2: Invalid JSON; Unknown field "name".` + jsonForm},
		"a list":           {`[{"name":"a"}]`, `j:1,1-1: Invalid JSON; Expected an object, but this is an array.` + jsonForm},
		"Latin-1":          {"{\"jobs\":[{\"name\":\"\xF6\"}]}", `j:1,19-19: Invalid JSON; The text is not UTF-8: byte 0xF6 at offset 18: save it as UTF-8, or convert it with iconv.`},
		"no job":           {`{"jobs":[]}`, `j:1,1-1: No jobs; There is no job in this file, so there is nothing to apply.` + jsonForm},
		"wrong job":        {"\uFEFF{\"jobs\":[\n  {\"name\":\"a\"," + task + "},\n  {\"name\":\"b\"}]}", `j:3,3-3: Invalid value; Job b: task: a job needs at least one task block.`},
		"cron":             {`{"jobs":[{"name":"a","schedules":[{"cron":"never"}],` + task + `}]}`, `j:1,10-10: Invalid schedule; Job a: `},
		"twice":            {`{"jobs":[{"name":"a",` + task + `},{"name":"a",` + task + `}]}`, `There is already a job "a", at j:1,10.`},
		"pool":             {`{"pools":[{"name":"p","limit":0}]}`, `j:1,11-11: Invalid value; Pool p: limit 0 is outside`},
		"null job":         {`{"jobs":[null]}`, `j:1,1-1: Invalid value; Job : name: `},
	} {
		t.Run(name, func(t *testing.T) {
			_, diags := Decode([]Source{NewSource("j", []byte(c.text))}, Options{})
			if len(diags) == 0 || !strings.Contains(diags[0].Error(), c.want) {
				t.Errorf("got  %v\nwant %s", diags, c.want)
			}
		})
	}
}
