package input

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/spf13/pflag"
)

func TestText(t *testing.T) {
	refused := func(offset, line, column int, value string) *Error {
		problem := fmt.Sprintf("the text is not UTF-8: byte %s at offset %d: save it as UTF-8, or convert it with iconv", value, offset)
		return &Error{Offset: offset, Line: line, Column: column, Problem: problem}
	}
	for name, c := range map[string]struct {
		text, want string
		fault      *Error
	}{
		"plain":               {"Köln\r\n", "Köln\r\n", nil},
		"empty":               {"", "", nil},
		"byte-order mark":     {"\uFEFFa", "a", nil},
		"UTF-16":              {"\xFF\xFEj\x00\xF6\x00", "jö", nil},
		"UTF-16, big-endian":  {"\xFE\xFF\x00j", "j", nil},
		"Latin-1":             {"a\nb K\xF6ln", "", refused(5, 2, 4, "0xF6")},
		"Latin-1 with a mark": {"\uFEFF\xF6", "", refused(0, 1, 1, "0xF6")},
		"cut letter":          {"a\xC3", "", refused(1, 1, 2, "0xC3")},
		"UTF-16 without mark": {"j\x00\xF6\x00", "", refused(1, 1, 2, "0x00")},
		"UTF-32":              {"\xFF\xFE\x00\x00j\x00\x00\x00", "", refused(0, 1, 1, "0x00")},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Text([]byte(c.text))
			fault, _ := errors.AsType[*Error](err)
			if string(got) != c.want || !cmp.Equal(fault, c.fault) {
				t.Errorf("got %q, %+v", got, fault)
			}
		})
	}
}

func TestPEMRemovesTheMarkOfEachFile(t *testing.T) {
	if got := string(PEM([]byte("\uFEFFa\n\uFEFFb\n"))); got != "a\nb\n" {
		t.Errorf("got %q", got)
	}
}

type item struct {
	Name  string            `json:"name"`
	Span  span              `json:"span"`
	Count int8              `json:"count"`
	Raw   json.RawMessage   `json:"raw"`
	Texts map[string]string `json:"texts"`
	More  []*item           `json:"more"`
}

type span int

func (*span) UnmarshalJSON(b []byte) error {
	if b[0] != '"' {
		return errors.New(string(b) + " has no unit")
	}
	return nil
}

type body struct {
	item
	Items []item `json:"items"`
	Off   bool
}

func TestJSONNamesThePlace(t *testing.T) {
	for text, want := range map[string]string{
		`{"items":[{},` + "\n" + `{"span":60}]}`:            "line 2: items[1].span: 60 has no unit",
		`{"items":[{"more":[null,{"span" : 1}]}]}`:          "line 1: items[0].more[1].span: 1 has no unit",
		`{"texts":{"namee":"x"},` + "\n\n" + `"namee":"x"}`: `line 3: unknown field "namee"`,
		`{"items":[{"namee":"x"}]}`:                         `line 1: items[0]: unknown field "namee"`,
		`{"name":7}`:                                        "line 1: name: expected a string, but this is a number",
		`{"count":300}`:                                     "line 1: count: expected a whole number within the allowed range, but this is a number 300",
		`{"items":{}}`:                                      "line 1: items: expected an array, but this is an object",
		`{"off":"no"}`:                                      "line 1: off: expected true or false, but this is a string",
		`{"texts":{"a":{}}}`:                                "line 1: texts.a: expected a string, but this is an object",
		`{"texts":{"0":true}}`:                              "line 1: texts.0: expected a string, but this is a bool",
		`{"count":1.5}`:                                     "line 1: count: expected a whole number within the allowed range, but this is a number 1.5",
		`[]`:                                                "line 1: expected an object, but this is an array",
		"{\n\"items\": }":                                   "line 2: invalid JSON: invalid character '}' looking for beginning of value",
		`{"items":[`:                                        "line 1: invalid JSON: the input ends in the middle of a value",
		``:                                                  "line 1: the input is empty: send one JSON value",
		"{}\n{}":                                            "line 2: unexpected data after the JSON value: send exactly one value",
		"{\"name\":\n\"K\xF6ln\"}":                          "line 2: the text is not UTF-8: byte 0xF6 at offset 11: save it as UTF-8, or convert it with iconv",
		"\xFF\xFE[\x00]\x00":                                "line 1: expected an object, but this is an array",
		`{"NAME":"x","raw":{"a":1},"more":[{"naem":"x"}]}`: `line 1: more[0]: unknown field "naem"`,

		`{"items":[{"name":"K\ud800ln"}]}`:                `line 1: items[0].name: \ud800 is half of a surrogate pair: write both halves, as in \ud83d\ude00, or the character itself`,
		`{"name":"\\\uDE00\ud83d"}`:                       `line 1: name: \uDE00 is half of a surrogate pair: write both halves, as in \ud83d\ude00, or the character itself`,
		`{"raw":["\ud83d\u0041"]}`:                        `line 1: raw[0]: \ud83d is half of a surrogate pair: write both halves, as in \ud83d\ude00, or the character itself`,
		`{"texts":{"\ud800":""}}`:                         `line 1: texts: one of its keys: \ud800 is half of a surrogate pair: write both halves, as in \ud83d\ude00, or the character itself`,
		"{\"items\":[{\"name\":\"a\",\n\"name\":\"a\"}]}": `line 2: items[0]: the key "name" appears twice in one object: remove one of them`,
		`{"name":"a","n\u0061me":"b"}`:                    `line 1: the key "name" appears twice in one object: remove one of them`,
		`{"name":"a","NAME":"b"}`:                         `line 1: the key "NAME" appears twice in one object: remove one of them`,
		`{"texts":{"a":"1","a":"2"}}`:                     `line 1: texts: the key "a" appears twice in one object: remove one of them`,
		`{"raw":{"a":{"b":1,"b":1}}}`:                     `line 1: raw.a: the key "b" appears twice in one object: remove one of them`,

		`{“name”:"x"}`:             `line 1: invalid JSON: "“" is U+201C, which only looks like '"': write '"'`,
		"{\n\u00A0\"name\":\"x\"}": `line 2: invalid JSON: "\u00a0" is U+00A0 no-break space, which looks like a space or is invisible: replace it with a plain space, or remove it`,
		`{"name":"x"，"off":1}`:     `line 1: invalid JSON: "，" is U+FF0C, which only looks like ',': write ','`,
		`{"name":Köln}`:            `line 1: invalid JSON: invalid character 'K' looking for beginning of value`,
		`{"name":日本}`:              `line 1: invalid JSON: invalid character '日' looking for beginning of value`,

		`{"count":"1KiB"}`: "line 1: count: expected a whole number within the allowed range, but this is a string: in JSON, a size is a number of bytes: write 1024",
		`{"count":"7"}`:    "line 1: count: expected a whole number within the allowed range, but this is a string: write 7, without quotes",
		`{"count":"x"}`:    "line 1: count: expected a whole number within the allowed range, but this is a string",
	} {
		var into body
		if err := JSON([]byte(text), &into); err == nil || err.Error() != want {
			t.Errorf("%q:\ngot  %v\nwant %s", text, err, want)
		}
	}
	var into body
	const good = "\uFEFF{\"name\":\"Köln \\ud83d\\ude00 \\\\ud800\",\"items\":null,\"texts\":{\"a\":\"1\", \"A\":\"\"},\"raw\":{\"b\":-1.5e3,\"B\":[ ]} }\n"
	if err := JSON([]byte(good), &into); err != nil || into.Name != "Köln 😀 \\ud800" {
		t.Errorf("got %+v, %v", into, err)
	}
}

func TestDuration(t *testing.T) {
	const day = 24 * time.Hour
	for text, want := range map[string]time.Duration{
		"1d": day, "2w": 14 * day, "1d12h": 36 * time.Hour, "1w2d": 9 * day, "-1d": -day, "+1d1ns": day + 1, "0.5d": 12 * time.Hour,
		"1.5w": 252 * time.Hour, "12h1d": 36 * time.Hour, "0d": 0, "0": 0, "90m": 90 * time.Minute, "-1h30m": -90 * time.Minute,
		"106751d": 106751 * day,
	} {
		if got, err := Duration(text); err != nil || got != want {
			t.Errorf("%s: %s, %v, want %s", text, got, err, want)
		}
	}
	for text, meant := range map[string]string{
		"1D": `write "1d"`, "1 d": `write "1d"`, "10m ": `write "10m"`, "2\u00A0h": `write "2h"`, "60": `write "60s"`, "１０m": `write "10m"`, "1h\u200B": `write "1h"`, "1H30M": `write "1h30m"`,
		"": "use a number", "d": "use a number", "1d5": "use a number", "1d-5h": "use a number", "1d0": "use a number",
		"--1d": "use a number", "106752d": "use a number", "106751d24h": "use a number", "15251w": "use a number",
		"1 month": "use a number", strings.Repeat("1d", 1e6) + "x": "use a number",
	} {
		got, err := Duration(text)
		if err == nil || got != 0 || !strings.Contains(err.Error(), meant) {
			t.Errorf("%.40q: %s, %v, want an error with %s", text, got, err, meant)
		}
	}
}

func TestFormatSize(t *testing.T) {
	for bytes, want := range map[int64]string{0: "0B", 1025: "1025B", 1536 << 20: "1536MiB", 2 << 40: "2048GiB"} {
		got := FormatSize(bytes)
		if read, _ := Size(got); got != want || read != bytes {
			t.Errorf("FormatSize(%d) = %q, which is read as %d; want %q", bytes, got, read, want)
		}
	}
}

func FuzzDuration(f *testing.F) {
	for _, text := range []string{"1d", "2w", "1w2d3h4m5s6ms7us8ns", "-1.5d", "1D", "", ".d", "1d5", "9223372036854775807ns", "106751d23h47m16.854775807s"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := Duration(text)
		if std, known := time.ParseDuration(text); known == nil && (err != nil || got != std) {
			t.Errorf("%q: %s, %v, and package time has %s", text, got, err, std)
		}
		if err != nil {
			if meant := likely(text); meant != "" && !strings.Contains(err.Error(), meant) {
				t.Errorf("%q: %v", text, err)
			}
			return
		}
		if again, err := Duration(got.String()); err != nil || again != got {
			t.Errorf("%q: %s is read as %s, %v", text, got, again, err)
		}
		if !strings.HasPrefix(text, "-") && got < 0 || got == math.MinInt64 && !strings.HasPrefix(text, "-") {
			t.Errorf("%q has overflowed: %s", text, got)
		}
	})
}

func FuzzJSON(f *testing.F) {
	for _, text := range []string{`{"items":[{"span":"1"}]}`, `{"items":[{"span":1}]}`, `{"name":7}`, `{"texts":{"a":1}}`, `{} x`, "\uFEFF{}", "\xFF\xFE", `{"more":[[]]}`, `null`,
		`{"name":"\ud83d\ude00"}`, `{"name":"\ud83d"}`, `{"name":"a","Name":"b"}`, `{"raw":{"a":[1,"x",{}]}, "off" : true }`, `{"count":"1KiB"}`, `{“`} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var into body
		err := JSON(text, &into)
		if err == nil {
			text = Decode(text)
			if !utf8.Valid(text) {
				t.Errorf("%q was accepted", text)
			}
			if replaced := "\uFFFD"; strings.Contains(into.Name, replaced) && !strings.Contains(strings.ToLower(string(text)), `\ufffd`) && !strings.Contains(string(text), replaced) {
				t.Errorf("%q was changed to %q", text, into.Name)
			}
			return
		}
		if e, ok := errors.AsType[*Error](err); !ok || e.Line < 1 || e.Column < 1 || e.Offset < 0 || e.Offset > len(text) || e.Problem == "" {
			t.Errorf("%q: %#v", text, err)
		}
	})
}

func TestFindLookAlike(t *testing.T) {
	for text, want := range map[string]LookAlike{
		"0\u00A02 * * *": {1, "\u00A0", true, "is U+00A0 no-break space, which looks like a space or is invisible: replace it with a plain space, or remove it"},
		"a\uFEFF":        {1, "\uFEFF", true, "is U+FEFF byte-order mark, which looks like a space or is invisible: replace it with a plain space, or remove it"},
		"日本 1–5":         {8, "–", false, "is U+2013, which only looks like '-': write '-'"},
		"＊":              {0, "＊", false, "is U+FF0A, which only looks like '*': write '*'"},
		"0 2 *\t* *\r\n": {}, "日本": {}, "": {},
	} {
		if got, ok := FindLookAlike(text); got != want || ok != (want != LookAlike{}) {
			t.Errorf("%q: %+v, want %+v", text, got, want)
		}
	}
}

func TestDurationFlag(t *testing.T) {
	var wait, age time.Duration = 0, time.Hour
	flags := pflag.NewFlagSet("test", pflag.ContinueOnError)
	flags.Var((*DurationFlag)(&wait), "wait", "how long")
	flags.Var((*DurationFlag)(&age), "age", "how old")
	const usage = "      --age duration    how old (default 1h0m0s)\n      --wait duration   how long\n"
	if diff := cmp.Diff(usage, flags.FlagUsages()); diff != "" {
		t.Error(diff)
	}
	if err := flags.Parse([]string{"--wait", "1d12h", "--age=2w"}); err != nil || wait != 36*time.Hour || age != 14*24*time.Hour {
		t.Errorf("%s, %s, %v", wait, age, err)
	}
	if err := flags.Parse([]string{"--wait", "1D"}); err == nil || !strings.Contains(err.Error(), `write "1d"`) || wait != 36*time.Hour {
		t.Errorf("%s, %v", wait, err)
	}
}

// TestJSONIsReadOnce: what holds a value of any form is not decoded again for each level of
// it, in search of what is wrong beside it.
func TestJSONIsReadOnce(t *testing.T) {
	const depth = 5000
	text := []byte(`{"raw":` + strings.Repeat("[", depth) + strings.Repeat("]", depth) + `,"typo":1}`)
	allocs := testing.AllocsPerRun(1, func() {
		if err := JSON(text, &body{}); err == nil || !strings.Contains(err.Error(), `unknown field "typo"`) {
			t.Error(err)
		}
	})
	if allocs > depth {
		t.Errorf("%.0f allocations for %d levels", allocs, depth)
	}
}

func TestLoneHalf(t *testing.T) {
	for quoted, want := range map[string]string{
		`"a\ud83d\ude00\\ud800"`: "", `"\ud800"`: `\ud800`, `"a\uDE00\ud83d"`: `\uDE00`, `"\ud83d\u0041"`: `\ud83d`, "\"\xff\"": "", "\"\xff\\ud800\"": `\ud800`,
	} {
		if got := LoneHalf([]byte(quoted)); got != want {
			t.Errorf("%q: got %q, want %q", quoted, got, want)
		}
	}
}
