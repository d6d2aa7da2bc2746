package joblang

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// taskContent returns the attributes and blocks of a task or a template.
func taskContent() []*Entry {
	return withDrivers(slices.Concat(
		onPage("jobs/tasks.md", slices.Concat(programAttributes(), flowAttributes(), resourceAttributes())...),
		driverAttributes(),
		onPage("cluster/lost-nodes.md",
			attr("idempotent", Bool, `true`, "The task can safely run twice at once, so it starts on another node within seconds.").byDefault("false"),
			attr("stop_after", Duration, `"5m"`, "How long the task continues without contact to the cluster.").
				byDefault("30 s to 10 minutes, by the task's age and the job's usual duration").elsewhere("stop_after_client_disconnect max_client_disconnect"),
			attr("on_node_loss", String, `"fail"`, "What happens to the task when its node is lost.").byDefault(`"restart"`),
		),
		onPage("jobs/pipelines.md", attr("workspace", Bool, `false`, "With false, the task does not use the workspace of its job.")),
		onPage("reference/job-files.md", attr("copy_output", Bool, `false`, "Whether the output is copied to another server. It overrides the job's value.").byDefault("true")),
		onPage("jobs/placement.md", placementAttribute()),
		onPage("reference/expressions.md", attr("use", String, `"dbt"`, "The task template whose attributes and blocks the task inherits.").names(templateName).elsewhere("extends")),
		[]*Entry{retryBlock(), shardsBlock(), pollBlock(), exitCodesBlock(), fileContentBlock(), notifyBlock()},
		placingBlocks(),
	))
}

const taskWrappers = "config executor_config resources limits requests service spec container security_context"

func programAttributes() []*Entry {
	return []*Entry{
		attr("driver", String, `"shell"`, "What the task does: run a program, a script or a container, send a request, or wait.").
			byDefault(`"exec"`).elsewhere("type executor operator kind"),
		attr("command", String, `"/usr/local/bin/report"`, `The path of one program or, with driver = "shell", the whole script.`).
			elsewhere("run script bash_command sh bash inline cmd exec exec_start entrypoint program commands"),
		attr("args", List, `["--day", "2026-03-01"]`, "The program's arguments. No shell reads them.").elsewhere("arguments argv"),
		attr("env", Map, `{ LANG = "C.UTF-8" }`, "Environment variables.").elsewhere("environment env_vars meta variables"),
		attr("dir", String, `"/srv/app"`, `The working directory. "~" is the home directory of the task's user.`).byDefault("/, or the workspace").
			elsewhere("working_directory working_dir work_dir workdir cwd chdir directory"),
		attr("sensitive", Bool, `true`, "The output is hidden.").byDefault("false").elsewhere("no_log"),
		attr("output_limit", Size, `"100MiB"`, "How much of the end of an attempt's output is kept.").byDefault(`"10MiB"`).elsewhere("logs"),
	}
}

func flowAttributes() []*Entry {
	return []*Entry{
		attr("depends_on", List, `["build"]`, "The tasks that must end first. Tasks that do not depend on each other run at the same time.").names("task").
			elsewhere("needs after upstream dependencies depends requires upstream_tasks wants"),
		attr("run_if", String, `"all_done"`, "The results that the tasks in depends_on must have. Required after an optional step.").byDefault(`"all_success"`).elsewhere("trigger_rule always"),
		attr("when", Bool, `params.mode == "full"`, "The task is skipped unless this condition holds. For the results of other tasks, use run_if.").
			elsewhere("if condition only_if only rules enabled"),
		attr("run_if_stopped", Bool, `true`, "The task also runs after a timeout or a cancellation of its run. Required with all_done.").byDefault("false").elsewhere("finally cleanup"),
		attr("timeout", Duration, `"30m"`, "An attempt that takes longer is stopped.").
			elsewhere("timeout_minutes timeout_seconds execution_timeout timeout_start_sec runtime_max_sec active_deadline_seconds max_runtime"),
		attr("idle_timeout", Duration, `"10m"`, "How long the task may print nothing before it counts as hung.").elsewhere("no_output_timeout"),
		attr("on_idle", String, `"alert"`, "What happens after idle_timeout.").byDefault(`"stop"`),
		attr("kill_grace", Duration, `"30s"`, "The time between TERM and KILL when an attempt is stopped.").byDefault(`"10s"`).
			elsewhere("kill_timeout grace_period termination_grace_period_seconds timeout_stop_sec"),
	}
}

func resourceAttributes() []*Entry {
	return []*Entry{
		attr("weight", Number, `10`, "How much of a node's capacity an attempt takes.").byDefault(number(model.DefaultWeight)),
		attr("max_per_node", Number, `1`, "The most attempts of this task on one node at once, across all runs.").elsewhere("distinct_hosts"),
		attr("pool", String, `"db"`, "A pool from which an attempt takes one unit.").names("pool").elsewhere("lock mutex semaphore resource_group"),
		attr("pools", Map, `{ db = 2 }`, "The units that an attempt takes from each pool.").elsewhere("pool_slots"),
		attr("user", String, `"etl"`, "The user of the process: a name, a uid, or uid:gid.").elsewhere("run_as run_as_user become_user"),
		attr("umask", String, `"077"`, "The mask for the permissions of new files.").byDefault(`"022"`),
		attr("cpu", Number, `0.5`, "The most processor cores that an attempt can use.").elsewhere("cpus cores cpu_quota"),
		attr("memory", Size, `"2GiB"`, "The most memory that an attempt can use.").elsewhere("mem memory_max memory_limit"),
		attr("pids", Number, `500`, "The most processes and threads.").elsewhere("tasks_max pids_limit"),
		attr("isolation", String, `"pidns"`, "An attempt sees only its own processes, and none of them can outlive it."),
		attr("no_new_privs", Bool, `true`, "If true, sudo and other set-user-ID programs have no effect.").byDefault("false").elsewhere("no_new_privileges"),
		attr("private_tmp", Bool, `true`, "If true, each attempt has an empty /tmp and /var/tmp.").byDefault("false"),
	}
}

func driverAttributes() []*Entry {
	return slices.Concat(
		onPage("jobs/scripts.md",
			attr("shell", String, `"/bin/sh -eu"`, "The program that runs the script, and its options.").
				byDefault(`that of the script's #! line, the job's, or "bash -euo pipefail"`).elsewhere("interpreter"),
			attr("script_references", String, `"quoted"`, `How references reach a script. rota export writes "pasted" for a stored job whose values become code.`).
				byDefault(`"quoted"`),
		),
		onPage("jobs/containers.md",
			attr("image", String, `"docker.io/library/postgres:17"`, "The image, including its registry.").required(),
			attr("pull", String, `"always"`, "When the image is pulled.").byDefault(`if it is missing, or if "latest" has changed`).elsewhere("image_pull_policy force_pull"),
			attr("container_user", String, `"postgres"`, "The user in the container.").byDefault("the image's"),
			attr("network", String, `"host"`, `"none", "host", or the name of a podman network.`).elsewhere("network_mode"),
			attr("volumes", List, `["/srv/backup:/backup"]`, "The directories and volumes to mount in the container.").elsewhere("volume mount mounts volume_mount volume_mounts"),
		),
		onPage("jobs/http-requests.md",
			attr("method", String, `"POST"`, "The method, in capitals.").byDefault(`"GET"`),
			attr("url", String, `"https://example.com/hook"`, "The URL of the request.").required().elsewhere("endpoint uri"),
			attr("query", Map, `{ day = "2026-03-01" }`, "Parameters that are encoded and appended to the URL."),
			attr("headers", Map, `{ Accept = "application/json" }`, "The headers of the request.").elsewhere("header"),
			attr("body", String, `jsonencode({ text = "done" })`, "The body of the request.").elsewhere("data payload json"),
			attr("expected_status", OneOrList, `[200, 404]`, "The statuses that count as a success: codes, classes or ranges.").
				byDefault(`"2xx"`).elsewhere("expect_code status status_code expect_status"),
			attr("expected_body", String, `"ok"`, "A regular expression that some part of the response must match.").elsewhere("expect_body response_check"),
		),
		onPage("migration/xxl-job.md",
			attr("app", String, `"billing"`, "The executor_app that has the handler.").required().names("executor_app"),
			attr("handler", String, `"settleHandler"`, "The name of the handler.").required().elsewhere("executor_handler job_handler"),
			attr("routing", String, `"failover"`, "How the executor is chosen.").oneOf(append(model.Routings(), model.RoutingBroadcast)...).
				byDefault(`"round_robin"`).elsewhere("executor_route_strategy"),
		),
		onPage("jobs/pipelines.md",
			attr("job", String, `"load"`, "The job to call, or whose run to wait for.").required().names("job").elsewhere("trigger_dag_id external_dag_id"),
			attr("params", Any, `{ day = "2026-03-01" }`, "The parameters of the called job as a map, or the parameter of a handler as a string.").elsewhere("with conf inputs"),
			attr("task", String, `"load"`, "The task of the other job to wait for.").byDefault("the whole run").elsewhere("external_task_id"),
			attr("time", String, `dateadd(run.time, -1, "day")`, "The run.time of the awaited run.").byDefault("run.time").elsewhere("execution_delta"),
			attr("message", String, `"Deploy to production?"`, "The question for the person who decides.").elsewhere("prompt"),
			attr("approvers", List, `["group:leads", "oidc:ann@example.com"]`, "The tokens, people and groups that may decide.").
				byDefault("every operator").elsewhere("reviewers submitter assigned_users"),
			attr("exclude_starter", Bool, `true`, "If true, nobody who has started or retried the run may approve it.").
				byDefault("false").elsewhere("prevent_self_review"),
		),
	)
}

// withDrivers notes the drivers that accept each attribute.
func withDrivers(entries []*Entry) []*Entry {
	for _, a := range model.TaskAttributes() {
		if e := named(entries, a.Name); e != nil {
			e.OnlyFor = append(e.OnlyFor, a.Drivers...)
		}
	}
	return entries
}

func retryBlock() *Entry {
	return block("retry", `attempts = 3`, "jobs/tasks.md", "A task that fails or times out is repeated. The number of attempts includes the first.",
		attr("attempts", Number, `3`, "The number of attempts, including the first.").required().
			elsewhere("retries max_retries max_attempts count limit max times tries backoff_limit"),
		attr("backoff", Duration, `"1m"`, "The pause before the second attempt. It doubles each time, and is shortened by up to a quarter at random.").byDefault(`"10s"`).
			elsewhere("delay retry_delay restart_sec interval wait initial_delay min_backoff"),
		attr("max_backoff", Duration, `"30m"`, "The longest pause. For a constant pause, set it to backoff.").
			byDefault(`"10m", or backoff if that is longer`).elsewhere("max_delay max_retry_delay max_interval delay_function exponential retry_exponential_backoff"),
	).elsewhere("restart reschedule retry_policy")
}

func shardsBlock() *Entry {
	return block("shards", `items = ["a", "b"]`, "jobs/shards.md", "Runs the task several times in parallel: for each item, on each node, or for parts of a range.",
		attr("count", Number, `8`, "The number of shards.").elsewhere("replicas completions instances"),
		attr("per_node", Bool, `true`, "If true, there is one shard on each node.").byDefault("false").elsewhere("all_nodes broadcast"),
		attr("absent_nodes", String, `"wait"`, "What happens to the shard of a node that is unreachable or faulty.").byDefault(`"fail", or "skip" with a range or a list`),
		attr("range", List, `[0, 10000]`, "Numbers to divide among the shards. The second number is not included."),
		attr("items", List, `["a", "b"]`, "A list to divide among the shards. A shard reads its element as shard.item.").elsewhere("for_each values with_items loop list"),
		attr("items_from", String, `"list"`, "An earlier task whose whole output is the list.").names("task"),
		attr("items_file", String, `"/srv/customers.txt"`, "A file on the node that contains the list."),
		attr("items_command", String, `"ls /srv/inbox"`, "A script that prints the list."),
		attr("items_format", String, `"lines"`, "Whether the list is a JSON array, or has one item on each line.").byDefault(`"json" for items_from, and otherwise "auto"`),
		attr("names", List, `["east", "west"]`, "A name for each shard.").byDefault("its item, range or node"),
		attr("max_parallel", Number, `4`, "How many shards run at once.").elsewhere("parallelism concurrency serial parallel"),
		attr("max_failures", Number, `0`, "When more shards than this have failed, no further shard starts.").elsewhere("fail_fast"),
	).elsewhere("matrix strategy shard expand")
}

func pollBlock() *Entry {
	return block("poll", `every = "1m"; timeout = "2h"`, "jobs/pipelines.md", `Repeats the task for as long as its result means "not yet".`,
		attr("every", Duration, `"1m"`, "The time between polls, at least 10s.").required().elsewhere("interval poke_interval delay"),
		attr("timeout", Duration, `"2h"`, "The task fails if it is not ready this long after the first poll.").required(),
		attr("not_yet", List, `[1]`, `The exit codes or HTTP statuses that mean "not yet".`).byDefault("[1], or [404] for http"),
	).elsewhere("sensor until wait_for")
}

func exitCodesBlock() *Entry {
	return block("exit_codes", `success = [24]`, "jobs/tasks.md", "Gives exit codes or HTTP statuses a different meaning.",
		attr("success", List, `[24]`, "These codes count as a success, as 0 always does.").elsewhere("ok success_exit_status success_codes"),
		attr("skip", List, `[99]`, "The task counts as skipped.").elsewhere("skip_on_exit_code"),
		attr("no_retry", List, `[2]`, "The task fails at once, even if it has attempts left.").elsewhere("fail fatal"),
	)
}
