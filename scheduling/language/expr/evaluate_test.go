package expr

import (
	"errors"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

const secretValue = "hunter2-hunter2"

// evaluated returns the text of an expression in a run for 2026-03-04 07:30 in Tokyo. Every output is the given text.
func evaluated(source, zoneName, output string) (string, error) {
	compiled, err := Compile(source)
	if err != nil {
		return "", err
	}
	zone, err := Zone(zoneName)
	if err != nil {
		return "", err
	}
	scope := Scope{Run: &model.Run{CreatedAt: model.At(time.Unix(1772577000, 5))}, Zone: zone, Value: func(name string) (string, error) {
		if _, isSecret := model.SecretReference(name); isSecret {
			return secretValue, nil
		}
		return output, nil
	}}
	scope.Mask = func(text string) string { return strings.ReplaceAll(text, secretValue, "(redacted)") }
	return NewEvaluator(&model.Task{Exprs: []model.Expr{compiled}}, scope).Text("env", "${expr.0}")
}

func TestDates(t *testing.T) {
	const newYork = "America/New_York"
	for _, c := range []struct{ zone, source, want string }{
		{newYork, `dateadd("2026-03-09T00:15:00-04:00", -1, "day")`, "2026-03-08T00:15:00-05:00"},
		{newYork, `timeadd("2026-03-09T00:15:00-04:00", "-24h")`, "2026-03-07T23:15:00-05:00"},
		{newYork, `dateadd("2026-03-07 02:30", 1, "day")`, "2026-03-08T03:00:00-04:00"},  // a skipped time
		{newYork, `dateadd("2026-11-02 01:30", -1, "day")`, "2026-11-01T01:30:00-04:00"}, // a repeated time
		{newYork, `datefloor("2026-11-01T01:30:00-05:00", "hour")`, "2026-11-01T01:00:00-05:00"},
		{"America/Santiago", `datefloor("2026-09-06T12:00:00-03:00", "day")`, "2026-09-06T01:00:00-03:00"}, // it has no midnight
		{"Asia/Kolkata", `datefloor("2026-03-01T00:00:00Z", "hour")`, "2026-03-01T05:00:00+05:30"},
		{"UTC", `dateadd("2028-01-31", 1, "month")`, "2028-02-29T00:00:00Z"},
		{"UTC", `dateadd("2028-02-29", -1, "year")`, "2027-02-28T00:00:00Z"},
		{"UTC", `datefloor("2027-01-03", "week")`, "2026-12-28T00:00:00Z"},
		{"UTC", `datefloor("2026-12-31", "quarter")`, "2026-10-01T00:00:00Z"},
		{"Asia/Tokyo", `unixtime("1970-01-02")`, "54000"},
	} {
		if got, err := evaluated(c.source, c.zone, ""); got != c.want || err != nil {
			t.Errorf("%s in %s is %q, %v; want %q", c.source, c.zone, got, err, c.want)
		}
	}
}

func TestTheDatesOfTheManual(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/expressions.md")
	rows := regexp.MustCompile("(?m)^\\| `(.*run\\.original_time.*)` \\| `(.*)` \\|$").FindAllStringSubmatch(string(page), -1)
	if err != nil || len(rows) == 0 {
		t.Fatalf("no examples: %v", err)
	}
	for _, row := range rows {
		if got, err := evaluated(row[1], "Asia/Tokyo", ""); got != row[2] || err != nil {
			t.Errorf("%s is %q, %v; the manual says %q", row[1], got, err, row[2])
		}
	}
}

func TestCompileRefuses(t *testing.T) {
	for _, source := range []string{
		`[for x in split(",", tasks.a.output) : x]`, `"%{for x in [1]}a%{endfor}"`, `range(3)`, `format("%s", run.id)`, `file("x")`, `var.x`, `run.nothing`,
		`upper(secret("a"))`, `secret("a") == "x"`, `{ a = 1 }[secret("a")]`, `secret(run.id)`, `length([true ? secret("a") : ""])`,
		strings.Repeat("run.attempt + ", MaxNodes) + "1", strings.Repeat("(", 5000) + "1" + strings.Repeat(")", 5000), `1 +`,
	} {
		if _, err := Compile(source); err == nil {
			t.Errorf("%.60s is accepted", source)
		}
	}
}

func TestErrorsNameTheExpressionAndItsValues(t *testing.T) {
	large, fractions := strings.Repeat("x", 100_000), "["+strings.Repeat("1e-600,", 1000)+"1]"
	for _, c := range []struct{ source, output, want string }{
		{`jsondecode(tasks.a.output).digest`, `{"other": 1}`, "tasks.a.output is `{\"other\": 1}`"},
		{`dateadd(tasks.a.output, 1, "day")`, "soon", "not a time"},
		{`jsondecode(tasks.a.output)`, "null", "The result is null"},
		{`replace(tasks.a.output, "x", tasks.a.output)`, large, "more than"},
		{`length("${tasks.a.output}${tasks.a.output}")`, large, "more than"},
		{`length(split("", tasks.a.output))`, large, "more than"},
		{`jsondecode(tasks.a.output)`, strings.Repeat("[", 50_000), "deep"},
		{`jsondecode(tasks.a.output)`, `["` + strings.Repeat("]", 1000) + `",` + strings.Repeat("[", 1000), "deep"},
		{`length(distinct(jsondecode(tasks.a.output)))`, fractions, "too expensive"},
		{`jsondecode(tasks.a.output) == jsondecode(tasks.a.output)`, fractions, "too expensive"},
		{`contains(jsondecode(tasks.a.output), tonumber("1e-600"))`, "[" + strings.Repeat("0.5,", 1000) + "1]", "too expensive"},
		{`!contains(["ok"], jsondecode(tasks.a.output).status)`, `{"status": null}`, "was given null"},
		{`formatdate("YYYYMMDDHH", run.time)`, "", "write hh"},
		{`formatdate("%Y", run.time)`, "", "strftime"},
		{`jsondecode(tasks.a.output).n != 0`, `{"n": "0"}`, "compares a string with a number"},
		{`jsondecode(tasks.a.output).n`, "}", "only the last line"},
		{`tonumber(upper(tasks.a.output))`, secretValue, `"…"`},
		{`tostring(tonumber(tasks.a.output))`, "1e999999999", "range"},
		{`"${secret("a")}${1 / tonumber(tasks.a.output)}"`, "0", "The divisor is zero"},
	} {
		_, err := evaluated(c.source, "UTC", c.output)
		failed, ok := errors.AsType[*Error](err)
		if !ok || failed.Source != c.source || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), secretValue) || len(err.Error()) > 1500 {
			t.Errorf("%s: got %.600v, want an error with %q", c.source, err, c.want)
		}
	}
}

func TestOrdinaryJSONIsWithinTheLimits(t *testing.T) {
	output := "\uFEFF" + `{"log": "\"` + strings.Repeat("[0m", 100) + `", "samples": [` + strings.Repeat("0.1,", 9999) + `0.5]}`
	if got, err := evaluated(`"${length(jsondecode(tasks.a.output).samples)} ${jsondecode(tasks.a.output).samples[9999]} ${jsondecode(tasks.a.output) != null}"`,
		"UTC", output); got != "10000 0.5 true" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestCheckingTypesComputesNothing(t *testing.T) {
	compiled, err := Compile(`1 / length(replace(substr(dateadd("2026-01-01", 0, "day"), 0, 1), "2", ""))`)
	if problems := new(Checker).CheckTypes(&model.Task{Command: "${expr.0}", Exprs: []model.Expr{compiled}}, nil); err != nil || len(problems) > 0 {
		t.Errorf("the divisor was computed: %v, %v", problems, err)
	}
}

// TestNoArgumentMakesAFunctionPanic gives each function and operator every pair of some awkward values.
func TestNoArgumentMakesAFunctionPanic(t *testing.T) {
	values := []string{"null", "[null]", `{"a": null}`, "[]", `""`, "-1.5", "true", `[[1], "a"]`}
	if testing.Short() {
		values = values[:4]
	}
	forms := []string{"A == B", "A < B", "A % B", "A && B", "!A", "-A", "A ? B : B", "A[B]", `"x${A}"`, "[A, B]"}
	for _, name := range FunctionNames() {
		forms = append(forms, name+"(A)", name+"(A, B)", name+"(A, B, B)")
	}
	for _, form := range forms {
		source := strings.NewReplacer("A", "jsondecode(tasks.a.output)[0]", "B", "jsondecode(tasks.a.output)[1]").Replace(form)
		for i := range len(values) * len(values) {
			output := "[" + values[i/len(values)] + "," + values[i%len(values)] + "]"
			if _, err := evaluated(source, "UTC", output); err != nil && strings.Contains(err.Error(), "inside the HCL library") {
				t.Errorf("%s with %s: %v", form, output, err)
			}
		}
	}
}

func TestEscapePreservesAnyText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringOf(rapid.RuneFrom([]rune("$%{}~\"\\\n\r\t aé日"))).Draw(t, "text")
		if got, err := evaluated(`"`+Escape(text)+`${tasks.a.output}`+Escape(text)+`"`, "UTC", "|"); got != norm.NFC.String(text+"|"+text) || err != nil {
			t.Fatalf("got %q, %v", got, err)
		}
	})
}

// FuzzEvaluate checks that no source and no output makes the evaluation panic or reveal a secret in an error.
func FuzzEvaluate(f *testing.F) {
	f.Add(`jsondecode(tasks.a.output).a[0] > 1 ? secret("a") : datefloor(run.time, "week")`, `{"a": [2]}`)
	f.Add(`join("-", sort(distinct(split(",", tasks.a.output))))`, "b,a,b")
	f.Add(`"%{if contains(keys(merge(jsondecode(tasks.a.output), {})), "a")}${-tonumber("1") % 3}%{endif}"`, `{"a": null}`)
	f.Fuzz(func(t *testing.T, source, output string) {
		_, err := evaluated(source, "Europe/Berlin", output)
		if err != nil && !strings.Contains(source+output, secretValue) && strings.Contains(err.Error(), secretValue) {
			t.Error(err)
		}
	})
}
