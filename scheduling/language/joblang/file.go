package joblang

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	dynamicName  = "dynamic"
	templateName = "task_template"
)

func fileBlock() *Entry {
	return block("", "", "reference/job-files.md", "A job file defines jobs, and the objects that they use.",
		jobBlock(),
		block(`pool "db"`, `limit = 3`, "reference/job-files.md", "Limits how many tasks use a resource at once in the whole cluster.",
			attr("limit", Number, `3`, "How many units can be in use at once.").enforce().elsewhere("slots size capacity"),
		),
		calendarBlock(),
		block(`executor_app "billing"`, `token = secret("billing-token"); networks = ["10.0.0.0/24"]`, "migration/xxl-job.md",
			"Declares an application whose XXL-JOB executors may register.",
			namespaceAttribute(),
			attr("token", String, `secret("billing-token")`, "The secret with the access token.").required().elsewhere("access_token"),
			attr("networks", OneOrList, `["10.0.0.0/24"]`, "The IP addresses and CIDR ranges of the executors.").required(),
		),
		receiverBlock(), heartbeatBlock(), variableBlock(), localsBlock(), templateBlock(), defaultsBlock(),
		block(`namespace "data"`, `defaults { user = "etl" }`, "reference/job-files.md", "Holds the defaults of all jobs in a namespace.", defaultsBlock()),
	)
}

func namespaceAttribute() *Entry {
	return attr("namespace", String, `"data"`, "The namespace that it belongs to.").byDefault("that of the command")
}

func calendarBlock() *Entry {
	return block(`calendar "office"`, `country = "DE"`, "jobs/calendars.md", "Defines working days and days off, for only_on in a schedule.",
		namespaceAttribute(),
		attr("country", String, `"DE"`, "The public holidays of this country or region are days off."),
		attr("weekend", List, `["fri", "sat"]`, "The days off in every week.").byDefault(`["sat", "sun"]`),
		attr("holidays", OneOrList, `["2026-12-24"]`, "Further days off. A day without a year repeats every year."),
		attr("workdays", OneOrList, `["2026-10-10"]`, "Working days, which override all days off."),
		attr("files", OneOrList, `["holidays.ics"]`, "iCalendar files or holiday-cn lists, relative to the job file."),
	)
}

func variableBlock() *Entry {
	return block(`variable "bucket"`, `default = "reports"`, "reference/expressions.md", "Declares a value that is given when the file is applied, and read as var.NAME.",
		attr("type", Any, `string`, "A type such as string, number, bool or list(string).").oneOf(),
		attr("default", Any, `"reports"`, "The value if none is given."),
		attr("description", String, `"where the reports go"`, "An explanation for people."),
		block("validation", `condition = true; error_message = "name a bucket"`, "", "A rule for the variable's value.",
			attr("condition", Bool, `true`, "An expression that must be true for the value.").enforce(),
			attr("error_message", String, `"name a bucket"`, "The error if the condition is false.").enforce(),
		),
	).elsewhere("variables var")
}

func localsBlock() *Entry {
	return block("locals", `root = "/srv/reports"`, "reference/expressions.md", "Gives names to expressions, which are read as local.NAME.").elsewhere("local")
}

func templateBlock() *Entry {
	return block(templateName+` "dbt"`, `command = "/usr/local/bin/dbt"`, "reference/expressions.md",
		"Holds the attributes and blocks that several tasks share. A task selects it with use.", taskContent()...).unwrap(taskWrappers)
}

func dynamicBlock() *Entry {
	return block(dynamicName+` "task"`, `for_each = ["a", "b"]; labels = [task.value]; content { command = "true" }`, "reference/expressions.md",
		"Creates one block for each element of a list or a map.",
		attr("for_each", Any, `["a", "b"]`, "The list or map.").enforce(),
		attr("iterator", Any, `item`, "Another name for the element, for use in nested dynamic blocks.").byDefault("the type of the new blocks"),
		attr("labels", List, `["a"]`, "The names in the header of the new block."),
		block("content", `command = "true"`, "", "The body of each new block. TYPE.key and TYPE.value are the element's key and value."),
	)
}

func defaultsBlock() *Entry {
	return block("defaults", `timezone = "Europe/Berlin"`, "reference/job-files.md", "Supplies the values that the jobs of a file or a namespace leave out.",
		attr("timezone", String, `"Europe/Berlin"`, "The zone of jobs that have none."),
		attr("user", String, `"etl"`, "The user of tasks that have none."),
		attr("overlap", String, `"queue"`, "The overlap policy of jobs that have none."),
		attr("stop_after", Duration, `"5m"`, "How long a process continues without contact to the cluster."),
		attr("timeout", Duration, `"6h"`, "The timeout of tasks that have none and run on a node."),
		attr("env", Map, `{ TZ = "UTC" }`, "Environment variables for all tasks that start a process or a container."),
		retryBlock(), historyBlock(), notifyBlock(),
	).elsewhere("default_args")
}

func historyBlock() *Entry {
	return block("history", `runs = 20`, "reference/job-files.md", "Sets how much of a job's past is kept.",
		attr("runs", Number, `20`, "How many ended runs stay in memory.").byDefault(number(model.DefaultHistoryRuns)).
			elsewhere("successful_jobs_history_limit failed_jobs_history_limit keep build_discarder num_to_keep"),
		attr("age", Duration, `"30d"`, "How long runs and outcomes can be read at most.").elsewhere("retention retention_days ttl_seconds_after_finished"),
		attr("outcomes", Duration, `"30d"`, "How long the outcomes of scheduled times stay in memory."),
		attr("archive", Bool, `false`, "Whether runs and outcomes go to the archive when they leave memory.").byDefault("true"),
	)
}
