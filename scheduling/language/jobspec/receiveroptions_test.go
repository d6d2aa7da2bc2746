package jobspec

import (
	"strings"
	"testing"
)

func TestBadReceiverOptions(t *testing.T) {
	for _, c := range []struct{ kind, attribute, want string }{
		{"slack", `language = "cn"`, "zh"},
		{"slack", `timezone = "Asia/Beijing"`, "not a known time zone"},
		{"slack", `repeat_interval = "10s"`, "is outside"},
		{"alertmanager", `repeat_interval = "1h"`, "does not accept this attribute"},
	} {
		src := Source{Name: "a.hcl", Bytes: []byte("receiver \"" + c.kind + "\" \"ops\" {\n  url = \"https://hooks.example\"\n  " + c.attribute + "\n}\n")}
		_, diags := Decode([]Source{src}, Options{})
		if len(diags) != 1 || diags[0].Subject.Start.Line != 3 || !strings.Contains(diags[0].Detail, c.want) {
			t.Errorf("%s with %s: got %v, want one error in line 3 with %q", c.kind, c.attribute, diags, c.want)
		}
	}
}
