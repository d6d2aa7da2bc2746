package jobspec

import (
	"strings"
	"testing"
)

func TestARefusalIsShort(t *testing.T) {
	long := strings.Repeat("x", 900_000)
	for name, attribute := range map[string]string{
		"a long line":    `timeout = "` + long + `"`,
		"a long comment": `wrong = 1 # ` + long,
		"a long name":    long + ` = 1`,
		"a long symbol":  `timeout = ` + long,
		"a long driver":  `driver = "` + long + `"`,
		"many lines":     "timeout = <<E\n" + strings.Repeat("x\n", 100_000) + "E",
	} {
		sources := []Source{{Name: "j.hcl", Bytes: []byte("job \"j\" {\ntask \"t\" {\ncommand = \"true\"\n" + attribute + "\n}\n}\n")}}
		_, diags := Decode(sources, Options{})
		var out strings.Builder
		if err := Write(&out, diags, sources, 0, false); err != nil || !strings.Contains(out.String(), "j.hcl:4:") || out.Len() > 2*maxExcerpt {
			t.Errorf("%s: got %v and %d bytes: %.200s", name, err, out.Len(), out.String())
		}
	}
}
