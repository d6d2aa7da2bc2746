package joblang

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

func jobBlock() *Entry {
	blocks := []*Entry{
		block(`task "main"`, `command = "/usr/local/bin/report"`, "jobs/tasks.md", "One step of a job.", taskContent()...).
			elsewhere("step stage container").unwrap(taskWrappers),
		scheduleBlock(), paramBlock(), triggerBlock(), historyBlock(), notifyBlock(), subscriptionBlock(), fileContentBlock(), localsBlock(), templateBlock(),
	}
	return block(`job "report"`, `task "main" { command = "/usr/local/bin/report" }`, "reference/job-files.md", "Work that runs on a schedule, on a trigger or on request.",
		slices.Concat(jobAttributes(), blocks, placingBlocks())...,
	).elsewhere("dag workflow pipeline cronjob").unwrap("group steps stages tasks jobs spec job_template template containers options triggers unit service parallel")
}

const (
	overlapPage = "jobs/overlap.md"
	afterPage   = "jobs/dependencies.md"
)

func jobAttributes() []*Entry {
	return []*Entry{
		attr("description", String, `"Builds the daily report"`, "A text for people.").elsewhere("doc displayname"),
		attr("labels", Map, `{ team = "data" }`, "A map by which commands can select jobs.").elsewhere("meta metadata annotations owner"),
		namespaceAttribute(),
		attr("timezone", String, `"Europe/Berlin"`, "The zone of run.time, and the default for the job's schedules.").
			byDefault("that of its schedules, or UTC").elsewhere("time_zone tz cron_tz"),
		attr("timeout", Duration, `"1h"`, "A run that takes longer is stopped, and fails.").elsewhere("timeout_minutes active_deadline_seconds dagrun_timeout max_runtime"),
		attr("expected_duration", Duration, `"30m"`, "A run that takes longer causes an alert.").elsewhere("sla"),
		attr("late_after", Duration, `"5m"`, "A run that has not started after this time causes an alert.").byDefault(`"1m"`),
		attr("overlap", String, `"forbid"`, "What happens when a run begins while another run of the job is active.").
			byDefault(`"queue" with a call trigger, "forbid" with a schedule or a repeat trigger, "queue" with a path trigger or after, and otherwise "allow"`).
			elsewhere(overlapNames).seePage(overlapPage),
		attr("overlap_by", List, `["customer"]`, "The overlap policy applies only among runs with the same values of these parameters.").names("param").seePage(overlapPage),
		attr("shared_with", List, `["billing"]`, "The other namespaces whose jobs may follow this job or wait for it."),
		attr("after", List, `["orders"]`, "The job runs when these jobs have succeeded.").names("job").
			elsewhere("depends_on needs parent_job upstream workflow_run dependencies requires").seePage(afterPage),
		attr("after_when", String, `"any"`, "Which successes of the jobs in after start a run. Required with several jobs, or beside a schedule.").seePage(afterPage),
		attr("after_timezone", String, `"Europe/Berlin"`, `The zone of the days for after_when = "same_day".`).
			byDefault("the job's timezone, or that of the upstream schedules").seePage(afterPage),
		attr("paused", Bool, `true`, "Adding this attribute pauses the job, and removing it resumes the job.").byDefault("false").elsewhere("disabled suspend"),
		attr("env", Map, `{ LANG = "C.UTF-8" }`, "Environment variables for all tasks of the job.").elsewhere("environment variables"),
		attr("shell", String, `"/bin/sh -eu"`, "The default shell of the job's scripts that have no #! line."),
		attr("workspace", Bool, `true`, "The tasks of a run share a directory, and run on one node.").byDefault("false").elsewhere("ephemeral_disk"),
		attr("copy_output", Bool, `false`, "Whether the output of the tasks is copied to another server.").byDefault("true"),
		attr("output_from", String, `"main"`, "The task whose output is returned to a calling job.").names("task").elsewhere("outputs"),
		attr("make_up", String, `"keep"`, "How a failed run is made up if rota has doubts about resuming it. By default, rota asks."),
		placementAttribute(),
		attr("priority", Number, `80`, "The job's place in the queue, from 0 to 100.").byDefault(number(model.DefaultPriority)).elsewhere("priority_weight"),
		attr("region", String, `"eu-west"`, "The region in which the job runs if it can.").elsewhere("datacenters datacenter"),
		attr("region_policy", String, `"require"`, "Whether the job runs in another region or waits if its own has no room.").byDefault(`"prefer"`),
	}
}

const overlapNames = "concurrency concurrency_policy prohibit_overlap max_active_runs singleton disable_concurrent_builds lock flock"

func placementAttribute() *Entry {
	return attr("placement", String, `"least_loaded"`, "Whether placement also considers the measured load of the nodes.").byDefault(`"weight"`)
}

func scheduleBlock() *Entry {
	return block("schedule", `cron = "0 2 * * *"`, "jobs/schedules.md", "A job is due at the times of its schedules.",
		attr("cron", String, `"0 2 * * *"`, "A cron expression: minute, hour, day of the month, month and day of the week, optionally with seconds first.").
			elsewhere("crons expression spec schedule on_calendar"),
		attr("day_match", String, `"both"`, "Whether a day must match either or both of the day fields of cron.").byDefault(`"either"`),
		attr("every", Duration, `"15m"`, "The period between runs.").elsewhere("interval rate period on_unit_active_sec"),
		attr("from", String, `"2026-12-21T09:00"`, "The first time of a period.").byDefault("midnight in the time zone, for whole days"),
		attr("at", OneOrList, `"2026-12-24T18:00:00Z"`, "A single time, or a list of times.").elsewhere("once"),
		attr("timezone", String, `"Europe/Berlin"`, "The IANA name of the schedule's zone.").byDefault("the job's, or UTC").elsewhere("time_zone tz cron_tz"),
		attr("only_on", String, `"office.workdays"`, "The job runs only on the workdays or the holidays of a calendar.").elsewhere("calendar"),
		attr("otherwise", String, `"next"`, "What happens to a time on a day that only_on excludes. Required for one day of each month.").byDefault(`"skip"`),
		attr("overlap", String, `"forbid"`, "What happens when a run is due while another run of the job is active.").byDefault(`the job's, or "forbid"`).elsewhere(overlapNames),
		attr("params", Map, `{ mode = "full" }`, "Values of the job's parameters for the runs of this schedule."),
		attr("misfire", String, `"last"`, "Which of the times that the cluster missed in an outage are run.").byDefault(`"last"`).elsewhere("catchup catch_up persistent"),
		attr("misfire_limit", Number, `24`, `The most runs that misfire = "all" starts.`).byDefault("10"),
		attr("start_deadline", Duration, `"10m"`, "A run that has not started this long after its time is skipped as missed.").elsewhere("deadline starting_deadline_seconds"),
		attr("jitter", Duration, `"5m"`, "Delays the schedule by a fixed amount below this duration.").elsewhere("randomized_delay_sec randomized_delay random_delay splay"),
		attr("not_before", Time, `"2026-03-01T00:00:00Z"`, "The job is not due before this time.").elsewhere("start_date starts_at start"),
		attr("not_after", Time, `"2036-03-01T00:00:00Z"`, "The job is not due after this time.").elsewhere("end_date expires_at end until"),
		attr("dst_gap", String, `"skip"`, "Whether a time that the clock skips in spring runs right after the gap.").oneOf(string(cron.GapRun), string(cron.GapSkip)).byDefault(`"run"`),
		attr("dst_repeat", String, `"both"`, "Whether a time that the clock repeats in autumn runs once or twice.").oneOf(string(cron.RepeatOnce), string(cron.RepeatBoth)).byDefault(`"once"`),
		block("blackout", `cron = "0 22 * * FRI"; duration = "4h"`, "", "A window in which the schedule starts no runs.",
			attr("cron", String, `"0 22 * * FRI"`, "A window begins at each time of this expression."),
			attr("duration", Duration, `"4h"`, "The length of each window of cron."),
			attr("from", Time, `"2026-12-24T00:00:00Z"`, "The start of a single window.").elsewhere("start"),
			attr("to", Time, `"2026-12-27T00:00:00Z"`, "The end of a single window, which is not included.").elsewhere("end until"),
		).elsewhere("exclude except"),
	).elsewhere("periodic schedules schedule_interval timer")
}

func paramBlock() *Entry {
	return block(`param "day"`, `default = "yesterday"`, "jobs/parameters.md", "A value that is given to a run, and read as params.NAME or $ROTA_PARAM_NAME.",
		attr("type", String, `"number"`, "The type of the value.").byDefault(`"string"`),
		attr("default", Any, `"yesterday"`, "The value if none is given. It is required in a job that starts by itself.").elsewhere("value default_value"),
		attr("required", Bool, `true`, "If true, each run must be given a value.").byDefault("false"),
		attr("one_of", List, `["test", "prod"]`, "The allowed values.").elsewhere("options choices enum values allowed allowed_values"),
		attr("pattern", String, `"[a-z]+"`, "A regular expression (RE2) that the whole value must match.").elsewhere("regex validation"),
		attr("free_text", Bool, `true`, "If true, operators may give any value as an argument, including one that begins with -.").byDefault("false"),
		attr("sensitive", Bool, `true`, "If true, the value is sealed and masked like a secret.").byDefault("false").elsewhere("secret secure password"),
		attr("description", String, `"the day to report on"`, "An explanation for people."),
	).elsewhere("parameterized parameter parameters params input inputs variable workflow_dispatch meta_required")
}

func triggerBlock() *Entry {
	return block(`trigger "path"`, `path = "/srv/inbox"`, "jobs/triggers.md", "Starts the job on a call, on a change of a file, at a boot, or after its previous run.",
		attr("params", List, `["ref"]`, "The parameters that a call may set.").onlyFor(model.TriggerCall).names("param"),
		attr("events", List, `["push", "release"]`, "The kinds of events of GitHub, GitLab or Gitea that start a run.").byDefault(`["push"]`).onlyFor(model.TriggerCall),
		attr("secret", String, `secret("github")`, "The key with which GitHub, GitLab or Gitea signs its calls. A signed call needs no token.").onlyFor(model.TriggerCall),
		attr("path", String, `"/srv/inbox"`, "A file, a directory, or a pattern for the names in one directory.").onlyFor(model.TriggerPath).elsewhere("paths file glob pattern"),
		attr("delay", Duration, `"10s"`, "The time between the event and the run.").byDefault(`"10s" for a path`).
			onlyFor(model.TriggerPath, model.TriggerBoot, model.TriggerRepeat).elsewhere("every interval after debounce"),
	).kinds(model.TriggerKinds()).elsewhere("webhook watch")
}

func fileContentBlock() *Entry {
	return block(`file "load.py"`, `content = "print(1)"`, "jobs/pipelines.md", "A small text file that the node writes into the task's working directory.",
		attr("content", String, `"print(1)"`, `The text of the file. file("PATH") reads it from a file below the job file's directory.`).enforce().elsewhere("data source"),
	).elsewhere("files")
}

func placingBlocks() []*Entry {
	attribute := func() *Entry {
		return attr("attribute", String, `"label.gpu"`, "The node's name, region, zone, label.KEY, os, arch or version.").enforce().elsewhere("key label")
	}
	rule := func(more ...*Entry) []*Entry {
		return append([]*Entry{
			attribute(),
			attr("operator", String, `"!="`, "How the attribute is compared.").byDefault(`"="`),
			attr("value", String, `"yes"`, "The value to compare with."),
			attr("values", List, `["a", "b"]`, `The accepted values for the operator "in".`),
		}, more...)
	}
	weight := func() *Entry {
		return attr("weight", Number, `80`, "The strength of the preference, up to 100. A negative affinity avoids nodes.").byDefault(number(model.DefaultPreference))
	}
	const example = `attribute = "label.role"; value = "db"`
	return []*Entry{
		block("constraint", example, "jobs/placement.md", `Only nodes that match can run the task. For one machine, compare the attribute "name".`, rule()...).
			elsewhere("runs_on agent node_selector node nodes node_name host hosts constraints queue node_pool"),
		block("affinity", example, "jobs/placement.md", "Nodes that match are preferred.", rule(weight())...).elsewhere("prefer"),
		block("spread", `attribute = "zone"`, "jobs/placement.md", "The attempts of a task are distributed evenly over the values of an attribute.", attribute(), weight()),
	}
}
