package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestReadersInEveryState brings a run of each driver into each of its states, all in one cluster, and runs every command
// that reads runs or jobs on each. To read the tables, set ROTA_SHOW_READERS=1 and pass -v. To select runs, use a
// pattern such as -run TestReadersInEveryState//approval.busy.
//
//rota:suite long
func TestReadersInEveryState(t *testing.T) {
	t.Parallel()
	scene := newReaderScene(t)
	var cases []*readerCase
	for _, driver := range readerDrivers(serveRequests(t)) {
		for _, state := range driver.states() {
			cases = append(cases, &readerCase{readerScene: scene, readerState: state, driver: &driver, jobName: driver.name + "." + state.name})
		}
	}
	runs := len(cases)
	phase := func(name string, step func(*readerCase)) {
		t.Run(name, func(t *testing.T) {
			cases = slices.DeleteFunc(cases, func(c *readerCase) bool {
				return !t.Run(c.jobName, func(t *testing.T) {
					c.t = t
					step(c)
				})
			})
		})
	}
	phase("create", (*readerCase).create)
	phase("advance", (*readerCase).advance)
	// Causes and output arrive shortly after a state, so a check is repeated until this deadline, which all checks share.
	settling, cancel := context.WithTimeout(t.Context(), sceneWithin)
	defer cancel()
	phase("read", func(c *readerCase) {
		for _, r := range c.readings() {
			c.check(settling, r)
		}
		c.followActive()
	})
	t.Run("cluster", func(t *testing.T) {
		t.Run("all", func(t *testing.T) {
			whole := &readerCase{readerScene: scene, t: t}
			for _, r := range clusterReadings() {
				whole.check(settling, r)
			}
			whole.checkMovedRun(settling)
		})
	})
	t.Logf("%d runs, %d commands", runs, scene.commands.Load())
}

// reading is a command with its expected results.
type reading struct {
	// command may contain RUN and JOB. It gets the job's file as its standard input.
	command string
	// codes lists the correct exit codes, by default only 0.
	codes []int
	// table and json are patterns that the output in that format must match, or must not match if they begin with "!".
	table, json []string
	// plain is set if -o json does not change the output.
	plain bool
}

func (c *readerCase) check(settling context.Context, r reading) {
	args := strings.Fields(strings.NewReplacer("RUN", c.id, "JOB", c.jobName).Replace(r.command))
	for _, format := range []string{"table", "json"} {
		var got cluster.Result
		var wrong error
		_ = cluster.Poll(settling, func() error { // wrong holds the result
			got = c.rota(jobLines(c.source), append(args, "-o", format)...)
			wrong = r.judge(got, format)
			if got.Code == brokenCode {
				return nil
			}
			return wrong
		})
		if wrong != nil {
			c.t.Errorf("%s: rota %s -o %s: %v\n%.3000s%s", c.jobName, r.command, format, wrong, got.Stdout, got.Stderr)
		}
		if format == "table" && os.Getenv("ROTA_SHOW_READERS") != "" {
			c.t.Logf("%s$ rota %s (exit code %d)\n%s%s", c.jobName, r.command, got.Code, got.Stdout, got.Stderr)
		}
	}
}

func (r *reading) judge(got cluster.Result, format string) error {
	codes, patterns := r.codes, r.table
	if codes == nil {
		codes = []int{0}
	}
	if got.Code == brokenCode {
		return errors.New(got.Stderr)
	}
	if !slices.Contains(codes, got.Code) {
		return fmt.Errorf("exit code %d, want %v", got.Code, codes)
	}
	if format == "json" && !r.plain {
		patterns = r.json
		for decoder := json.NewDecoder(strings.NewReader(got.Stdout)); decoder.More(); {
			if err := decoder.Decode(new(json.RawMessage)); err != nil {
				return err
			}
		}
	}
	text := got.Stdout + got.Stderr
	for _, garbage := range []string{"%!", "<nil>", "1970-01-01", "0001-01-01"} {
		if strings.Contains(text, garbage) {
			return fmt.Errorf("the output contains %q", garbage)
		}
	}
	for _, pattern := range patterns {
		expression, forbidden := strings.CutPrefix(pattern, "!")
		if regexp.MustCompile("(?m)"+expression).MatchString(text) == forbidden {
			return fmt.Errorf("want %#q", pattern)
		}
	}
	return nil
}

// isOneOf checks a value against alternatives that are separated by "|".
func isOneOf(got, want string) error {
	if !slices.Contains(strings.Split(want, "|"), got) {
		return fmt.Errorf("got %q, want %s", got, want)
	}
	return nil
}

// followActive follows an active run until its output or its question has appeared.
func (c *readerCase) followActive() {
	want := c.logText()
	if c.ended() || want == "" {
		return
	}
	ctx, cancel := context.WithTimeout(c.t.Context(), sceneWithin)
	defer cancel()
	output, w := io.Pipe()
	go func() {
		defer w.Close()
		c.execute(ctx, "", w, w, "logs", c.id, "-f")
	}()
	found := false
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if strings.Contains(lines.Text(), want) {
			found = true
			cancel()
		}
	}
	if !found {
		c.t.Errorf("%s: rota logs -f did not print %q", c.jobName, want)
	}
}

// notReaders lists the commands that only change runs or jobs, or that do not concern them.
const notReaders = `apply, run, pause, resume, delete, rollback, cancel, update, approve, reject, shadow, shadow release,
	validate, fmt, explain, lsp, import, cron, monitor, dev, try, keygen, secure, version, login, logout, whoami, defaults,
	receivers, receivers delete, notify, notify test, silence, silence expire, silence list, secret, secret delete, secret put,
	calendars delete, calendars show, executors delete, pools delete, quotas delete, quotas set,
	job list, node list, node, node confirm-dead, node drain, node label, node maintenance, node ready, node remove, node standby, leader, leader transfer,
	settings, settings latency, settings leader-region, settings raft-timeout, settings remove-dead-after, settings token-rate,
	autoscale, autoscale off, autoscale resume, autoscale set, clock, clock release, clock set, upgrade, upgrade hold, upgrade release,
	backup, backup inspect, backup restore, backup save, context, context delete, context set, context use,
	token, token create, token list, token revoke, key, key cert, key status`

// shadowReader reads only jobs in shadow mode, which have no runs.
const shadowReader = "shadow compare"

func TestReadersAreAllCovered(t *testing.T) {
	t.Parallel()
	root, known := cli.New(cli.Options{}), map[*cobra.Command]bool{}
	commands := append(strings.Split(notReaders, ","), shadowReader)
	for _, r := range append((&readerCase{driver: &readerDriver{}}).readings(), clusterReadings()...) {
		commands = append(commands, r.command)
	}
	for _, line := range commands {
		cmd, _, err := root.Find(strings.Fields(line))
		if err != nil || cmd == root {
			t.Errorf("rota %s is not a command: %v", line, err)
		}
		known[cmd] = true
	}
	for queue := slices.Clone(root.Commands()); len(queue) > 0; queue = append(queue[1:], queue[0].Commands()...) {
		if !known[queue[0]] {
			t.Errorf("%s: add it to readings or clusterReadings if it reads runs or jobs, and otherwise to notReaders", queue[0].CommandPath())
		}
	}
}
