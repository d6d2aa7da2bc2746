package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// samples are the packages of a module with every kind of result.
var samples = map[string]string{
	"passes": `func TestQuiet(t *testing.T) { t.Log("noise of a passing test"); go func() {}() }`,
	"skips": `func TestTool(t *testing.T) { t.Log("an earlier message"); t.Skip("no such\ntool") }
		func TestParent(t *testing.T) { t.Run("child", func(t *testing.T) { t.SkipNow() }) }`,
	"fails":  `func TestWrong(t *testing.T) { t.Error("the reason for the failure"); t.Log("the end of the log of n1:\nnoise") }`,
	"exits":  `func TestExit(t *testing.T) { t.Log("the last words"); syscall.Exit(3) }`,
	"mixed":  "func TestA(t *testing.T) {}\nfunc TestB(t *testing.T) {}\n//rota:suite long\nfunc TestLong(t *testing.T) { t.Error(`a long failure`) }",
	"twin":   `func TestLong(t *testing.T) {}`,
	"broken": `func TestBroken(t *testing.T) { undeclared() }`,
}

// runSamples runs one stage with the real go command. It returns the output and the verdict.
func runSamples(t *testing.T, s stage, level detail) (string, error) {
	t.Helper()
	dir := t.TempDir()
	files := map[string]string{"go.mod": "module sample\n"}
	for name, tests := range samples {
		files[name+"/sample_test.go"] = "package sample\nimport (\"syscall\"; \"testing\")\nvar _ = syscall.Exit\n" + tests + "\n"
	}
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	var out strings.Builder
	r := runner{report: &report{out: &out}, builds: t.TempDir()}
	outcomes := r.runLanes(t.Context(), []lane{{s}}, regexp.MustCompile(""))
	err := summarize(r.report, outcomes, time.Second, level)
	return out.String(), err
}

//rota:suite long
func TestVerdict(t *testing.T) {
	for name, tc := range map[string]struct {
		stage stage
		level detail
		pass  bool
		shows []string
	}{
		"pass": {stage{packages: []string{"./passes"}}, refuseSkips, true, []string{"ok  \tsample/passes", "No test was skipped", "1 passed, 0 failed, 0 skipped"}},
		"skips are listed": {stage{packages: []string{"./skips"}}, listSkips, true, []string{
			"  sample/skips: no such tool\n      TestTool\n", "  sample/skips: no reason given\n      TestParent/child\n",
		}},
		"skips fail in strict mode": {stage{packages: []string{"./skips"}}, refuseSkips, false, []string{"NOT ALLOWED: sample/skips: no such tool"}},
		"failure":                   {stage{packages: []string{"./fails", "./passes"}}, countSkips, false, []string{"(stage )\n            the reason for the failure\n\n", "1 passed, 1 failed"}},
		"exit within a test":        {stage{packages: []string{"./exits"}}, countSkips, false, []string{"TestExit", "the last words"}},
		"compile error":             {stage{packages: []string{"./broken"}}, countSkips, false, []string{"undefined: undeclared"}},
		"skips are counted": {stage{packages: []string{"./skips"}}, countSkips, true, []string{
			"total             1 s\n\n1 passed, 0 failed, 2 skipped (for the full output and the reasons, run make test SUITEFLAGS=-v)\n",
		}},
		"another suite":          {stage{packages: []string{"./mixed"}, suite: quick}, refuseSkips, true, []string{"2 passed, 0 failed, 0 skipped"}},
		"the named suite":        {stage{packages: []string{"./mixed", "./passes"}, suite: long}, refuseSkips, false, []string{"a long failure", "0 passed, 1 failed"}},
		"an empty suite":         {stage{packages: []string{"./mixed"}, suite: system}, refuseSkips, true, []string{"0 passed, 0 failed"}},
		"one name in two suites": {stage{packages: []string{"./mixed", "./twin"}, suite: quick}, refuseSkips, true, []string{"3 passed, 0 failed"}},
		"excluded packages": {
			stage{packages: []string{"./..."}, except: []string{"./fails", "./exits", "./broken", "./skips", "./mixed", "./twin"}, background: true},
			refuseSkips, true, []string{"1 passed, 0 failed, 0 skipped"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := runSamples(t, tc.stage, tc.level)
			if (err == nil) != tc.pass {
				t.Errorf("got error %v, want pass = %t", err, tc.pass)
			}
			for _, want := range tc.shows {
				if !strings.Contains(out, want) {
					t.Errorf("the output lacks %q:\n%s", want, out)
				}
			}
			if strings.Contains(out, "noise of a passing test") {
				t.Errorf("the output of a passing test is shown:\n%s", out)
			}
		})
	}
}

func TestAllowanceNeedsPackageAndReason(t *testing.T) {
	list := []allowance{{"test/e2e", "make e2e runs it"}}
	for skip, want := range map[result]bool{
		{pkg: "test/e2e", reason: "takes a minute; make e2e runs it"}: true,
		{pkg: "test/e2e", reason: "the clone lacks a commit"}:         false,
		{pkg: "test/sim", reason: "takes a minute; make e2e runs it"}: false,
	} {
		if got := isAllowed(list, skip); got != want {
			t.Errorf("isAllowed(%+v) = %t, want %t", skip, got, want)
		}
	}
}

func TestOnlyTheQuickSuiteHidesSkips(t *testing.T) {
	for _, tc := range []struct {
		suite           string
		verbose, strict bool
		want            detail
	}{
		{"quick", false, false, countSkips},
		{"quick", true, false, listSkips},
		{"quick", true, true, refuseSkips},
		{"system", false, false, listSkips},
	} {
		if got := detailOf(tc.suite, tc.verbose, tc.strict); got != tc.want {
			t.Errorf("%+v: got %d", tc, got)
		}
	}
}
