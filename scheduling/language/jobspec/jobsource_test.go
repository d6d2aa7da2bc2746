package jobspec

import (
	"bytes"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func decodeSource(t *testing.T, file string) (string, *model.JobSpec) {
	t.Helper()
	content, diags := Decode([]Source{{Name: "a.hcl", Bytes: []byte(file)}}, Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return content.Sources[0].Text, &content.Jobs[0]
}

func jobAround(inner string) string {
	return "# above\njob \"a\" {\n  task \"t\" { command = \"/bin/true\" } // beside\n" + inner + "}\n"
}

func TestSourceIsTheBlock(t *testing.T) {
	block := jobAround("")
	for _, file := range []string{block, "\uFEFF" + strings.ReplaceAll(block, "\n", "\r\n"), "# head\n\n" + block + "# foot", "locals { a = 1 }\n" + block} {
		if text, _ := decodeSource(t, string(NewSource("", []byte(file)).Bytes)); text != block {
			t.Errorf("of %q: %q", file, text)
		}
	}
}

func TestMaskSource(t *testing.T) {
	const hook = "{\n on = [\"failure\"]\n url = \"http://127.0.0.1/\"\n"
	notify := func(s string) string { return jobAround(`notify "webhook" ` + hook + s + "\n}\n") }
	for name, c := range map[string]struct {
		file     string
		verified bool
	}{
		"plain":       {notify(`secret = "hunter2"`), true},
		"escaped":     {notify(`secret="hunt\u0065r2"`), true},
		"computed":    {notify("secret = (\njoin(\"\", [\"hunt\", # hunt\n\"er2\"])\n)"), true},
		"condition":   {notify(`secret = true ? "hunter2" : ("hunter3")`), true},
		"heredoc":     {notify("secret = <<-X\n  hunter2\n  hunter3\n  X"), true},
		"in comments": {notify("secret = \"hunter2\" # is hunter2\n/* secret = \"hunter1\" */\n# secret = <<X\n# hunter0\n# X"), true},
		"only old":    {notify(`# secret = "hunter1"`), true},
		"variable":    {"variable \"s\" { default = \"hunter2\" }\n" + notify(`secret = var.s`), true},
		"mixed":       {notify(`secret = "hunter${secret("K")}"`), true},
		"by name":     {notify(`secret = secret("K")`), true},
		"dynamic":     {jobAround("dynamic \"notify\" {\n for_each = [\"hunt\"]\n labels = [\"webhook\"]\n content " + hook + "secret = \"${notify.value}er2\"\n}\n}\n"), false},
	} {
		t.Run(name, func(t *testing.T) {
			text, spec := decodeSource(t, c.file)
			masked := MaskSource(text, spec)
			if strings.Contains(masked, "hunt") || !strings.Contains(masked, "// beside") || MaskSource(masked, spec) != masked {
				t.Errorf("masked:\n%s", masked)
			}
			if verified := VerifySource(masked, spec); verified != c.verified {
				t.Errorf("verified %t:\n%s", verified, masked)
			}
		})
	}
	text, spec := decodeSource(t, notify(`secret = "hunter2"`))
	for _, other := range []string{`{"secret": "hunter2"}`, "locals { s = \"hunt\" }\n" + text, jobAround("description = \"hunter2\"\n")} {
		if masked := MaskSource(other, spec); masked != "" {
			t.Errorf("kept %q", masked)
		}
	}
}

func TestVerifySource(t *testing.T) {
	text, spec := decodeSource(t, jobAround(""))
	for other, want := range map[string]bool{
		text: true,
		strings.Replace(text, `"/bin/true"`, "var.command", 1): false,
		strings.Replace(text, "true", "false", 1):              false,
		strings.Replace(text, `"a"`, `"b"`, 1):                 false,
		"job {":                                                false,
	} {
		if VerifySource(other, spec) != want {
			t.Errorf("verified is not %t:\n%s", want, other)
		}
	}
}

func TestSourcesOfTheExamplesAreKept(t *testing.T) {
	files, err := ReadFiles([]string{"../../../docs/examples"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		content, _ := Decode([]Source{file}, Options{})
		for i, source := range content.Sources {
			var stored model.JobVersion
			stored.SetSpec(content.Jobs[i].WithDefaults())
			if MaskSource(source.Text, stored.Spec()) == "" && !bytes.Contains(file.Bytes, []byte(`dynamic "job"`)) {
				t.Errorf("%s: the block of %s is refused", file.Name, content.Jobs[i].Name)
			}
		}
	}
}
