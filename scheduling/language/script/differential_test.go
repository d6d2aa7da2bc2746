package script

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestScriptsFollowPlainBash runs generated scripts under the default shell. It compares them with plain bash, and then
// makes each of their commands fail in turn. ROTA_SCRIPT_SEED chooses other scripts.
func TestScriptsFollowPlainBash(t *testing.T) { compareWithPlain(t, "bash") }

// oldBash is the bash of RHEL 8, which make deps installs.
const oldBash = "bash-4.4"

//rota:suite long
func TestScriptsFollowPlainBash44(t *testing.T) {
	if _, err := exec.LookPath(oldBash); err != nil {
		t.Skip(oldBash + " is not installed")
	}
	compareWithPlain(t, oldBash)
	checkRules(t, oldBash)
}

func compareWithPlain(t *testing.T, bash string) {
	first, _ := strconv.ParseUint(cmp.Or(os.Getenv("ROTA_SCRIPT_SEED"), "1"), 10, 32)
	rounds, programs := uint64(10), t.TempDir()
	if testing.Short() {
		rounds = 1
	}
	for _, name := range stepNames {
		if err := os.WriteFile(filepath.Join(programs, name), []byte(stepProgram), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for seed := first; seed < first+rounds; seed++ {
		for i, f := range allForms {
			t.Run(fmt.Sprintf("seed=%d/form=%d", seed, i), func(t *testing.T) {
				t.Parallel()
				c := comparison{t: t, bash: bash, programs: programs, generated: generate(seed<<16+uint64(i), f)}
				c.check()
			})
		}
	}
}

// A comparison runs one generated script.
type comparison struct {
	*generated
	t              *testing.T
	bash, programs string
}

// A trace is the outcome of a script, with the entries that its steps have logged.
type trace struct {
	outcome
	log []string
}

const referenceValue = "a  *"

// run starts the script as rota does, or with plain bash. If failing is not negative, that site fails.
func (c *comparison) run(plain bool, failing int) trace {
	log := filepath.Join(c.t.TempDir(), "log")
	task := shellTask("", strings.ReplaceAll(model.EscapeText(c.code.String()), "@R", "${params.v}"))
	if plain {
		code := strings.NewReplacer("@R\nEND", "$V\nEND", "@R", `"$V"`).Replace(c.code.String())
		task = shellTask("bash", model.EscapeText(strings.ReplaceAll(code, "set -eu; ", "")))
	}
	task.Env = map[string]string{"PATH": c.programs + ":" + os.Getenv("PATH"), "LOG": log, "V": referenceValue, "FAIL": "none"}
	if failing >= 0 && c.sites[failing].kind == 'E' {
		task.Env[fmt.Sprint("FAIL_", failing)] = "1"
	} else if failing >= 0 {
		task.Env["FAIL"] = strconv.Itoa(failing)
	}
	spec := jobOf(task)
	if errs := Refusals(spec); errs != nil && !plain && failing < 0 {
		c.t.Errorf("the script is refused: %v", errs)
	}
	got := runWith(c.t, c.bash, spec, map[string]string{"params.v": referenceValue})
	entries, _ := os.ReadFile(log) // a script may stop before its first step
	return trace{got, strings.Split(strings.TrimSpace(descriptor.ReplaceAllString(string(entries), "")), "\n")}
}

var descriptor = regexp.MustCompile(`/dev/fd/\d+`)

// siteOf returns the site that has logged an entry, or -1 for a trap.
func siteOf(entry string) int {
	number, err := strconv.Atoi(strings.Fields(entry + " none")[0])
	if err != nil {
		return -1
	}
	return number
}

func (t trace) indexOf(site int) int {
	return slices.IndexFunc(t.log, func(entry string) bool { return siteOf(entry) == site })
}

func (c *comparison) check() {
	defer func() {
		if c.t.Failed() {
			c.t.Logf("the script:\n%s", &c.code)
		}
	}()
	plain, got := c.run(true, -1), c.run(false, -1)
	// Plain bash also calls an ERR trap where nothing has failed, as for ((n++)).
	want := slices.DeleteFunc(slices.Sorted(slices.Values(plain.log)), func(entry string) bool { return entry == "trap error" })
	if slices.Contains(want, "trap both") {
		want = append(want[:slices.Index(want, "trap both")], "trap both")
	}
	if got.stdout != plain.stdout || got.status != plain.status || got.stderr != "" || !slices.Equal(slices.Sorted(slices.Values(got.log)), want) {
		c.t.Fatalf("without a failure, the script differs from plain bash:\n got %+v\nwant %+v", got, plain)
	}
	for number, s := range c.sites {
		switch {
		case plain.indexOf(number) < 0:
		case s.kind == 'U' || s.kind == 'E':
			c.checkUntested(number, c.run(false, number))
		case s.kind == 'T':
			c.checkTested(number, c.run(false, number))
		}
	}
}

var namedLine = regexp.MustCompile(`line (\d+)(?: of the script failed|: [^_])`)

func (c *comparison) checkUntested(number int, got trace) {
	failed := c.sites[number]
	if got.status == 0 {
		c.t.Errorf("the script has succeeded although untested site %d has failed: %+v", number, got)
		return
	}
	// In its own messages, bash miscounts the lines of a long substitution and of nested counting loops.
	isCounted := failed.kind != 'E' || !strings.Contains(c.code.String(), "$(\n") && strings.Count(c.code.String(), "for ((") < 2
	if named := namedLine.FindStringSubmatch(got.stderr); named == nil || isCounted && !c.isSameCommand(named[1], failed.line) {
		c.t.Errorf("the error of site %d does not name line %d: %+v", number, failed.line, got)
	}
	for _, entry := range got.log[got.indexOf(number)+1:] {
		if later := siteOf(entry); later >= 0 && later != number && !c.sites[later].isConcurrentWith(failed) {
			c.t.Errorf("site %d has run after site %d has failed: %+v", later, number, got)
		}
	}
}

// isSameCommand reports whether a named line is the given one, or belongs to the same command or pipe.
func (c *comparison) isSameCommand(named string, line int) bool {
	lines := strings.Split(c.code.String(), "\n")
	continues := func(number int) bool {
		return strings.HasSuffix(lines[number-1], `\`) || strings.HasSuffix(lines[number-1], "|")
	}
	number, _ := strconv.Atoi(named)
	for n := min(number, line); n < max(number, line); n++ {
		if n < 1 || !continues(n) {
			return false
		}
	}
	return true
}

func (c *comparison) checkTested(number int, got trace) {
	if got.status != 0 {
		c.t.Errorf("the script has failed although it tests site %d: %+v", number, got)
		return
	}
	for other, s := range c.sites {
		hasRun := got.indexOf(other) >= 0
		if s.form == c.sites[number].form && (s.kind == 'F' && !hasRun || s.kind == 'S' && hasRun) {
			c.t.Errorf("the script has taken the wrong branch after site %d has failed: %+v", number, got)
		}
	}
}
