// Command suite runs the tests behind "make test", "make test-race", "make test-system" and "make test-long".
//
//	go run ./test/suite [-strict] [-v] [-only REGEXP] quick|race|system|long|custom [arguments of go test]
//
// Each of these plans consists of stages of "go test" commands, which plan.go lists. A test names its
// suite in its own comment; see tests.go. The command prints the result of each package and the output of failed tests.
// It ends with the duration of each stage, the slowest tests, and every skipped test with its reason. The quick plan omits
// the last two lists unless -v or -strict is set.
//
// With -strict, no cached results are used, and a skip fails the suite unless skips.go allows it.
// CI sets this flag, so a missing tool or a shallow clone cannot turn a test off unnoticed.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	module = "github.com/rota-scheduler/rota"
	// slowestShown is the number of slow tests that the summary lists.
	slowestShown = 15
)

func main() {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGQUIT}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it, and a handler would undo that
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "suite:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	strict := flag.Bool("strict", false, "fail if a test is skipped that skips.go does not allow")
	verbose := flag.Bool("v", false, "print the output of all tests, and list the skipped tests")
	only := flag.String("only", "", "run only the stages whose names match this regular expression")
	flag.Parse()
	lanes, ok := plans[flag.Arg(0)]
	if !ok {
		return fmt.Errorf("unknown plan %q: name quick, race, system, long or custom", flag.Arg(0))
	}
	selected, err := regexp.Compile(*only)
	if err != nil {
		return fmt.Errorf("-only: %w", err)
	}
	builds, err := os.MkdirTemp("", "rota-test-builds-")
	if err != nil {
		return fmt.Errorf("creating the build directory: %w", err)
	}
	defer os.RemoveAll(builds)

	r := runner{report: &report{out: os.Stdout, verbose: *verbose}, builds: builds, flags: flag.Args()[1:]}
	if *strict {
		// Go's cache of test results does not notice that a tool was installed or removed.
		r.flags = append([]string{"-count=1"}, r.flags...)
	}
	began := time.Now()
	outcomes := r.runLanes(ctx, lanes, selected)
	if len(outcomes) == 0 {
		return fmt.Errorf("-only: no stage of this plan matches %q", *only)
	}
	return errors.Join(summarize(r.report, outcomes, time.Since(began), detailOf(flag.Arg(0), *verbose, *strict)), ctx.Err())
}

// detail selects how a summary treats skipped tests.
type detail int

const (
	countSkips  detail = iota // count them, and omit the slowest tests too
	listSkips                 // list them with their reasons
	refuseSkips               // also fail unless skips.go allows them
)

func detailOf(plan string, verbose, strict bool) detail {
	switch {
	case strict:
		return refuseSkips
	case plan == "quick" && !verbose:
		return countSkips
	}
	return listSkips
}

// summarize prints the end of a suite's output. It returns an error if the suite has failed.
func summarize(r *report, outcomes []outcome, total time.Duration, level detail) error {
	var errs []error
	fmt.Fprintln(r.out, "\nStages:")
	for _, o := range outcomes {
		status := "ok"
		if o.err != nil {
			status = "FAIL"
			errs = append(errs, fmt.Errorf("stage %s failed: %w", o.stage, o.err))
		}
		fmt.Fprintf(r.out, "  %-4s  %-14s %4.0f s, %4.0f s of processor time\n", status, o.stage, o.elapsed.Seconds(), o.cpu.Seconds())
	}
	fmt.Fprintf(r.out, "        %-14s %4.0f s\n", "total", total.Seconds())

	if level != countSkips {
		slowest := slices.SortedFunc(slices.Values(r.passed), func(a, b result) int { return cmp.Compare(b.elapsed, a.elapsed) })
		printResults(r.out, "Slowest tests", slowest[:min(len(slowest), slowestShown)])
		strict := level == refuseSkips
		if unexpected := printSkips(r.out, r.skipped, allowed, strict); strict && unexpected > 0 {
			errs = append(errs, fmt.Errorf("%d skipped tests are not allowed in CI: provide what they need (see test/suite/skips.go)", unexpected))
		}
	}
	printResults(r.out, "Failed tests", r.failed)
	hint := ""
	if level == countSkips && len(r.skipped) > 0 {
		hint = " (for the full output and the reasons, run make test SUITEFLAGS=-v)"
	}
	fmt.Fprintf(r.out, "\n%d passed, %d failed, %d skipped%s\n", len(r.passed), len(r.failed), len(r.skipped), hint)
	return errors.Join(errs...)
}

func printResults(out io.Writer, title string, results []result) {
	if len(results) > 0 {
		fmt.Fprintf(out, "\n%s:\n", title)
	}
	for _, res := range results {
		fmt.Fprintf(out, "  %4.0f s  %s %s (stage %s)\n", res.elapsed.Seconds(), res.pkg, res.test, res.stage)
		for message := range strings.Lines(res.messages) {
			fmt.Fprint(out, "            ", message)
		}
	}
}
