package expr

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// urlWith expands a url in which params.v has a value. source is that of ${expr.0}.
func urlWith(text, source, value string) (string, error) {
	scope := Scope{Run: &model.Run{Params: map[string]string{"v": value}}, Zone: time.UTC}
	return NewEvaluator(&model.Task{Exprs: []model.Expr{{Source: source}}}, scope).Text("url", text)
}

func checkURL(t *testing.T, text, source, value, want string) {
	t.Helper()
	got, err := urlWith(text, source, value)
	_, final := errors.AsType[*Error](err)
	if got != want || want == "" && (!final || !strings.Contains(err.Error(), "urlencode")) {
		t.Errorf("%s %s with %q is %q, %v; want %q", text, source, value, got, err, want)
	}
}

func TestValuesInAURL(t *testing.T) {
	for _, c := range []struct{ url, value, want string }{ // an empty result stands for an error
		{"http://h/V?dry_run=1", "a#1", "http://h/a%231?dry_run=1"},
		{"http://h/V", "a#1", "http://h/a%231"},
		{"http://h/?q=V&n=1", "R&D", "http://h/?q=R%26D&n=1"},
		{"http://h/?q=V", "&c", "http://h/?q=%26c"},
		{"http://h/?q=V", "100% sure?", "http://h/?q=100%25%20sure?"},
		{"http://h/?t=V", "2026-03-01T00:00:00+09:00", "http://h/?t=2026-03-01T00:00:00%2B09:00"},
		{"http://h/?t=V", "07:30 +0545", "http://h/?t=07:30%20%2B0545"},
		{"http://h/?t=V", "+09:00", "http://h/?t=%2B09:00"},
		{"V", "http://h/?t=07:30:00.5+09:00&a", "http://h/?t=07:30:00.5%2B09:00&a"},
		{"http://h/V?dry_run=1", "a?b", ""},
		{"http://h/V/archive", "why?", ""},
		{"V?dry_run=1", "http://h/a#1", ""},

		{"V", "http://h/a%2Fb?q=a+b&c#top", "http://h/a%2Fb?q=a+b&c#top"},
		{"V/a", "http://h/base", "http://h/base/a"},
		{"V/case", "http://h/index.php?/api/v2", "http://h/index.php?/api/v2/case"},
		{"V/sync", "http://h/?r=api", "http://h/?r=api/sync"},
		{"V/archive", "http://h/7?token=a/b", ""},
		{"V&b=2", "http://h/?a=1", "http://h/?a=1&b=2"},
		{"V1", "http://h/?a=", "http://h/?a=1"},
		{"http://hV", "/a/b?c=1&d", "http://h/a/b?c=1&d"},
		{"http://h/?V", "a=1&b", "http://h/?a=1&b"},
		{"http://h/?id=V", "1&id=2", "http://h/?id=1&id=2"},
		{"http://h/?a=1V", "&verbose", "http://h/?a=1&verbose"},
		{"http://h/?q=V#top", "R%26D+2026-03-01+09:00", "http://h/?q=R%26D+2026-03-01+09:00#top"},
	} {
		template := strings.Replace(c.url, "V", "${params.v}", 1)
		checkURL(t, template, "", c.value, c.want)
		checkURL(t, "${expr.0}", `params.v != "" ? "`+template+`" : ""`, c.value, c.want)
	}
}

func TestFunctionsInAURL(t *testing.T) {
	checkURL(t, "http://h/${expr.0}?q=${expr.0}", "urlencode(params.v)", "a/b +&=?#%41é", "http://h/a%2Fb%20%2B%26%3D%3F%23%2541%C3%A9?q=a%2Fb%20%2B%26%3D%3F%23%2541%C3%A9")
	checkURL(t, "${expr.0}", `jsondecode(params.v)`, `"http://h/#top"`, "http://h/#top")
	for _, value := range []string{"a#1", "a?b"} {
		checkURL(t, "${expr.0}", `join("", ["http://h/", params.v, "?dry_run=1"])`, value, "")
		checkURL(t, "${expr.0}", `coalesce("", "http://h/${params.v}?dry_run=1")`, value, "")
	}
}

func TestRequestURL(t *testing.T) {
	for address, want := range map[string]string{"http://h": "http://h?", "http://h/?": "http://h/?", "http://h/?z=a+b#top": "http://h/?z=a+b&"} {
		if got := RequestURL(&model.HTTPCall{URL: address, Query: map[string]string{"q[]": "R&D +1", "a": ""}}); got != want+"a=&q%5B%5D=R%26D%20%2B1" {
			t.Errorf("%s: got %s", address, got)
		}
	}
}

func TestOnlyACallOfURLEncodeNeedsItsFormat(t *testing.T) {
	for source, want := range map[string]bool{
		`upper(urlencode(run.id))`: true, `run.id == "" ? urlencode("a b") : ""`: true, `run.id == "" ? "print(urlencode(x))" : ""`: false,
	} {
		compiled, err := Compile(source)
		spec := model.JobSpec{Tasks: []model.Task{{Exprs: []model.Expr{compiled}}}}
		if err != nil || model.FeatureURLEncoding.InFormat(spec.Format()) != want {
			t.Errorf("%s needs format %d: %v", source, spec.Format(), err)
		}
	}
}
