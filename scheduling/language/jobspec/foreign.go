package jobspec

import (
	"fmt"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// foreignFiles are how the files of other schedulers show. The first that matches counts.
var foreignFiles = []struct {
	what, format string
	sign         lazyregexp.Regexp
}{
	{"a Nomad job", "nomad", lazyregexp.New(`"TaskGroups"\s*:|"Job"\s*:\s*\{`)},
	{"a Dkron job", "dkron", lazyregexp.New(`"executor(_config)?"\s*:`)},
	{"a Kubernetes CronJob", "kubernetes", lazyregexp.New(`kind"?\s*:\s*"?CronJob`)},
	{"an XXL-JOB job", "xxl-job", lazyregexp.New(`xxl_job_info|"(jobDesc|job_desc)"\s*:`)},
	{"a Cronicle event", "cronicle", lazyregexp.New(`(?m)^global/schedule\S* - |"max_children"\s*:`)},
	{"a Dkron job", "dkron", lazyregexp.New(`"schedule"\s*:\s*"`)},
	{"a systemd unit", "systemd", lazyregexp.New(`(?m)^\[(Timer|Path|Service)\]`)},
	{"a crontab", "crontab", lazyregexp.New(`(?m)^([\d*][\d*,/-]*[ \t]+){3}(\S+[ \t]+){2}\S|^@(reboot|hourly|daily|weekly|monthly|yearly)[ \t]`)},
}

var jobHeader = lazyregexp.New(`(?m)^\s*job\s+"`)

// foreign returns a sentence on whose file a text is that cannot be read, if it is one of another scheduler.
func foreign(text []byte) string {
	text = text[:min(len(text), 64<<10)]
	for _, f := range foreignFiles {
		if f.sign().Match(text) && !jobHeader().Match(text) {
			return " This is " + f.what + "." + importHint(f.format)
		}
	}
	return ""
}

// hintAtImport adds that sentence to the problem that stands first in the text.
func hintAtImport(diags hcl.Diagnostics, text []byte) {
	first := diags[0]
	for _, d := range diags {
		if d.Subject != nil && first.Subject != nil && d.Subject.Start.Byte < first.Subject.Start.Byte {
			first = d
		}
	}
	first.Detail += foreign(text)
}

func importHint(format string) string {
	return fmt.Sprintf(` "rota import %s FILE" converts it to a job file.`, format)
}
