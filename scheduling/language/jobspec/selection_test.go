package jobspec

import (
	"fmt"
	"strings"
	"testing"
)

func numberedLines(n int, format string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, format+"\n", i)
	}
	return b.String()
}

func TestSelectionsInALoopTakeLinearTime(t *testing.T) {
	for _, call := range []string{`lookup(local.m, k, "")`, `lookup(local.m, i, run.id)`, `element(local.keys, i + 1)`, `length(local.m)`} {
		checkLinear(t, 1000, func(n int) string {
			return "locals {\nm = {\n" + numberedLines(n, `h%d = "x"`) + "}\nkeys = keys(local.m)\nall = [for i, k in local.keys : " + call + "]\n}\n" + jobWithScript(`"echo ${local.all[0]}"`)
		})
	}
}

// TestSelectorsAgreeWithTheirFunctions relies on the fact that a call with expanded arguments has no selector.
func TestSelectorsAgreeWithTheirFunctions(t *testing.T) {
	result := func(call string) string {
		content, diags := Decode([]Source{{Name: "f", Bytes: []byte(jobWithScript("jsonencode(" + call + ")"))}}, Options{})
		if diags.HasErrors() {
			return "invalid"
		}
		return content.Jobs[0].Tasks[0].Command
	}
	for name := range selectors {
		for _, collection := range []string{`{ a = 1, 3 = null }`, `zipmap(["a"], split(",", "x"))`, `[1, "b"]`, `split(",", "a,b")`, `toset(["a"])`, `[]`, `"ab"`, `null`} {
			for _, rest := range []string{``, `3`, `-1`, `0.5`, `"1"`, `null`, `"a", null`, `"b", null`, `3, 4`, `"a", []`, `[], 1`, `null, 1`} {
				args := "(" + collection + "), " + rest
				if got, want := result(name+"("+args+")"), result(name+"(["+args+"]...)"); got != want {
					t.Errorf("%s(%s) is %s, want %s", name, args, got, want)
				}
			}
		}
	}
}
