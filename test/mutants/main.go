// Command mutants introduces deliberate bugs, one for each guarantee, and checks that a test detects each of them.
//
// Each row of the table in table.go describes one mutant: the bug, the guarantee that it violates, the source text to
// replace, and the fastest tests that detect it. The command copies the repository to a temporary directory, applies
// each mutant in turn, runs its tests, and prints a table. It fails if the text to replace does not occur exactly once,
// if the mutant does not build, or if the tests pass.
//
//	go run ./test/mutants [-sim N] [NAME…]
//
// With -sim, it also runs N random schedules in the simulator for each mutant, and prints how many of them detect a
// violation. That number does not affect the exit code.
//
// These rules of the model have no mutant: LapseFirst, SingleAttempt, CancelWaits, CancelFinal, ReplacerWanted,
// GateFirst, FreshRun and OneLine.
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// limit is how long one test command may take.
const limit = 10 * time.Minute

func main() {
	schedules := flag.Int("sim", 0, "random schedules to play with each breakage")
	flag.Parse()
	survived, err := run(*schedules, flag.Args())
	switch {
	case err != nil:
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(1)
	case survived > 0:
		fmt.Fprintf(os.Stderr, "mutants: %d were not caught\n", survived)
		os.Exit(1)
	}
}

func run(schedules int, names []string) (survived int, err error) {
	chosen, err := choose(names)
	if err != nil {
		return 0, err
	}
	root, err := os.MkdirTemp("", "rota-mutants-")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(root)
	if err := copyTree(root); err != nil {
		return 0, fmt.Errorf("copying the repository: %w", err)
	}
	fmt.Printf("%-20s %-8s %7s  %s\n", "MUTANT", "RESULT", "TOOK", "BREAKS")
	for _, m := range chosen {
		began := time.Now()
		result, detail := m.try(root, schedules)
		if result != caught {
			survived++
		}
		fmt.Printf("%-20s %-8s %6.1fs  %s%s\n", m.name, result, time.Since(began).Seconds(), m.breaks, detail)
	}
	return survived, nil
}

// choose returns the mutants of the given names, or all.
func choose(names []string) ([]mutant, error) {
	if len(names) == 0 {
		return mutants(), nil
	}
	var list []mutant
	for _, name := range names {
		i := slices.IndexFunc(mutants(), func(m mutant) bool { return m.name == name })
		if i < 0 {
			return nil, fmt.Errorf("no mutant is named %q", name)
		}
		list = append(list, mutants()[i])
	}
	return list, nil
}

// What becomes of a mutant.
const (
	caught  = "caught"
	missed  = "SURVIVED"
	useless = "NO TEST" // its texts are not found, it does not build, or its test is skipped
)

// try applies the mutant to the copy of the repository, runs its tests, and restores the copy.
func (m mutant) try(root string, schedules int) (result, detail string) {
	changes, err := m.changes(root)
	if err != nil {
		return useless, "\n" + indent(err.Error())
	}
	defer func() {
		for _, c := range changes {
			if err := os.WriteFile(c.path, c.before, 0o644); err != nil {
				result, detail = useless, "\ncannot be undone: "+err.Error()
			}
		}
	}()
	for _, c := range changes {
		if err := os.WriteFile(c.path, c.after, 0o644); err != nil {
			return useless, "\n" + indent(err.Error())
		}
	}
	test := slices.Concat([]string{"test", "-count=1", "-failfast", "-vet=off", "-v"}, strings.Fields(m.flags), []string{"-run", m.test}, strings.Fields(m.in))
	out, err := command(root, nil, "go", test...)
	var exit *exec.ExitError
	switch {
	case err == nil && strings.Contains(out, "--- SKIP"):
		return useless, "\n" + indent(out)
	case err == nil:
		return missed, fmt.Sprintf("\n    by go %s\n    promise: %s", strings.Join(test, " "), m.promise)
	case !errors.As(err, &exit) || !strings.Contains(out, "FAIL") || notBuilt.MatchString(out):
		return useless, "\n" + indent(out)
	}
	if schedules > 0 {
		detail = fmt.Sprintf("; the simulator: %d of %d schedules", simulate(root, schedules), schedules)
	}
	return caught, detail
}

// notBuilt matches the output of go test when a package does not compile.
var notBuilt = regexp.MustCompile(`\[(build|setup) failed\]`)

var failedSchedule = regexp.MustCompile(`--- FAIL: TestRandomSchedules/\d+ `)

// simulate plays random schedules and returns how many failed.
func simulate(root string, schedules int) int {
	env := []string{"ROTA_SIM_SHRINK=0", fmt.Sprintf("ROTA_SIM_SEEDS=%d", schedules)}
	out, _ := command(root, env, "go", "test", "-count=1", "-run", "^TestRandomSchedules$", "./test/sim") // what failed stands in the output
	return len(failedSchedule.FindAllString(out, -1))
}

func command(dir string, env []string, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), env...)
	cmd.WaitDelay = time.Second
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func indent(text string) string {
	const most = 2000
	return "    " + strings.ReplaceAll(strings.TrimSpace(text[:min(len(text), most)]), "\n", "\n    ")
}

// copyTree copies the files of the working directory that git does not ignore. The copy shares the history, from which some
// tests build released programs.
func copyTree(to string) error {
	output, err := command(".", nil, "git", "clone", "--shared", "--no-checkout", ".", to)
	if err != nil {
		return fmt.Errorf("git clone: %w\n%s", err, output)
	}
	out, err := exec.Command("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard").Output()
	if err != nil {
		return fmt.Errorf("git ls-files: %w", err)
	}
	for name := range bytes.SplitSeq(bytes.TrimRight(out, "\x00"), []byte{0}) {
		if err := copyFile(string(name), filepath.Join(to, string(name))); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

func copyFile(from, to string) error {
	info, err := os.Lstat(from)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	if info.Mode()&fs.ModeSymlink != 0 {
		target, err := os.Readlink(from)
		if err != nil {
			return err
		}
		return os.Symlink(target, to)
	}
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, data, info.Mode().Perm())
}
