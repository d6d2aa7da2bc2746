package expr

import (
	"strings"
	"testing"
)

func TestValuesKeepTheirSpelling(t *testing.T) {
	// A combining accent, decomposed kana and Hangul, and a compatibility ideograph.
	for _, name := range []string{"cafe\u0301", "\u304b\u3099", "\u1112\u1161\u11ab", "\ufa19"} {
		for _, source := range []string{
			`JSON.f`, `chomp(JSON.f)`, `trimspace(" ${JSON.f}")`, `trim(JSON.f, "/")`, `trimprefix(JSON.p, "/")`, `trimsuffix(JSON.f, "/")`, `substr(JSON.p, 1, -1)`,
			`split("/", JSON.p)[1]`, `replace(JSON.p, "/", "")`, `lower(upper(JSON.f))`, `jsondecode(jsonencode(JSON)).f`, `tostring(coalesce("", JSON.f))`,
			`join("", toset(sort(distinct(reverse(flatten(concat([JSON.f], [])))))))`, `element(slice(values(merge(JSON, {})), 0, 1), 0)`,
			`keys(zipmap([JSON.f], [1]))[0]`, `keys(JSON.m)[0]`, `lookup(JSON, "f", null)`, `split("\"", OUT)[3]`,
		} {
			output := strings.ReplaceAll(`{"f": "N", "m": {"N": 1}, "p": "/N"}`, "N", name)
			if got, err := evaluated(withOutput(source), "UTC", output); got != name {
				t.Errorf("%s is %+q, %v; want %+q", source, got, err, name)
			}
		}
	}
}

func TestResultsAreExactOrFail(t *testing.T) {
	const mixed = "{\"title\": \"\u00e9t\u00e9\", \"f\": \"e\u0301.csv\"}"
	for _, c := range []struct{ source, output, want string }{ // an empty result stands for an error
		{`JSON`, `"e\u0301"`, "e\u0301"},
		{`keys(JSON)[0]`, `{"e\u0301": 1}`, "e\u0301"},
		{`urlencode(OUT)`, "e\u0301", "e%CC%81"},
		{`upper(OUT)`, "e\u0301", "E\u0301"},
		{`OUT == "\u00e9" ? "${OUT}\u00e9" : "no"`, "e\u0301", "e\u0301\u00e9"},
		{`"e${OUT}"`, "\u0301", "e\u0301"},
		{`"${JSON.title}/${JSON.f}"`, mixed, "\u00e9t\u00e9/e\u0301.csv"},
		{`trimsuffix(JSON.f, ".csv")`, mixed, ""},
		{`join("/", ["\u00e9", OUT])`, "e\u0301", ""},
		{`JSON[0]`, `["e\u0301", "\u00e9"]`, ""},
		{`JSON[0]`, `["caf\udce9", "ok"]`, ""},
		{`JSON[1]`, `["caf\udce9", "ok"]`, "ok"},
		{`JSON`, "12345678901234567890123456789.123456789", "12345678901234567890123456789.123456789"},
	} {
		got, err := evaluated(withOutput(c.source), "UTC", c.output)
		if got != c.want || c.want == "" && (err == nil || !strings.Contains(err.Error(), "cannot be kept exact")) {
			t.Errorf("%s with %+q is %+q, %v; want %+q", c.source, c.output, got, err, c.want)
		}
	}
}
