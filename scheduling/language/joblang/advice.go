package joblang

import (
	"slices"
	"strings"
)

// An advice is the hint for names from other tools that have no exact equivalent in rota.
type advice struct {
	// blocks are the types of the blocks in which it applies, and names the names. Both are separated by spaces. The type
	// of a file is "file".
	blocks, names string
	text          string
}

// adviceFor returns the first advice about a name in a block, or "".
func (e *Entry) adviceFor(name string) string {
	blockType := strings.Replace(e.Name, templateName, "task", 1)
	if e.parent == nil {
		blockType = "file"
	}
	for _, a := range slices.Concat(structureAdvice, commandAdvice, timeAdvice, placeAdvice) {
		if slices.Contains(strings.Fields(a.blocks), blockType) && slices.Contains(strings.Fields(a.names), name) {
			return a.text
		}
	}
	return ""
}

// ValueAdvice returns a sentence with a leading space about a value that an attribute has in other tools, or "".
func ValueAdvice(attribute, value string) string {
	if attribute == "run_if" && value == "always" {
		return ` For a task that always runs, write run_if = "all_done", run_if_stopped = true and a timeout.`
	}
	return ""
}

const (
	inOrder = `Tasks run at the same time unless they have depends_on, so give each task that must wait depends_on = ["NAME", …] with the tasks before it.`
	// importNomad follows the advice about the outermost blocks of a Nomad job.
	importNomad = ` "rota import nomad FILE" converts a whole Nomad job.`
	useScript   = `Write driver = "shell" and the script in command, as in command = "pg_dump app > app.sql".`
)

var structureAdvice = []advice{
	{"file", "jobs name", `Write one block for each job, with its name as the label, as in job "NAME" { … }.`},
	{"job", "name dag_id", `The name of a job is the label of its block, as in job "NAME" { … }. For a longer text, use description.`},
	{"task", "name id task_id", `The name of a task is the label of its block, as in task "NAME" { … }.`},
	{"task", "description", "Only a job has a description. Write a comment that begins with # instead."},
	{"job", "group", "Remove the group, and put its task blocks directly in the job." + importNomad},
	{"job", "step stage steps stages", `Write one task block for each step, directly in the job, as in task "build" { … }. ` + inOrder},
	{"task", "stage", "There are no stages. " + inOrder},
	{"task", "step steps", "A task has one command. " + useScript + " Or write a task for each step. " + inOrder},
	{"job task", "downstream downstream_tasks dependent_jobs", "Declare the order in the later one: depends_on = [\"NAME\"] in a task, or after = [\"NAME\"] in a job."},
	{"task", "lifecycle", inOrder + ` A task that must run even after a failure also needs run_if = "all_done" and run_if_stopped.`},
	{"job", "parallel", "Remove it, and put its tasks directly in the job. " + inOrder},
	{"job", "type", "Remove it: every job is a batch job. To run a task on every node, as sysbatch does, write shards { per_node = true } in it."},
	{"job", "parameters parameterized input inputs params workflow_dispatch", "Write one param block for each parameter. Its attributes include type (string, number or bool), " +
		"default, required and one_of. In a job with a schedule, each needs a default. A script reads it as $ROTA_PARAM_NAME, and any other value as params.NAME. For example:\n\n" +
		"param \"target\" {\n  one_of  = [\"test\", \"prod\"]\n  default = \"test\"\n}"},
	{"job task", "for_each", `To repeat a task for each element of a list, write shards { items = ["a", "b"] } in it, and read the element as shard.item. ` +
		`To generate separate blocks, wrap the block in dynamic "TYPE" { for_each = … }; "rota explain dynamic" has an example.`},
	{"task shards", "fail_fast", "By default, all shards run even if some fail. To start no further shard after a failure, write max_failures = 0 and max_parallel in the shards block."},
	{"task", "unless skip_if except", `Use "when" with the opposite condition: the task runs only if it holds. For example: when = params.mode != "quick"`},
	{"job task", "on_failure on_failure_callback on_error post", `To run a task when others have failed, give it depends_on = ["NAME"] and run_if = "any_failed", ` +
		`or run_if = "all_done", run_if_stopped = true and a timeout to run it in any case. A command with arguments needs driver = "shell". To alert a person, declare a receiver beside the job, ` +
		`such as receiver "slack" "ops" { url = secret("slack-url") }; it gets the failures of all jobs.`},
	{"job task", "email mailto mail_to email_on_failure owner_email", `Alerts go to a receiver, which you declare beside the job and which gets the failures of all jobs; ` +
		`"rota explain receiver" has an example.`},
	{"task", "continue_on_error allow_failure ignore_errors", `List the exit codes to accept, as in exit_codes { success = [1] }. ` +
		`Or give the later tasks run_if = "all_done" and run_if_stopped = false; the run then still fails.`},
	{"task", "outputs output", `The last line that a task prints is its output. A later task reads it with env = { NAME = tasks.TASK.output }.`},
	{"job task", "artifacts cache", "To pass files to later tasks of a run, write workspace = true in the job. They then share their working directory."},
	{"task", "input manual approval", `To wait for a person, add a task with driver = "approval" and a timeout, on which the later tasks depend.`},
	{"job", "default_args defaults", `Set user and retry in each task, or in a defaults block outside the job, as in defaults { user = "etl" }.`},
}

var commandAdvice = []advice{
	{"task", "run script bash_command sh bash inline", useScript},
	{"task", "python python_callable", `Write driver = "shell" and the script in command, as a heredoc whose first line is #!/usr/bin/env python3. Pass values to it in env.`},
	{"job task", "before_script exec_start_pre pre", `Put these commands at the start of the script in command, and use driver = "shell".`},
	{"job task", "after_script exec_start_post exec_stop_post", `Put these commands into another task with depends_on = ["NAME"]. ` +
		`Add run_if = "all_done", run_if_stopped = true and a timeout if it must also run after a failure.`},
	{"job task", "environment_file env_file env_from", `Write the values in env. Or use driver = "shell", and begin the script with: set -a; . /PATH/OF/FILE`},
	{"task", "uses", `rota has no actions. Run a program with command, a container with driver = "podman", or another job with driver = "job".`},
	{"job task", "secret secrets vault credentials", `Store the value with "rota secret put NAME", and pass it to a task with env = { TOKEN = secret("NAME") }.`},
	{"task", "template artifact", `Use a file block for a small text file, as in file "app.conf" { content = "…" }, and let the command fetch other files. ` +
		`For a task_template, write use = "NAME".`},
	{"task", "nice io_scheduling_class", `Run the command through nice or ionice, or limit it with cpu, as in cpu = 0.5.`},
	{"task", "group", `Write the group in user, as in user = "1000:1000".`},
	{"task", "resources", `Put cpu and memory directly in the task: cpu = 0.5 for half a core (Nomad counts MHz), and memory = "256MiB" (Nomad writes 256).`},
	{"job task", "standard_output standard_error stdout stderr log_file processors", `Remove it: rota keeps the output of each attempt, and "rota logs" shows it.`},
	{"job task", "restart_policy", "Remove it if a failed task should not be repeated. Otherwise, write retry { attempts = 3 } in the task."},
	{"job task", "restart reschedule", "Use the retry block in the task. Its attempts include the first, so two restarts are retry { attempts = 3 }."},
	{"retry", "mode", "Remove it: the task fails when its attempts are used up."},
}

var timeAdvice = []advice{
	{"job", "periodic", `Use the schedule block, as in schedule { cron = "0 2 * * *" }.` + importNomad},
	{"job", "on", `A job starts by a schedule block, such as schedule { cron = "0 2 * * *" }, by a trigger block, such as trigger "call" {}, or by "rota run".`},
	{"job schedule", "enabled", "A job is enabled unless it has paused = true. Remove this attribute, or write paused = true in the job in place of enabled = false."},
	{"job schedule", "catchup", `Use misfire in the schedule block. After an outage, the default misfire = "last" runs only the latest missed time, as catchup = false does, ` +
		`and misfire = "all" runs each. "rota backfill" runs the times before the job existed.`},
	{"job schedule", "on_boot_sec", `Write trigger "boot" { delay = "5m" } in the job.`},
	{"job task", "depends_on_past", `Write overlap = "queue" in the job, so that its runs take turns. A run does not check that the previous one succeeded.`},
}

var placeAdvice = []advice{
	{"job task", "host node node_name hostname", "Use a constraint block with the name of the node. For example:\n\nconstraint {\n  attribute = \"name\"\n  value     = \"web-1\"\n}"},
	{"job task", "tags", "To choose nodes by their labels, as the tags of Dkron and GitLab do, use a constraint block. " +
		"To describe a job, write labels = { team = \"data\" } in it. For example:\n\nconstraint {\n  attribute = \"label.role\"\n  value     = \"web\"\n}"},
	{"job task", "agent runs_on", "Remove it if any node will do. Otherwise, use a constraint block. For example:\n\nconstraint {\n  attribute = \"label.role\"\n  value     = \"build\"\n}"},
	{"constraint", "distinct_hosts", "To run at most one attempt on each node, write max_per_node = 1 in the task."},
	{"job", "network", "Remove it: tasks use the network of their node."},
}
