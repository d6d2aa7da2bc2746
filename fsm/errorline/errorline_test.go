package errorline

import (
	"os"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func exited(code int) model.ExitResult {
	return model.ExitResult{Outcome: model.AttemptFailed, ExitCode: code}
}

func killed(signal string) model.ExitResult {
	return model.ExitResult{Outcome: model.AttemptFailed, ExitCode: -1, Signal: signal}
}

func end(text string, n int) []byte { return []byte(text[max(len(text)-n, 0):]) }

// printed returns the output of a program that has printed stderr and then stdout.
func printed(stderr, stdout string) Output {
	return Output{Tail: end(stderr+stdout, model.MaxTail), ErrorTail: end(stderr, model.MaxTail), Read: func(errs bool, n int) []byte {
		if errs {
			return end(stderr, n)
		}
		return end(stdout, n)
	}}
}

// recorded returns a trace that a real runtime has printed.
func recorded(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func check(t *testing.T, name string, r model.ExitResult, o Output, want string) {
	t.Helper()
	if got := Choose(r, o); got != want {
		t.Errorf("%s: got %.300q, want %.300q", name, got, want)
	}
}

func stopAt(line, status, detail string) string {
	return "rota: line " + line + " of the script failed with status " + status + ": " + detail + "\n"
}

const (
	javaHead   = "Exception in thread \"main\" javax.net.ssl.SSLHandshakeException: certificate expired\n"
	javaCause  = "javax.net.ssl.SSLHandshakeException: certificate expired"
	javaFrame  = "\tat org.example.client.Layer.invoke(Layer.java:42)\n"
	goroutine  = "\ngoroutine 19 [select]:\nexample.com/app.(*Pool).work(0xc000, {0x1, 0x2})\n\t/srv/app/pool.go:3 +0xf\ncreated by main.main in goroutine 1\n\t/srv/app/m.go:3 +0x2a\n"
	loadedRows = "Loaded 5000 rows successfully\n"
)

func TestTraces(t *testing.T) {
	traces := map[string]string{
		javaHead + strings.Repeat(javaFrame, 90) + "\t... 23 more\n":                                                 javaCause,
		"java.lang.Error: x\n" + javaFrame + "Caused by: " + javaCause + "\n" + strings.Repeat(javaFrame, 1000):      javaCause,
		"java.lang.AssertionError: \nexpected 3 rows\n" + javaFrame:                                                  "java.lang.AssertionError: expected 3 rows",
		"fatal error: concurrent map writes\n" + strings.Repeat(goroutine, 2000) + "exit status 2\n":                 "fatal error: concurrent map writes",
		"  File \"a.py\", line 1, in f\ndb.Error: no table\n[SQL: " + strings.Repeat("select 1, ", 999) + "]\n":      "db.Error: no table",
		"  File \"a.py\", line 1, in f\nValueError: 2 rows\nrow 1 is invalid\nrow 2 is invalid\n":                    "ValueError: 2 rows",
		"Traceback (most recent call last):\n  File \"a.py\", line 1, in f\napp.Stop: \nthe warning limit was hit\n": "app.Stop: the warning limit was hit",
	}
	for name, want := range map[string]string{
		"java":            "java.io.IOException: certificate expired",
		"python_chained":  "RuntimeError: query failed",
		"python_group":    "ExceptionGroup: two failed (2 sub-exceptions)",
		"python_syntax":   "SyntaxError: invalid syntax",
		"node_properties": "Error: ENOENT: no such file or directory, open '/nope'",
		"node_cause":      "Error: sync failed; caused by TypeError: inner",
		"node_fetch":      "TypeError: fetch failed; caused by Error: connect ECONNREFUSED 127.0.0.1:59999",
		"node_require":    "Error: Cannot find module 'nope'",
		"node_assert":     "AssertionError [ERR_ASSERTION]: Expected values to be strictly deep-equal: + actual - expected",
		"go_nil":          "panic: runtime error: invalid memory address or nil pointer dereference",
		"go_repanic":      "panic: first",
		"go_deadlock":     "fatal error: all goroutines are asleep - deadlock!",
	} {
		traces[recorded(t, name)] = want
	}
	work := strings.Repeat("copied a batch\n", 30)
	for trace, want := range traces {
		check(t, "alone", exited(1), printed(trace, loadedRows), want)
		check(t, "on stdout", exited(1), printed("", loadedRows+trace), want)
		check(t, "before a farewell", exited(1), printed(trace+"2026-03-01 INFO closing the failed pool\n", ""), want)
		check(t, "in a script", exited(1), printed(trace+stopAt("4", "1", "./load")+"rm: cannot remove x\n", ""), "line 4: "+want)
		check(t, "handled", exited(1), printed(trace+work+"the bucket is gone\n", ""), "the bucket is gone")
		check(t, "just handled", exited(1), printed(trace+"cp: cannot stat a\n", ""), "cp: cannot stat a")
		check(t, "handled, with an error on stdout", exited(1), printed(trace, work+"FATAL disk full\n"), "FATAL disk full")
		check(t, "before a summary", exited(1), printed(trace, work+"7 copied, 0 failed\n"), want)
	}
	check(t, "no trace", exited(1), printed(recorded(t, "node_string"), ""), "plain")
}

func TestSignals(t *testing.T) {
	oom := exited(1)
	oom.OOM = true
	timeout := model.ExitResult{Outcome: model.AttemptTimeout, ExitCode: 143}
	const heap = "FATAL ERROR: Ineffective mark-compacts near heap limit Allocation failed - JavaScript heap out of memory"
	for _, c := range []struct {
		result       model.ExitResult
		stderr, want string
	}{
		{killed("SIGKILL"), loadedRows, ""},
		{killed("SIGKILL"), recorded(t, "go_nil"), ""},
		{killed("SIGSEGV"), loadedRows, ""},
		{killed("SIGSEGV"), recorded(t, "python_segfault"), "killed by SIGSEGV: Fatal Python error: Segmentation fault"},
		{killed("SIGABRT"), recorded(t, "node_heap"), "killed by SIGABRT: " + heap},
		{oom, loadedRows, ""},
		{exited(137), loadedRows, "killed by SIGKILL"},
		{exited(137), loadedRows + "bash: line 2: 77 Killed ./load\n" + stopAt("2", "137", "./load"), "line 2: killed by SIGKILL: ./load"},
		{exited(134), recorded(t, "node_heap") + "bash: line 2: 77 Aborted node\n" + stopAt("2", "134", "node"), "line 2: killed by SIGABRT: " + heap},
		{exited(141), loadedRows + stopAt("2", "141", "advice"), "line 2: killed by SIGPIPE: advice"},
		{exited(129), "usage: git log\n", "usage: git log"},
		{exited(255), "ssh: no route\n", "ssh: no route"},
		{timeout, loadedRows + stopAt("2", "143", "./load"), ""},
		{timeout, "connection refused; trying again\n", "connection refused; trying again"},
	} {
		check(t, c.stderr, c.result, printed(c.stderr, ""), c.want)
	}
}

func TestScripts(t *testing.T) {
	const advice = `make, before &&; if that is a condition, write "if A; then B; fi"`
	inner, outer := stopAt("7", "1", advice), stopAt("9", "1", "v=$(build)")
	const unexplained = "line 7 of the script failed with status 1: " + advice
	for _, c := range [][3]string{
		{inner + outer + "cleaning up\n", "", unexplained},
		{"+ make\nwarning: old\n" + inner, "", unexplained},
		{"cp: no file\n" + inner + outer + "rm: cannot remove x\n", "removed\n", "line 7: cp: no file"},
		{inner + "/usr/bin/bash: line 9: _" + outer, "", unexplained},
		{"cat: ignored\n" + stopAt("2", "1", "its command still runs"), "", "line 2 of the script failed with status 1: its command still runs"},
		{"bash: line 2: DAY: unbound variable\n", "", "bash: line 2: DAY: unbound variable; write ${DAY:-} if it may be unset"},
		{"no newline" + inner, "", "line 7: no newline"},
		{stopAt("2", "1", "false") + "磁盘已满\n" + outer, "", "line 9: 磁盘已满"},
		{stopAt("2", "5", "false") + "the upload has failed\n", "", "the upload has failed"},
	} {
		check(t, c[0], exited(1), printed(c[0], c[1]), c[2])
	}
	for stdout, want := range map[string]string{loadedRows: unexplained, "ERROR no table\n": "line 7: ERROR no table"} {
		check(t, stdout, exited(1), Output{Tail: []byte(stdout + inner + "failed, so cleaning up\n"), ErrorTail: []byte(inner)}, want)
	}
}

func TestReadsAreBounded(t *testing.T) {
	for stderr, want := range map[string]int{
		strings.Repeat(loadedRows, 1000) + "refused\n": 0,
		javaHead + strings.Repeat(javaFrame, 1000):     firstRead,
		javaHead + strings.Repeat(javaFrame, 200_000):  maxRead,
	} {
		o, most := printed(stderr, ""), 0
		o.Read = func(_ bool, n int) []byte {
			most = max(most, n)
			return end(stderr, n)
		}
		if line := Choose(exited(1), o); most != want || line == "" {
			t.Errorf("read %d bytes of %d, want %d; the line is %q", most, len(stderr), want, line)
		}
	}
}

func TestAttemptsWithoutAStoredLine(t *testing.T) {
	for tail, want := range map[string]string{
		javaHead + javaFrame + "\t... 23 more\n":                     javaCause,
		javaHead + strings.Repeat(javaFrame, 90) + "\t... 23 more\n": "a stack trace that ends with: " + strings.TrimSpace(javaFrame),
		"\x1b[1m\x1b[31ms3cret-\x1b[0mpart was refused\n":            "s3cret- part was refused",
		"cp: no such file\n" + stopAt("2", "1", "cp a b"):            "line 2: cp: no such file",
	} {
		if got := Of(&model.Attempt{ExitResult: exited(1), Tail: end(tail, model.MaxTail)}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestJoin(t *testing.T) {
	for _, c := range [][3]string{
		{"exit code 1", "refused", "exit code 1: refused"},
		{"exit code 1", "", "exit code 1"},
		{"task t: killed by SIGABRT", "killed by SIGABRT: panic: x", "task t: killed by SIGABRT: panic: x"},
		{"the handler failed: no table", "no table", "the handler failed: no table"},
	} {
		if got := Join(c[0], c[1]); got != c[2] {
			t.Errorf("got %q, want %q", got, c[2])
		}
	}
}

func BenchmarkChoose(b *testing.B) {
	for name, stderr := range map[string]string{
		"log":        strings.Repeat(loadedRows, 1000),
		"java":       javaHead + strings.Repeat(javaFrame, 1000),
		"goroutines": strings.Repeat(goroutine, 60_000),
		"worst":      strings.Repeat("\tat a\n a\n", maxRead/8),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				Choose(exited(1), printed(stderr, ""))
			}
		})
	}
}
