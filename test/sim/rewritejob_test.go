package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// writtenJob is a job file that a rewrite can change.
type writtenJob struct {
	// blocks are the blocks of the job other than its tasks. AT stands for its scheduled time.
	blocks []string
	tasks  []writtenTask
	// conditional writes values as the results of conditionals, and asJSON applies the job as JSON.
	conditional, asJSON bool
	// templates moves the work and the settings of each task into a template.
	templates bool
}

type writtenTask struct {
	name, runIf, when string
	dependsOn         []string
	// args are the seconds that the process takes, and the exit code of each attempt. A noop has none.
	args       []string
	usesSecret bool
	settings   []string
}

func randomJob(seed uint64) *writtenJob {
	rng := rand.New(rand.NewPCG(seed, 0))
	pick := func(choices ...string) string { return choices[rng.IntN(len(choices))] }
	overlap := func() string { return pick("forbid", "queue", "replace", "allow") }
	job := &writtenJob{blocks: []string{
		fmt.Sprintf("schedule {\nat = AT\noverlap = %q\n%s\n}", overlap(), pick("", `start_deadline = "10s"`)),
		fmt.Sprintf("schedule {\ncron = \"0 3 1 6 *\"\noverlap = %q\n}", overlap()),
		`param "stage" { default = "live" }`,
		`param "title" { default = "none" }`,
	}}
	for i := range 2 + rng.IntN(4) {
		t := writtenTask{
			name: fmt.Sprint("t", i), runIf: "all_success", when: pick("", "", "", `params.stage == "test"`), usesSecret: rng.IntN(4) == 0,
			args: []string{pick(`"1"`, `"2"`), pick(`"0"`, `"0"`, `"1"`, `"3"`), pick(`"0"`, `"1"`), pick(`"x"`, `"x"`, `"x"`, "params.title")},
			settings: []string{
				"exit_codes { skip = [3] }", pick("", `pool = "busy"`), pick("", "", "shards { count = 2 }"), pick("", "retry {\nattempts = 2\nbackoff = \"1s\"\n}"),
			},
		}
		for _, earlier := range job.tasks {
			if rng.IntN(2) == 0 {
				t.dependsOn = append(t.dependsOn, earlier.name)
				t.runIf = pick("all_success", "all_success", "none_failed", "success_or_skipped", "all_done", "any_failed")
			}
		}
		if t.runIf == "none_failed" && len(t.dependsOn) == 1 { // this is refused
			t.runIf = "success_or_skipped"
		} else if t.runIf == "all_done" {
			t.settings = append(t.settings, "run_if_stopped = false")
		}
		job.tasks = append(job.tasks, t)
	}
	return job
}

// rewrites are changes to a job file that must not change what the job does.
var rewrites = map[string]func(*writtenJob){
	"unchanged":   func(*writtenJob) {},
	"when-true":   func(j *writtenJob) { j.addCondition("true") },
	"when-holds":  func(j *writtenJob) { j.addCondition(`params.stage == "live"`) },
	"noop":        (*writtenJob).insertNoops,
	"reordered":   (*writtenJob).reorder,
	"conditional": func(j *writtenJob) { j.conditional = true },
	"templates":   func(j *writtenJob) { j.templates = true },
	"json":        func(j *writtenJob) { j.asJSON = true },
}

func (j *writtenJob) addCondition(condition string) {
	for i := range j.tasks {
		if j.tasks[i].when == "" {
			j.tasks[i].when = condition
		}
	}
}

const insertedPrefix = "inserted-"

func (j *writtenJob) insertNoops() {
	for _, t := range j.tasks {
		for i, d := range t.dependsOn {
			if t.runIf == "all_success" {
				t.dependsOn[i] = insertedPrefix + d + t.name
				j.tasks = append(j.tasks, writtenTask{name: t.dependsOn[i], runIf: t.runIf, dependsOn: []string{d}})
			}
		}
	}
}

// reorder reverses all blocks, but keeps the gate ahead of the other first tasks: the manual lets their order choose the
// task that start_deadline applies to.
func (j *writtenJob) reorder() {
	slices.Reverse(j.blocks)
	mayBeGate := func(t writtenTask) bool { return len(t.dependsOn) == 0 && t.when == "" }
	gate := slices.IndexFunc(j.tasks, mayBeGate)
	slices.Reverse(j.tasks)
	if gate >= 0 {
		first, last := slices.IndexFunc(j.tasks, mayBeGate), len(j.tasks)-1-gate
		j.tasks[first], j.tasks[last] = j.tasks[last], j.tasks[first]
	}
	for _, t := range j.tasks {
		slices.Reverse(t.settings)
	}
}

func (j *writtenJob) value(source string) string {
	if j.conditional {
		return `params.stage == "live" ? ` + source + ` : "other"`
	}
	return source
}

func (j *writtenJob) hcl(at string) string {
	lines := []string{`job "j" {`, `late_after = "5s"`, strings.ReplaceAll(strings.Join(j.blocks, "\n"), "AT", `"`+at+`"`)}
	for _, t := range j.tasks {
		lines = append(lines, fmt.Sprintf("task %q {\nrun_if = %q", t.name, t.runIf))
		if len(t.dependsOn) > 0 {
			lines = append(lines, `depends_on = ["`+strings.Join(t.dependsOn, `", "`)+`"]`)
		}
		if t.when != "" {
			lines = append(lines, "when = "+t.when)
		}
		if t.usesSecret {
			lines = append(lines, "env = { KEY = "+j.value(`secret("key")`)+" }")
		}
		work := `driver = "noop"`
		if len(t.args) > 0 {
			var args []string
			for _, arg := range t.args {
				args = append(args, j.value(arg))
			}
			work = "command = \"/bin/work\"\nargs = [" + strings.Join(args, ", ") + "]"
		}
		if j.templates {
			lines = append(lines, fmt.Sprintf("use = %q\n}\ntask_template %[1]q {", t.name))
		}
		lines = append(lines, work, strings.Join(t.settings, "\n"), "}")
	}
	return strings.Join(lines, "\n") + "\n}\n"
}
