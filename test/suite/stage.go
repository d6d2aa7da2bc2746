package main

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"sync"
	"syscall"
	"time"
)

// interruptGrace is how long an interrupted stage has to exit before it is killed.
const interruptGrace = 10 * time.Second

// A stage is a group of tests that "go test" runs with the same flags.
type stage struct {
	name string
	// packages are the patterns of the packages to test, and except lists packages to leave out.
	packages, except []string
	// suite, if set, excludes the tests of the other suites.
	suite suite
	flags []string
	// race turns on the race detector, and excludes the tests that do not run under it.
	race bool
	// lessGC trades memory for processor time in the compiler and the tests. It is not for stages
	// with real clusters, whose agents would inherit it.
	lessGC bool
	// background gives the stage the lowest priority. It suits tests that run in virtual time: they
	// cannot be late, so they can use the processor time that other stages leave.
	background bool
}

// A lane is a sequence of stages. The lanes of a plan run concurrently.
type lane []stage

// outcome describes a stage that has ended.
type outcome struct {
	stage        string
	elapsed, cpu time.Duration
	err          error
}

// A runner runs the stages of one plan.
type runner struct {
	report *report
	// builds is the directory in which all stages share the programs that they build.
	builds string
	// flags are passed to each "go test" command after the stage's own.
	flags []string
}

// runLanes runs the selected stages. It continues after a failure, so that one run shows them all.
func (r *runner) runLanes(ctx context.Context, lanes []lane, selected *regexp.Regexp) []outcome {
	outcomes := make([][]outcome, len(lanes))
	var running sync.WaitGroup
	for i, stages := range lanes {
		running.Go(func() {
			for _, s := range stages {
				if selected.MatchString(s.name) && ctx.Err() == nil {
					outcomes[i] = append(outcomes[i], r.runStage(ctx, s))
				}
			}
		})
	}
	running.Wait()
	return slices.Concat(outcomes...)
}

func (r *runner) runStage(ctx context.Context, s stage) outcome {
	began := time.Now()
	r.report.printf("== %s\n", s.name)
	batches, err := s.resolve(ctx)
	var cpu time.Duration
	for _, b := range batches {
		used, failure := r.runBatch(ctx, s, b)
		cpu, err = cpu+used, errors.Join(err, failure)
	}
	return outcome{s.name, time.Since(began), cpu, err}
}

func (r *runner) runBatch(ctx context.Context, s stage, b *batch) (cpu time.Duration, err error) {
	cmd := r.command(ctx, s, b)
	output, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return 0, err
	}
	err = errors.Join(r.report.read(s.name, output), cmd.Wait())
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), err
}

// command returns the "go test" command of a stage. It leaves vet to "make lint".
func (r *runner) command(ctx context.Context, s stage, b *batch) *exec.Cmd {
	args := []string{"go", "test", "-json", "-vet=off"}
	env := append(os.Environ(), "ROTA_TEST_BUILDS="+r.builds)
	if s.race {
		// By default the race detector delays each exit by a second.
		args, env = append(args, "-race"), append(env, "CGO_ENABLED=1", "GORACE=atexit_sleep_ms=0 "+os.Getenv("GORACE"))
	}
	if s.lessGC {
		env = append(env, "GOGC=400")
	}
	if s.background {
		args = append([]string{"nice", "-n", "19"}, args...)
	}
	args = slices.Concat(args, b.args(), s.flags, r.flags)
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Env, cmd.Stderr = env, os.Stderr
	// The go command does not forward signals to its test binaries, so signal the whole group.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	cmd.WaitDelay = interruptGrace
	return cmd
}
