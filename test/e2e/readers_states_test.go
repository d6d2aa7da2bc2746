package e2e

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman/podmantest"
)

// This file lists the drivers and states of TestReadersInEveryState. The names of the states are those of
// docs/runs/status.md, and the kinds of waits those of "rota ready --help".

const (
	readerOutput   = "printed-by-main"
	readerQuestion = "Ship it?"
)

// readerDriver describes how a task of one driver is made to behave.
type readerDriver struct {
	name string
	// tasks has the attributes for each behavior that the driver can have: succeed, fail, hang, ignore-stop and not-start.
	tasks map[string]string
	// code is the exit code or the status of a failure, and failure a pattern for its explanation.
	code, failure string
	// waitsFor is set if the driver waits without a node, and waiting is a pattern for the explanation of that wait.
	waitsFor, waiting string
}

func (d *readerDriver) prints() bool { return d.waitsFor == "" && d.name != "noop" }

func processDriver(name, format, notStart string) readerDriver {
	script := func(text string) string { return fmt.Sprintf(format, text) }
	const echo = "echo " + readerOutput
	return readerDriver{name: name, code: "3", failure: "exit code 3", tasks: map[string]string{
		"succeed": script(echo), "fail": script(echo + "; exit 3"), "hang": script(echo + "; exec sleep 900"),
		"ignore-stop": script("trap '' TERM; " + echo + "; exec sleep 900"), "not-start": notStart,
	}}
}

// readerDrivers takes the URL of the server for http tasks. In the job texts of this file, " | " separates lines.
func readerDrivers(url string) []readerDriver {
	const container = `pull = "never" | network = "none" | command = "sh" | `
	get := func(path string) string { return fmt.Sprintf("url = %q", url+path) }
	handler := func(params string) string { return fmt.Sprintf(`app = "app" | handler = "h" | params = %q`, params) }
	await := func(job string) string { return fmt.Sprintf("job = %q | time = %q", job, awaitedTime) }
	ask := fmt.Sprintf("message = %q", readerQuestion)
	return []readerDriver{
		processDriver("exec", `command = "/bin/sh" | args = ["-c", %q]`, `command = "/missing"`),
		processDriver("shell", "command = %q", `command = "true" | dir = "/missing"`),
		processDriver("podman", container+`args = ["-c", %q] | image = "`+podmantest.Image+`"`, container+`image = "localhost/missing"`),
		{name: "http", code: "503", failure: "503", tasks: map[string]string{"succeed": get("/succeed"), "fail": get("/fail"), "hang": get("/hang")}},
		{name: "xxl-job", failure: "out of stock", tasks: map[string]string{
			"succeed": handler("succeed"), "fail": handler("fail"), "hang": handler("hang"), "ignore-stop": handler("hang"),
			"not-start": `app = "app" | handler = "missing"`, "lack-executor": `app = "empty" | handler = "h"`,
		}},
		{name: "job", failure: "other-fails", waitsFor: "other_job", waiting: "other-hangs", tasks: map[string]string{
			"succeed": `job = "other-succeeds"`, "fail": `job = "other-fails"`, "hang": `job = "other-hangs"`,
		}},
		{name: "wait", failure: "other-fails", waitsFor: "other_job", waiting: "other-hangs", tasks: map[string]string{
			"succeed": await("other-succeeds"), "fail": await("other-fails"), "hang": await("other-hangs"),
		}},
		{name: "approval", failure: "rejected", waitsFor: "approval", waiting: "approval", tasks: map[string]string{"succeed": ask, "fail": ask, "hang": ask}},
		{name: "noop", tasks: map[string]string{"succeed": ""}},
	}
}

// readerState describes how the task "main" of a run reaches a state, and what the commands must then report.
type readerState struct {
	name string
	// drivers restricts the state to these drivers. does is the behavior of main, by default "succeed".
	drivers, does string
	// attrs and job are added to main and to its job. timeout is that of main, by default an hour.
	attrs, job, timeout string
	// start creates the run. By default, the job's schedule does. then is called afterwards.
	start, then func(*readerCase)

	// run and task are the states of the run and of main. row is the state in main's last row of "rota status", if it differs.
	run, task, row string
	// says is a pattern for the explanation, and waitsFor is main's value in "rota ready".
	says, waitsFor string
	// began is set if an attempt of main has begun, and mayBeSilent if it may have ended before it printed anything.
	began, mayBeSilent bool
	// asks is set if another task waits for approval.
	asks bool
}

const (
	placedDrivers = "exec shell podman http xxl-job"
	codedDrivers  = "exec shell podman http"
	firstAsks     = `task "first" { | driver = "approval" | message = "` + readerQuestion + `" | timeout = "1h" | }`
	afterFirst    = `depends_on = ["first"]`
	brokenTask    = `task "broken" { command = "/bin/false" }`
	queues        = `overlap = "queue" | task "last" { | driver = "approval" | timeout = "1h" | depends_on = ["main"] | }`
	nowhere       = `constraint { | attribute = "name" | value = "nowhere" | }`
)

func pendingStates() []readerState {
	return []readerState{
		{name: "delayed", start: startWith("--in", "1h"), run: "pending", task: "waiting", says: "was requested", waitsFor: "time"},
		{
			name: "queued", job: queues,
			start: (*readerCase).startSecond, run: "pending", task: "pending", row: "pending|armed", says: "earlier run|blocked by run|same job", waitsFor: "run",
		},
		{name: "held", job: "paused = true", start: startWith("--in", "1s"), run: "pending", task: "pending", says: "resume|paused", waitsFor: "job"},
		{
			name: "queued-when", drivers: "exec approval", job: queues, attrs: `when = run.job != ""`, start: (*readerCase).startSecond,
			run: "pending", task: "pending", row: "pending|armed", says: "earlier run|blocked by run|same job", waitsFor: "run",
		},
		{
			name: "held-when", drivers: "exec approval", job: "paused = true", attrs: `when = run.job == ""`, start: startWith("--in", "1s"),
			run: "pending", task: "pending", says: "resume|paused", waitsFor: "job",
		},
		{name: "no-pool", drivers: placedDrivers, attrs: `pool = "full"`, run: "pending", task: "pending", says: `pool full`, waitsFor: "place"},
		{name: "no-pool-when", drivers: placedDrivers, attrs: `pool = "full" | when = run.job != ""`, run: "pending", task: "pending", says: `pool full`, waitsFor: "place"},
		{name: "no-node", drivers: placedDrivers + " noop", job: nowhere, run: "pending", task: "pending", says: "nowhere", waitsFor: "place"},
		{name: "no-executor", does: "lack-executor", run: "pending", task: "pending", says: "no executor", waitsFor: "place"},
	}
}

func activeStates(d *readerDriver) []readerState {
	// The run of each driver waits for a different run.time.
	ownTime := time.Unix(1e9+int64(crc32.ChecksumIEEE([]byte(d.name))%1e8), 0).Format(time.RFC3339)
	row := "running"
	if d.waitsFor != "" {
		row = "waiting"
	}
	return []readerState{
		{name: "dependency", job: firstAsks, attrs: afterFirst, run: "running", task: "waiting", says: "first", waitsFor: "task", asks: true},
		{
			name: "doomed", job: firstAsks + " | " + brokenTask, attrs: `depends_on = ["first", "broken"]`, then: func(c *readerCase) { c.awaitTask("broken", "failed") },
			run: "running", task: "waiting", says: "will not run.*broken", waitsFor: "task", asks: true,
		},
		{
			name: "asked-again", attrs: `depends_on = ["between"]`, start: startWith("--time", ownTime), then: (*readerCase).renewApproval,
			job: firstAsks + ` | task "between" { | driver = "wait" | job = "other-succeeds" | timeout = "1h" | ` + afterFirst + " | }",
			run: "running", task: "waiting", says: "first.*asked again", waitsFor: "task", asks: true,
		},
		{name: "busy", does: "hang", run: "running", task: "running", row: row, says: d.waiting, waitsFor: d.waitsFor, began: true},
		{
			name: "busy-shards", drivers: placedDrivers, does: "hang", attrs: "shards { | count = 3 | max_parallel = 1 | }",
			run: "running", task: "running", waitsFor: "turn", began: true,
		},
		{
			name: "between-polls", drivers: codedDrivers, does: "fail", attrs: `poll { | every = "1h" | timeout = "5h" | not_yet = [` + d.code + "] | }",
			run: "running", task: "running", row: "waiting", says: "poll", waitsFor: "poll", began: true,
		},
		{
			name: "backoff", drivers: placedDrivers + " job", does: "fail", attrs: `retry { | attempts = 2 | backoff = "1h" | }`,
			run: "running", task: "running", row: "pending|waiting", says: "retried|try 2 of 2", waitsFor: "time", began: true,
		},
		{name: "stopping", does: "ignore-stop", attrs: `kill_grace = "10m"`, then: (*readerCase).cancelBegun, run: "running", task: "running", says: "being stopped", began: true},
		{
			name: "cleanup", drivers: placedDrivers + " job", does: "hang", job: firstAsks, attrs: afterFirst + ` | run_if = "all_done" | run_if_stopped = true`,
			then: func(c *readerCase) { c.awaitTask("first", "running"); c.cancel() },
			run:  "running", task: "running", row: row, says: "clean(ing )?up|other-hangs", waitsFor: d.waitsFor, began: true,
		},
	}
}

func finalStates(d *readerDriver) []readerState {
	const shards = "shards { count = 2 }"
	quickKill := ""
	if d.tasks["ignore-stop"] != "" {
		quickKill = `kill_grace = "1s"`
	}
	return []readerState{
		{name: "good", then: decideWith("approve"), run: "succeeded", task: "succeeded", began: true},
		{name: "good-shards", drivers: placedDrivers + " noop", attrs: shards, run: "succeeded", task: "succeeded", began: true},
		{name: "bad", does: "fail", then: decideWith("reject"), run: "failed", task: "failed", says: d.failure, began: true},
		{name: "bad-shards", drivers: placedDrivers, does: "fail", attrs: shards, run: "failed", task: "failed", says: d.failure, began: true},
		{name: "no-start", does: "not-start", run: "failed", task: "failed", row: "start_failed", says: "missing", began: true, mayBeSilent: true},
		{name: "overdue", does: "hang", attrs: quickKill, timeout: "5s", run: "failed", task: "failed", row: "timeout", says: "time(d )?out|within", began: true, mayBeSilent: true},
		{name: "run-overdue", job: `timeout = "5s" | ` + firstAsks, attrs: afterFirst, run: "failed", task: "cancelled", says: "time(d )?out"},
		{name: "stopped-early", job: queues, start: (*readerCase).startSecond, then: (*readerCase).cancel, run: "cancelled", task: "cancelled", says: "on request"},
		{name: "stopped-late", does: "hang", attrs: quickKill, then: (*readerCase).cancelBegun, run: "cancelled", task: "cancelled", began: true},
		{name: "unwanted", attrs: `when = run.job == ""`, run: "succeeded", task: "skipped", says: "when|condition"},
		{name: "skip-code", drivers: codedDrivers, does: "fail", attrs: "exit_codes { skip = [" + d.code + "] }", run: "succeeded", task: "skipped", says: d.failure, began: true},
		{name: "upstream", job: brokenTask, attrs: `depends_on = ["broken"]`, run: "failed", task: "upstream_failed", says: "broken"},
		{name: "undecidable", attrs: "when = jsondecode(run.job).ok", run: "failed", task: "failed", row: "failed|start_failed", says: "jsondecode"},
	}
}

// states returns the states that a task of the driver can have.
func (d *readerDriver) states() (possible []readerState) {
	for _, s := range slices.Concat(pendingStates(), activeStates(d), finalStates(d)) {
		if s.does == "" {
			s.does = "succeed"
		}
		if _, can := d.tasks[s.does]; can && (s.drivers == "" || slices.Contains(strings.Fields(s.drivers), d.name)) {
			possible = append(possible, s)
		}
	}
	return possible
}
