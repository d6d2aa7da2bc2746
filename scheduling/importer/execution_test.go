package importer

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/importer/crontab"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// expectation is an input and strings that its job file or error must contain. A string that begins with "!" must be absent.
type expectation struct {
	text string
	want []string
}

func expect(text string, want ...string) expectation { return expectation{text, want} }

func checkExpectations(t *testing.T, format string, cases ...expectation) {
	t.Helper()
	for _, c := range cases {
		var files []draft.File
		for i, text := range strings.Split(c.text, "\f") {
			files = append(files, draft.File{Name: fmt.Sprint("f", i), Text: text})
		}
		result, err := Convert(optionsFor(format), Input{format, files})
		got := fmt.Sprint(err)
		if err == nil {
			decoded(t, result)
			got = fmt.Sprint(strings.Join(strings.Fields(result.Parts[0]), " "), " complete=", result.Complete)
		}
		for _, want := range c.want {
			if text, absent := strings.CutPrefix(want, "!"); strings.Contains(got, text) == absent {
				t.Errorf("%s\n got %s\nwant %s", c.text, got, want)
			}
		}
	}
}

func TestDkronJobsDoTheSameOrAreMarked(t *testing.T) {
	timed := func(schedule string) string {
		return `{"name": "backup", "timezone": "America/New_York", "schedule": "` + schedule + `", "executor": "shell", "executor_config": {"command": "true"}}`
	}
	job := func(executor, config string) string {
		return `{"name": "a", "schedule": "@manually", "executor": "` + executor + `", "executor_config": {` + config + `}}`
	}
	const request = `"method": "GET", "url": "https://a/", `
	checkExpectations(t, "dkron",
		expect(timed("@daily"), `timezone = "Europe/Berlin"`, "Dkron ignored timezone", "complete=true"),
		expect(timed("TZ=Asia/Tokyo @daily"), `timezone = "Asia/Tokyo"`),
		expect(timed("0 ~/15 * * * *"), `cron = "30/15 * * * *" timezone = "America/New_York"`, "complete=true"),
		expect(timed("CRON_TZ=UTC ~ ~ ~ ~ ~ *"), `cron = "30 30 6 15 7 *"`),
		expect(timed("0 0 0 * * ~"), `cron = "0 0 * * 0"`),
		expect(job("shell", `"command": "x", "mem_limit": "512M"`), `memory = "512MiB"`, `on_node_loss = "fail"`, "complete=true"),
		expect(job("shell", `"command": "x", "mem_limit": "1.5gb"`), `memory = "1536MiB"`),
		expect(job("shell", `"command": "x", "mem_limit": "much"`), "mem_limit", "complete=false"),
		expect(job("shell", `"command": "bin/x"`), `paused: the path "bin/x"`),
		expect(job("shell", `"command": "bin/x", "cwd": "/srv"`), "complete=true"),
		expect(job("shell", `"command": "x", "cwd": "srv"`), `paused: the working directory "srv"`),
		expect(job("shell", `"command": "/a&/b", "shell": "true"`), "paused: the command leaves a process"),
		expect(job("shell", `"command": "sh -c '/a &'"`), "left out", "remove the &", "complete=false"),
		expect(job("shell", `"command": "screen -dm /a"`), "paused: the command leaves a process"),
		expect(job("shell", `"command": "/bin/sh /é &"`), "complete=true"),
		expect(job("shell", `"command": "ssh h screen -dm /a"`), "complete=true"),
		expect(job("shell", `"command": "x &>/log", "shell": "true"`), "paused: the command leaves a process"),
		expect(job("shell", `"command": "(x &)", "shell": "true"`), "paused: the command leaves a process"),
		expect(job("shell", `"command": "x", "su": "app", "env": "USER=other"`), "paused: rota replaces the variable USER"),
		expect(job("http", `"url": "https://a/"`), "paused: Dkron never sent"),
		expect(job("http", request+`"tlsNoVerifyPeer": "true"`), "paused: the request had its own TLS"),
		expect(job("http", request+`"tlsNoVerifyPeer": "false", "timeout": "0"`), `timeout = "24h"`, "complete=true"),
	)
}

func TestCronicleEventsDoTheSameOrAreMarked(t *testing.T) {
	event := func(script, more string) string {
		return `{"plugin": "shellplug", "params": {"script": "` + script + `"}` + more + `}`
	}
	checkExpectations(t, "cronicle",
		expect(event(`#!/bin/sh\ndate`, ""), `command = "exec \"$ROTA_FILES_DIR/script\""`, `on_node_loss = "fail"`, "complete=true"),
		expect(event(`date`, `, "catch_up": 1`), `exec /bin/sh`, "!on_node_loss"),
		expect(event(`bin/control.sh export`, ""), `paused: the path "bin/control.sh"`),
		expect(event(`bin/x`, `, "cwd": "/srv", "uid": "app", "env": {"A": "b"}`), `user = "app" dir = "/srv"`, `A = "b"`, "complete=true"),
		expect(event(`#!/usr/bin/python3\njson.load(sys.stdin)`, ""), "paused: the script reads its standard input"),
		expect(event(`nohup x &`, ""), "paused: the command leaves a process"),
		expect(event(`x`, `, "target": "allgrp", "algo": "prefer_first"`), "partial: the algorithm prefer_first"),
		expect(event(`x`, `, "memory_limit": 1073741824, "memory_sustain": 60`), "partial: Cronicle let the job exceed"),
		expect(`{"plugin": "urlplug", "timeout": 60, "params": {"url": "https://a/", "timeout": 600, "ssl_cert_bypass": 1}}`, `timeout = "1m"`, "paused: Cronicle did not verify"),
	)
}

func TestCronCommandsWithAnAmpersand(t *testing.T) {
	const waits, paused = `"trap wait EXIT; `, "paused: the command leaves a process"
	checkExpectations(t, Crontab,
		expect("@reboot /opt/app &", waits, "complete=true"),
		expect("@daily /opt/a &>/dev/null", waits, "complete=true"),
		expect("@daily wget http://a/?b=1&c=2", waits, "complete=true"),
		expect("SHELL=/bin/bash\n@daily /opt/a &>/dev/null", "!trap", "complete=true"),
		expect(`@daily /opt/a && wget "http://a/?b&c" http://a/?b\&c 2>&1 # d & e`, "!trap", "complete=true"),
		expect("@daily /opt/a & /opt/b & wait", "!trap", "complete=true"),
		expect("@reboot (/opt/app &)", paused),
		expect("@reboot screen -dmS a /opt/app", paused),
		expect("SHELL=/bin/csh\n@reboot /opt/app &", paused),
	)
}

func TestACronCommandOutlastsItsBackgroundProcess(t *testing.T) {
	const command = "(sleep 0.1; echo late >out) >/dev/null 2>&1 & exit 3"
	_, jobs := imported(t, Crontab, "f", "@daily "+command, optionsFor(Crontab))
	task := &jobs[0].Tasks[0]
	if got := crontab.CommandOf(task); got != command {
		t.Errorf("shadow mode would look for %q", got)
	}
	shell := exec.CommandContext(t.Context(), "/bin/sh", "-c", task.Command)
	shell.Dir = t.TempDir()
	if err := shell.Run(); shell.ProcessState.ExitCode() != 3 {
		t.Errorf("got %v, want exit code 3", err)
	}
	if _, err := os.Stat(filepath.Join(shell.Dir, "out")); err != nil {
		t.Error(err)
	}
}
