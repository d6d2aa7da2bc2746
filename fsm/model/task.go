package model

import "slices"

// Task is the definition of one task of a job.
type Task struct {
	// Name is the name of the task, which is unique in its job.
	Name string `codec:"n" json:"name"`
	// Driver determines how the task runs: exec (the default), shell, podman, http or noop, or one of job, wait and
	// approval, which need no node.
	Driver string `codec:"d,omitempty" json:"driver"`
	// Command is the program for the exec driver, the script for the shell driver, or the entrypoint for the podman
	// driver.
	Command string `codec:"c,omitempty" json:"command,omitempty"`
	// Args lists the arguments of the program, at most 1,000.
	Args []string `codec:"a,omitempty" json:"args,omitempty"`
	// Env holds the environment variables of the process.
	Env map[string]string `codec:"e,omitempty" json:"env,omitempty"`
	// Dir is the working directory. Defaults to the run's workspace, or /. A leading ~ is the home directory of the
	// task's user.
	Dir string `codec:"di,omitempty" json:"dir,omitempty"`
	// Timeout is the time limit for one attempt. By default there is no limit.
	Timeout Duration `codec:"t,omitempty" json:"timeout,omitempty"`
	// Grace is the time between SIGTERM and SIGKILL when an attempt is stopped. Defaults to 10s.
	Grace Duration `codec:"g,omitempty" json:"kill_grace,omitempty"`
	// Weight is the amount of a node's capacity that an attempt takes. Defaults to 1.
	Weight int `codec:"w,omitempty" json:"weight,omitempty"`
	// DependsOn lists the tasks that must end before this task starts.
	DependsOn []string `codec:"do,omitempty" json:"depends_on,omitempty"`
	// IdleTimeout is the longest time for which an attempt may print nothing. By default there is no limit.
	IdleTimeout Duration `codec:"idt,omitempty" json:"idle_timeout,omitempty"`
	// OnIdle is the action after idle_timeout: stop (the default) or alert.
	OnIdle string `codec:"oni,omitempty" json:"on_idle,omitempty"`
	// OutputLimit is the amount of an attempt's output that is kept, in bytes. Defaults to 10 MiB.
	OutputLimit int64 `codec:"ol,omitempty" json:"output_limit,omitempty"`
	// Retry determines how a failed shard is retried. By default it is not retried.
	Retry Retry `codec:"r" json:"retry,omitzero"`
	// Idempotent declares that the task can safely run twice at once, so that a new attempt may start while an attempt
	// on an unreachable node may still be running.
	Idempotent bool `codec:"ip,omitempty" json:"idempotent,omitempty"`
	// OnNodeLoss determines how a shard is handled if its node is lost: restart (the default), fail, skip (only for
	// per_node tasks) or wait.
	OnNodeLoss string `codec:"nl,omitempty" json:"on_node_loss,omitempty"`
	// StopAfter is the time for which a process may continue after its node loses contact with the leader, from 5s to
	// 24h. By default it is the time for which the process has been running, but at least 30s and at most 10m, and 10m
	// for a task that is constrained to one node by name.
	StopAfter Duration `codec:"sa,omitempty" json:"stop_after,omitempty"`
	// User is the user that runs the process, as "name", "uid" or "uid:gid". Defaults to the node's job_user, or the
	// agent's user.
	User string `codec:"u,omitempty" json:"user,omitempty"`
	// Umask is the file mode creation mask in octal, such as "0027". Defaults to 022.
	Umask string `codec:"um,omitempty" json:"umask,omitempty"`
	// Isolation gives each attempt its own PID namespace if it is pidns. By default there is no isolation.
	Isolation string `codec:"is,omitempty" json:"isolation,omitempty"`
	// NoOutputCopy keeps the task's output files on the node that runs it. The last 4 KiB are still replicated.
	NoOutputCopy bool `codec:"noc,omitempty" json:"no_output_copy,omitempty"`
	// NoNewPrivs prevents the process and its children from gaining privileges, for example through sudo.
	NoNewPrivs bool `codec:"nn,omitempty" json:"no_new_privs,omitempty"`
	// PrivateTmp gives each attempt its own empty /tmp and /var/tmp.
	PrivateTmp bool `codec:"pt,omitempty" json:"private_tmp,omitempty"`
	// CPU is the maximum number of processor cores that an attempt can use, such as 0.5. By default there is no limit.
	CPU float64 `codec:"cp,omitempty" json:"cpu,omitempty"`
	// Memory is the memory limit of an attempt, in bytes. By default there is no limit.
	Memory int64 `codec:"me,omitempty" json:"memory,omitempty"`
	// Pids is the maximum number of processes and threads of an attempt. By default there is no limit.
	Pids int `codec:"pi,omitempty" json:"pids,omitempty"`
	// HTTP is the request that the http driver sends.
	HTTP *HTTPCall `codec:"h,omitempty" json:"http,omitempty"`
	// Container is the container that the podman driver runs.
	Container *Container `codec:"ct,omitempty" json:"container,omitempty"`
	// Handler is the code inside an application that the xxl-job driver runs.
	Handler *Handler `codec:"hd,omitempty" json:"handler,omitempty"`
	// RunIf is the condition on the results of the tasks in depends_on: all_success (the default), all_done, any_failed,
	// none_failed or success_or_skipped. A task without when must set it if it depends on a task that has dependencies, and
	// that when or an exit code may skip.
	RunIf string `codec:"ri,omitempty" json:"run_if,omitempty"`
	// RunIfStopped lets the task run even if its run has been cancelled, replaced or timed out.
	RunIfStopped bool `codec:"rs,omitempty" json:"run_if_stopped,omitempty"`
	// NoRunIfStopped is run_if_stopped = false. A task with the run_if all_done must set one of the two.
	//
	// It is not stored; see [JobSpec.Explicit].
	NoRunIfStopped bool `codec:"-" json:"no_run_if_stopped,omitempty"`
	// Shards divides the task into parts that run in parallel. By default the task has one shard.
	Shards *Shards `codec:"s,omitempty" json:"shards,omitempty"`
	// Placing applies in addition to that of the job.
	Placing
	// MaxPerNode is the maximum number of attempts of the task on one node at once, across all runs of the job. By
	// default only the node's capacity limits it.
	MaxPerNode int `codec:"mn,omitempty" json:"max_per_node,omitempty"`
	// Pools lists the pools from which an attempt takes units, sorted by name.
	Pools []PoolUse `codec:"po,omitempty" json:"pools,omitempty"`
	// Exprs lists the expressions that the task's strings refer to as ${expr.N}, where N is an index into this list.
	Exprs []Expr `codec:"x,omitempty" json:"exprs,omitempty"`
	// When is a string that expands to "true" or "false". If it is false, the task is skipped. By default the task runs.
	When string `codec:"wh,omitempty" json:"when,omitempty"`
	// Poll repeats the task until its result is something other than "not yet".
	Poll *Poll `codec:"pol,omitempty" json:"poll,omitempty"`
	// ExitCodes gives some exit codes or HTTP statuses a meaning other than an ordinary failure.
	ExitCodes *ExitCodes `codec:"ec,omitempty" json:"exit_codes,omitempty"`
	// Shell is the program that runs the script of the shell driver, optionally followed by its options. Defaults to
	// "bash -euo pipefail", or to "#! line" for a script that names its own interpreter.
	Shell string `codec:"sh,omitempty" json:"shell,omitempty"`
	// ScriptReferences is set by the cluster if the task's script has references. It is quoted if each of them is one
	// value. It is pasted in a stored job whose references become a part of the script's text; omit it to change that.
	ScriptReferences string `codec:"sr,omitempty" json:"script_references,omitempty"`
	// Files lists files that are added to the job's files, and replace job files of the same name.
	Files []File `codec:"fi,omitempty" json:"files,omitempty"`
	// NoWorkspace keeps the task out of its job's workspace, so that it may run on any node.
	NoWorkspace bool `codec:"nw,omitempty" json:"no_workspace,omitempty"`
	// Other is the job that the job driver calls, or that the wait driver waits for.
	Other *OtherJob `codec:"oj,omitempty" json:"other,omitempty"`
	// Message is the text that the approval driver shows to the person who decides.
	Message string `codec:"ms,omitempty" json:"message,omitempty"`
	// Approvers lists who may decide about a task of the approval driver: the names of tokens, people as oidc:NAME, and groups
	// as group:NAME. By default every operator of the namespace may.
	Approvers []string `codec:"apv,omitempty" json:"approvers,omitempty"`
	// ExcludeStarter refuses the approval of anyone who has started or retried the run, or a run of the same
	// namespace that has led to it.
	ExcludeStarter bool `codec:"xs,omitempty" json:"exclude_starter,omitempty"`
	// Sensitive hides the output of the task, and masks it and the values derived from it in the tasks that read it.
	Sensitive bool `codec:"sn,omitempty" json:"sensitive,omitempty"`
}

// taskAttributes lists the attributes of a task, in the order in which they are printed. Blocks are not listed.
//
// To add an attribute of a task, add a field to [Task] and a row with the newest log format, as in Feature: 12. Describe
// it in scheduling/language/joblang/task.go and in the manual. docs/design/checklists.md has the details.
var taskAttributes = slices.Concat(
	[]TaskAttribute{
		{Name: "depends_on", field: func(t *Task) any { return &t.DependsOn }},
		{Name: "run_if", field: func(t *Task) any { return &t.RunIf }},
		{Name: "run_if_stopped", Feature: FeatureRunIfStopped, field: func(t *Task) any { return &t.RunIfStopped }},
		{Name: "when", Feature: FeaturePipelines, Takes: TakesReferences, textOrder: 12, field: func(t *Task) any { return &t.When }},
		{Name: "driver", field: func(t *Task) any { return &t.Driver }},
	},
	onlyFor([]string{DriverShell}, nil, []TaskAttribute{
		{Name: "shell", Feature: FeaturePipelines, field: func(t *Task) any { return &t.Shell }},
	}),
	onlyFor([]string{DriverPodman}, inContainer, []TaskAttribute{
		{Name: "image", Feature: FeatureContainers, Takes: TakesReferences, textOrder: 5, field: func(t *Task) any { return &t.Container.Image }},
		{Name: "pull", Feature: FeatureContainers, field: func(t *Task) any { return &t.Container.Pull }},
		{Name: "container_user", Feature: FeatureContainers, field: func(t *Task) any { return &t.Container.User }},
		{Name: "network", Feature: FeatureContainers, field: func(t *Task) any { return &t.Container.Network }},
		{Name: "volumes", Feature: FeatureContainers, Takes: TakesReferences, textOrder: 6, field: func(t *Task) any { return &t.Container.Volumes }},
	}),
	onlyFor([]string{DriverHTTP}, inHTTP, []TaskAttribute{
		{Name: "method", field: func(t *Task) any { return &t.HTTP.Method }},
		{Name: "url", Takes: TakesSecrets, textOrder: 7, field: func(t *Task) any { return &t.HTTP.URL }},
		{Name: "query", Feature: FeatureURLEncoding, Takes: TakesSecrets, textOrder: 8, field: func(t *Task) any { return &t.HTTP.Query }},
		{Name: "headers", Takes: TakesSecrets, textOrder: 9, field: func(t *Task) any { return &t.HTTP.Headers }},
		{Name: "body", Takes: TakesSecrets, textOrder: 10, field: func(t *Task) any { return &t.HTTP.Body }},
		{Name: "expected_status", field: func(t *Task) any { return &t.HTTP.ExpectedStatus }},
		{Name: "expected_body", Feature: FeatureExpectedBody, field: func(t *Task) any { return &t.HTTP.ExpectedBody }},
	}),
	onlyFor([]string{DriverXXLJob}, inHandler, []TaskAttribute{
		{Name: "app", Feature: FeatureHandlers, field: func(t *Task) any { return &t.Handler.App }},
		{Name: "handler", Feature: FeatureHandlers, field: func(t *Task) any { return &t.Handler.Name }},
		{Name: "params", Feature: FeatureHandlers, Takes: TakesReferences, textOrder: 11, field: func(t *Task) any { return &t.Handler.Params }},
		{Name: "routing", Feature: FeatureHandlers, field: func(t *Task) any { return &t.Handler.Routing }},
	}),
	onlyFor([]string{DriverJob, DriverWait}, inOther, []TaskAttribute{
		{Name: "job", Feature: FeaturePipelines, field: func(t *Task) any { return &t.Other.Job }},
	}),
	onlyFor([]string{DriverJob}, inOther, []TaskAttribute{
		{Name: "params", Feature: FeaturePipelines, Takes: TakesReferences, textOrder: 14, field: func(t *Task) any { return &t.Other.Params }},
	}),
	onlyFor([]string{DriverWait}, inOther, []TaskAttribute{
		{Name: "task", Feature: FeaturePipelines, field: func(t *Task) any { return &t.Other.Task }},
		{Name: "time", Feature: FeaturePipelines, Takes: TakesReferences, textOrder: 15, field: func(t *Task) any { return &t.Other.Time }},
	}),
	onlyFor([]string{DriverApproval}, nil, []TaskAttribute{
		{Name: "message", Feature: FeaturePipelines, Takes: TakesReferences, textOrder: 13, field: func(t *Task) any { return &t.Message }},
		{Name: "approvers", Feature: FeatureApprovers, field: func(t *Task) any { return &t.Approvers }},
		{Name: "exclude_starter", Feature: FeatureApprovers, field: func(t *Task) any { return &t.ExcludeStarter }},
	}),
	[]TaskAttribute{
		{Name: "script_references", Feature: FeatureScripts, field: func(t *Task) any { return &t.ScriptReferences }},
		{Name: "command", Takes: TakesReferences, textOrder: 1, field: func(t *Task) any { return &t.Command }},
		{Name: "args", Takes: TakesReferences, textOrder: 2, field: func(t *Task) any { return &t.Args }},
		{Name: "user", field: func(t *Task) any { return &t.User }},
		{Name: "dir", Takes: TakesReferences, textOrder: 4, field: func(t *Task) any { return &t.Dir }},
		{Name: "umask", field: func(t *Task) any { return &t.Umask }},
		{Name: "isolation", field: func(t *Task) any { return &t.Isolation }},
		{Name: "no_new_privs", Feature: FeatureConfinedTasks, field: func(t *Task) any { return &t.NoNewPrivs }},
		{Name: "private_tmp", Feature: FeatureConfinedTasks, field: func(t *Task) any { return &t.PrivateTmp }},
		{Name: "workspace", Feature: FeaturePipelines, field: func(t *Task) any { return &t.NoWorkspace }},
		{Name: "copy_output", Feature: FeatureOutputCopies, field: func(t *Task) any { return &t.NoOutputCopy }},
		{Name: "sensitive", Feature: FeatureSensitiveTasks, field: func(t *Task) any { return &t.Sensitive }},
		{Name: "idempotent", field: func(t *Task) any { return &t.Idempotent }},
		{Name: "on_node_loss", field: func(t *Task) any { return &t.OnNodeLoss }},
		{Name: "stop_after", field: func(t *Task) any { return &t.StopAfter }},
		{Name: "timeout", field: func(t *Task) any { return &t.Timeout }},
		{Name: "kill_grace", field: func(t *Task) any { return &t.Grace }},
		{Name: "idle_timeout", Feature: FeatureIdleTimeout, field: func(t *Task) any { return &t.IdleTimeout }},
		{Name: "on_idle", Feature: FeatureIdleTimeout, field: func(t *Task) any { return &t.OnIdle }},
		{Name: "cpu", Max: MaxCPU, field: func(t *Task) any { return &t.CPU }},
		{Name: "memory", Max: MaxMemory, field: func(t *Task) any { return &t.Memory }},
		{Name: "pids", Max: MaxPids, field: func(t *Task) any { return &t.Pids }},
		{Name: "output_limit", Max: MaxOutputLimit, field: func(t *Task) any { return &t.OutputLimit }},
		{Name: "weight", Max: MaxWeight, field: func(t *Task) any { return &t.Weight }},
		{Name: "max_per_node", Feature: FeaturePlacementRules, Max: MaxPerNodeLimit, field: func(t *Task) any { return &t.MaxPerNode }},
		{Name: "placement", Feature: FeaturePlacementStrategies, field: func(t *Task) any { return &t.Strategy }},
		{Name: "pools", Feature: FeaturePlacementRules, field: func(t *Task) any { return &t.Pools }},
		{Name: "env", Takes: TakesSecrets, textOrder: 3, field: func(t *Task) any { return &t.Env }},
	},
)
