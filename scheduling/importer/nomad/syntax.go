package nomad

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// hcl1Forms are the lines that HCL1 accepted and HCL2 does not, with the way to rewrite each.
var hcl1Forms = []struct {
	line lazyregexp.Regexp
	fix  string
}{
	{lazyregexp.New(`(^|\{)\s*"[A-Za-z_][\w-]*"\s*[={]`), "remove the quotes around the name"},
	{lazyregexp.New(`(^|\{)\s*("[^"]*"|\w[\w-]*[./][\w./-]+)\s*=`), `write the enclosing block as a map with quoted keys, as in env = { "a.b" = "c" }`},
	{lazyregexp.New(`\$\{[^}]*[:#%/][^}]*\}`), "write $${ instead of ${ for a variable of the shell"},
	{lazyregexp.New(`=.*,\s*$`), "remove the comma at the end of the line"},
	{lazyregexp.New(`^[^"=]*("[^"]*"\s*)?\{.*[={].*\}|^\s*\}\s*\w`), "put each attribute and each nested block on its own line"},
}

var templateAction = lazyregexp.New(`\[\[-?\s*[.$\w]|\{\{|\{%`)

// syntaxError explains why a line of a job cannot be parsed. summary and detail are those of the HCL parser.
func syntaxError(text string, number int, summary, detail string) error {
	const otherwise = `or import the output of "nomad job inspect"`
	line := ""
	if lines := strings.SplitN(text, "\n", max(number, 0)+1); number > 0 && number <= len(lines) {
		line = lines[number-1]
	}
	if len(text) > jobspec.MaxSourceBytes {
		return fmt.Errorf("the file is larger than %d MiB: split it", jobspec.MaxSourceBytes>>20)
	}
	if summary == "Attribute redefined" {
		return fmt.Errorf("line %d: this is HCL1 syntax, which allowed an attribute to be set twice: keep only one of the two, %s", number, otherwise)
	}
	for _, form := range hcl1Forms {
		if form.line().MatchString(line) && !templateAction().MatchString(line) {
			return fmt.Errorf("line %d: this is HCL1 syntax, and rota reads HCL2: %s, %s", number, form.fix, otherwise)
		}
	}
	if templateAction().MatchString(line) {
		return fmt.Errorf("line %d: %s: if this is a template of Levant, Nomad Pack or Ansible, render it first, %s", number, summary, otherwise)
	}
	return fmt.Errorf("line %d: %s: %s Fix the line, %s", number, summary, detail, otherwise)
}
