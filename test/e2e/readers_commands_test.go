package e2e

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
)

// This file lists the commands of TestReadersInEveryState, with the results that the manual promises.

func (c *readerCase) readings() []reading {
	return slices.Concat([]reading{c.statusReading(), c.shardsReading(), c.readyReading(), c.topReading()},
		c.runReadings(), c.logReadings(), c.jobReadings(), c.ledgerReadings())
}

func (c *readerCase) ended() bool { return c.run != "pending" && c.run != "running" }

func (c *readerCase) rowState() string { return cmp.Or(c.row, c.task) }

// jsonField returns a pattern for a field whose value matches a pattern.
func jsonField(name, value string) string { return fmt.Sprintf(`"%s": ?"(%s)"`, name, value) }

// onlyIf returns a pattern that is required if the condition holds, and forbidden otherwise.
func onlyIf(condition bool, pattern string) string {
	if condition {
		return pattern
	}
	return "!" + pattern
}

func exitsWithZeroIf(condition bool) []int {
	if condition {
		return []int{0}
	}
	return []int{1}
}

func (c *readerCase) awaitsApproval() bool { return c.asks || c.waitsFor == "approval" }

func (c *readerCase) statusReading() reading {
	r := reading{
		command: "status RUN",
		table: []string{
			"^State +" + c.shownState(), `^main +\S+ +[-1] +(` + c.rowState() + ") ", c.says, `!^main +\S+ +2 `, "!original_time",
			onlyIf(c.awaitsApproval(), "rota approve "+c.id),
		},
		json: []string{"^  " + jsonField("state", c.run), `"name": "main",\s+` + jsonField("state", c.task), "!original_time"},
	}
	if c.waitsFor == "turn" {
		r.table = append(r.table, "turn: 2 of 3")
	}
	if c.task == "cancelled" {
		r.table = append(r.table, "!cancelled .*eligible node")
	}
	if c.run != "pending" {
		r.table = append(r.table, "!for the run to start")
	}
	if c.driver.waitsFor != "" {
		r.table = append(r.table, `!^main .* n1 `)
	}
	return r
}

func (c *readerCase) shardsReading() reading {
	r := reading{command: "shards RUN main", table: []string{`!^main +\d +\S+ +\w+ +2 `}}
	if c.began {
		r.table = append(r.table, `^main +0 +\S+ +(`+c.rowState()+"|"+c.task+") +1 ")
		r.json = []string{jsonField("state", strings.ReplaceAll(c.rowState(), "waiting", "pending")+"|"+c.task)}
	}
	if c.task == "skipped" && !c.began {
		r.table = append(r.table, `!^main +\d +\S+ +\w+ +1 `)
	}
	if c.driver.waitsFor != "" {
		r.table = append(r.table, `!^main .* n1 `)
	}
	return r
}

func (c *readerCase) readyReading() reading {
	if c.waitsFor == "" {
		return reading{command: "ready JOB", table: []string{"!" + c.id}, json: []string{"!" + c.id}}
	}
	return reading{
		command: "ready JOB",
		table:   []string{c.id + ` +(main|-) +\S+ +` + c.waitsFor + " .*(" + c.says + ")"},
		json:    []string{jsonField("waits_for", c.waitsFor), c.says},
	}
}

func (c *readerCase) topReading() reading {
	running := c.rowState() == "running"
	r := reading{command: "top JOB", table: []string{onlyIf(running, " 1 running")}, json: []string{onlyIf(running, `"running_total": 1`)}}
	if c.waitsFor == "place" {
		r.table, r.json = append(r.table, " 1 waiting", c.says), append(r.json, c.says)
	}
	if c.ended() && c.job != queues {
		r.table, r.json = append(r.table, " 0 waiting"), append(r.json, `"waiting_total": 0`)
	}
	return r
}

func (c *readerCase) runReadings() []reading {
	verdict := c.run
	if c.run == "pending" {
		verdict = "waiting|starts in"
	}
	state := jsonField("state", c.run)
	why := reading{
		command: "why RUN", json: []string{state, c.says},
		table: []string{`\A.*(` + verdict + ")", c.says, "![Aa]ttempt 2 of task"},
	}
	if c.awaitsApproval() {
		why.table = append(why.table, "rota approve "+c.id)
	}
	if c.driver.waitsFor != "" {
		why.table = append(why.table, "!node for task main")
	}
	if c.name == "run-overdue" {
		why.table = append(why.table, "!rota logs")
	}
	if c.jobName == "xxl-job.stopped-late" {
		why.table = append(why.table, "may still be running")
	}
	return []reading{
		why,
		{command: "why JOB", table: []string{c.id + "|paused"}, json: []string{c.id + "|paused"}},
		{command: "runs JOB --state " + c.run, table: []string{c.id + ` +\S+ +` + c.shownState()}, json: []string{c.id, state}},
		{command: "retry RUN --dry-run", codes: exitsWithZeroIf(c.run == "failed" || c.run == "cancelled")},
	}
}

func (c *readerCase) hasPrinted() bool { return c.began && c.driver.prints() && !c.mayBeSilent }

// logText returns a text that "rota logs" must print, if there is one.
func (c *readerCase) logText() string {
	switch {
	case c.awaitsApproval():
		return readerQuestion
	case c.hasPrinted():
		return readerOutput
	case c.began && c.driver.name == "job":
		return "has called run"
	case c.waitsFor == "other_job":
		return c.driver.waiting
	}
	return ""
}

// logReadings expects the exit code 1 if there is neither output nor a note in its place. The error then names the run's state.
func (c *readerCase) logReadings() []reading {
	// A condition that cannot be evaluated counts as an attempt that failed to start.
	attempted := c.began || c.name == "undecidable"
	onlyWaited := c.name == "run-overdue" || c.began && c.ended() && slices.Contains([]string{"wait", "approval"}, c.driver.name)
	shows := !onlyWaited && (attempted || c.asks || c.task == "upstream_failed")
	whole := reading{command: "logs RUN", plain: true, codes: exitsWithZeroIf(shows), table: []string{
		c.logText(), onlyIf(onlyWaited, "write no output"), "!attempt 2,",
	}}
	// The pattern is not forbidden otherwise, because the output of a task can contain errors of its own.
	if !shows {
		whole.table = append(whole.table, "^Error: .*"+c.run)
	}
	part := reading{
		command: "logs RUN main --shard 0 --attempt 1 --lines 5 --since 1h --raw", plain: true,
		codes: exitsWithZeroIf(attempted && (c.driver.waitsFor == "" || c.driver.name == "job")),
	}
	search := reading{command: "logs RUN --grep PRINTED-BY -i", codes: exitsWithZeroIf(c.hasPrinted()), table: []string{"!incomplete|not be searched"}}
	if c.hasPrinted() {
		part.table, search.table, search.json = []string{readerOutput}, []string{readerOutput}, []string{readerOutput}
	} else if c.mayBeSilent {
		search.codes = []int{0, 1}
	}
	tail := whole
	tail.command = "logs JOB --tail 1000 --stream stdout"
	if c.job == queues || c.name == "delayed" { // the job's name does not select this run
		tail.command = strings.Replace(tail.command, "JOB", "RUN", 1)
	}
	all := []reading{whole, tail, part, search}
	if c.ended() {
		all = append(all, reading{command: "logs RUN -f", plain: true, table: []string{c.logText()}})
	}
	return all
}

func (c *readerCase) jobReadings() []reading {
	job := reading{command: "job JOB", table: []string{c.id + ", " + c.run, "^main +" + c.driver.name}, json: []string{c.id, jsonField("state", c.run)}}
	jobs := reading{command: "jobs --label case=JOB", table: []string{c.jobName + " .* " + c.shownState()}, json: job.json}
	switch c.name {
	case "delayed":
		job.table, jobs.table = []string{"^Delayed run +" + c.id}, []string{c.jobName, "!running"}
	case "queued", "queued-when": // the earlier run
		jobs.table = []string{c.jobName + " .* running"}
	}
	return []reading{
		job, jobs,
		{command: "history JOB", table: []string{`^ *2\b`}, json: []string{`"version": 2`}},
		{command: "diff JOB 1 2", table: []string{"draft"}, json: []string{"draft"}},
		{command: "export JOB", table: []string{`task "main"`}, json: []string{c.jobName}},
		{command: "plan -"},
		{command: "trend JOB --since 2d --by-task"},
		{command: "dismiss JOB", codes: []int{0, 1}, table: []string{"no open failure|Nothing was changed|not found"}},
		{command: "erase RUN", codes: []int{0, 1}, table: []string{"would erase run|still active"}},
	}
}

func (c *readerCase) ledgerReadings() []reading {
	if c.start != nil { // the run has no scheduled time
		return []reading{{command: "fires JOB", table: []string{"!" + c.id}, json: []string{"!" + c.id}}}
	}
	fires := reading{command: "fires JOB", table: []string{"ran .*" + c.id}, json: []string{c.id, onlyIf(c.ended(), jsonField("result", c.run))}}
	account := reading{command: "account JOB --since 1h", table: []string{"^1 due", " 0 unaccounted"}}
	verdict := cmp.Or(map[string]string{"pending": "undecided", "running": "ran"}[c.run], c.run)
	if c.run == "pending" {
		fires.table = []string{"undecided .*" + c.id}
	} else if c.ended() {
		fires.table, account.table = append(fires.table, c.id+" +- +"+c.shownState()), append(account.table, "1 "+c.run)
	}
	if verdict == "ran" || verdict == "succeeded" {
		verdict = "(late|" + verdict + ")" // a busy machine may start the run late
	}
	return []reading{fires, account, {command: "next JOB --since 1h --within 2h", table: []string{c.jobName + " +" + verdict}, json: []string{c.id}}}
}

// clusterReadings lists the commands that read all runs or jobs at once.
func clusterReadings() []reading {
	both := func(command string, patterns ...string) reading {
		return reading{command: command, table: patterns, json: patterns}
	}
	return []reading{
		{command: "health", codes: []int{1}, table: []string{"degraded +failing", "app empty"}, json: []string{"degraded"}},
		{command: "events", table: []string{"leader_elected"}, json: []string{"leader_elected"}},
		both("jobs --state failing", `exec\.bad`, `!\.good`, `!\.busy`),
		both("runs -n 1000", `approval\.busy`),
		both("runs --failed -n 1000", `approval\.bad`, `!\.stopped`),
		both("ready -n 500", `approval\.busy`, `!\.good`),
		both("top", "holder"), both("nodes", "n1"), both("nodes n1", "n1"), both("pools", "full"),
		both("executors", "app"), both("executors apps", "empty"), both("secret list", "app"),
		both("quotas"), both("calendars"), both("notifications"), both("audit", "reader"),
		both("heal --from 1h --dry-run"), both("backfill exec.bad --from 1h --failed --dry-run"),
	}
}

// checkMovedRun reads a run that a calendar has moved from Saturday to Monday, and that has a very long parameter.
func (c *readerCase) checkMovedRun(settling context.Context) {
	c.jobName = "moved"
	long := strings.Repeat("x", 100<<10)
	c.apply(c.t, `calendar "office" {} | job "moved" { | param "text" { default = "`+long[:4000]+`" } | task "main" { driver = "noop" }
		schedule { | at = "2026-01-03T09:00:00Z" | only_on = "office.workdays" | otherwise = "next" | } | }`)
	c.must(c.t, "", "backfill", "moved", "--from", "2026-01-01", "--to", "2026-01-10", "--param", "text="+long)
	c.advance()
	c.check(settling, reading{
		command: "status JOB",
		table:   []string{`^run\.time +2026-01-05T09`, `run\.original_time +2026-01-03T09`, "text=xxx", "!x{300}"},
		json:    []string{jsonField("run_original_time", "2026-01-03T09.*"), `x{300}"`},
	})
	for _, command := range []string{"job JOB", "why RUN", "runs JOB", "backfill JOB", "audit"} {
		c.check(settling, reading{command: command, table: []string{"!x{300}"}})
	}
}

// shownState returns the state of the case's run in tables, which show an idle run as skipped.
func (c *readerCase) shownState() string {
	if c.run == "succeeded" && c.task == "skipped" {
		return c.task
	}
	return c.run
}
