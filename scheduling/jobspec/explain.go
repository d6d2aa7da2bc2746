package jobspec

import (
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
)

// What the HCL library reports as unknown is often known elsewhere: to a shell, to
// Terraform or to Nomad. This file adds what to write instead.

// explain completes a diagnostic of the HCL library that names no cure.
func explain(d *hcl.Diagnostic) *hcl.Diagnostic {
	if d.Summary != "Invalid template control keyword" {
		return d
	}
	better := *d
	better.Detail += " %{ begins a template directive in a string. For a literal %{, as in the format of curl -w, write %%{."
	return &better
}

// outsideFunction says why there is no function that reads what may change, and what
// serves instead. There are none, so that a file means the same everywhere.
func outsideFunction(name string) string {
	const none = " A job file must evaluate the same way everywhere, so no function "
	switch name {
	case "templatefile", "filebase64", "fileexists", "fileset":
		return ` Only file("PATH") reads a file. It returns the text of a file below the job file's directory.`
	case "env", "getenv":
		return none + "reads the environment. Declare a variable and set ROTA_VAR_NAME or --var NAME=VALUE. In a command of the shell driver, $NAME reads the environment of the run."
	case "timestamp", "now", "date", "plantimestamp":
		return none + `reads the clock. run.time is the time of each run.`
	case "uuid", "random", "uuidv4":
		return none + `returns random values. "${run.id}" is unique to each run.`
	}
	return ""
}

// Of what Nomad has in several blocks.
const (
	asRetry = "a retry block in the task: retry { attempts = 3 }"
	noFiles = `a file block for a small text file; the command fetches other files`
	noNet   = "not needed: tasks use the network of their node"
)

// ofOthers are names that people know from other places, by the block in which they stand, and how rota
// writes them.
var ofOthers = map[string]map[string]string{
	"job": {
		"disabled": "paused", "suspend": "paused",
	},
	"schedule": {
		"deadline": "start_deadline", "tz": "timezone", "expression": "cron", "spec": "cron", "interval": "every",
	},
	"task": {
		"cmd": "command", "environment": "env", "retries": asRetry, "max_retries": asRetry, "trigger_rule": "run_if",
		"max_failures": "max_failures in the task's shards block", "extends": "use",
	},
	"trigger": {
		"every": "delay", "interval": "delay", "after": "delay",
	},
}

// ofNomad are names that stand in a job of Nomad, by the block in which they do, and how
// rota writes them.
var ofNomad = map[string]map[string]string{
	"job": {
		"periodic":      `a schedule block: schedule { cron = "…" }`,
		"group":         "not needed: put the task blocks directly in the job",
		"datacenters":   "region, or a constraint block",
		"type":          "not needed: every job is a batch job",
		"parameterized": `a param block for each value: param "day" {}`,
		"meta":          "labels, or env in a task",
		"restart":       asRetry,
		"reschedule":    asRetry,
		"count":         "count in a shards block of the task",
		"network":       noNet,
	},
	"task": {
		"config":       "not needed: put command and args directly in the task",
		"resources":    `cpu and memory in the task: cpu = 0.5 for half a core (Nomad counts MHz), and memory = "256MiB" (Nomad writes 256)`,
		"template":     noFiles + `. For a task_template, write use = "NAME"`,
		"artifact":     noFiles,
		"meta":         "env, or labels in the job",
		"restart":      asRetry,
		"logs":         `output_limit = "10MiB"`,
		"kill_timeout": "kill_grace",
	},
}

// explainName completes a diagnostic about a name that a block has no place for: with what
// another scheduler means by it, or with the name that is most like it. The HCL library
// proposes some too, and counts letter case like any difference. meant is the name that the author
// had in mind, if that is plain.
func explainName(d *hcl.Diagnostic, src []byte, kind string, schema *hcl.BodySchema) (better *hcl.Diagnostic, meant string) {
	unknown := d.Summary == "Unsupported argument" || d.Summary == "Unsupported block type"
	if !unknown || d.Subject == nil || !d.Subject.CanSliceBytes(src) {
		return d, ""
	}
	name := string(d.Subject.SliceBytes(src))
	copied := *d
	better = &copied
	detail, _, _ := strings.Cut(d.Detail, ` Did you mean "`)
	if nomad := ofNomad[kind][name]; nomad != "" {
		better.Detail = fmt.Sprintf("%s It belongs to Nomad's job files; in rota it is %s.", detail, nomad)
		if name == "periodic" || name == "group" {
			better.Detail += importHint("nomad")
		}
		return better, ""
	}
	if own := ofOthers[kind][name]; own != "" {
		better.Detail = fmt.Sprintf("%s In rota it is %s.", detail, own)
		return better, own
	}
	if strings.Contains(detail, "Did you mean") { // a block for an attribute, or the other way round
		return d, ""
	}
	var known []string
	for _, a := range schema.Attributes {
		known = append(known, a.Name)
	}
	for _, b := range schema.Blocks {
		known = append(known, b.Type)
	}
	better.Detail = detail + input.Suggest(name, known)
	return better, input.Nearest(name, known)
}
