package jobedit

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// file has a place for the text of a test in the task b.
const file = `variable "bucket" {}
locals {
  root  = "/srv"
  paths = {
    inner = "a"
  }
}
pool "db" { limit = 1 }
job "before" {
  param "foreign" {}
  task "foreign" { command = "unclosed }
}
job "j" {
  param "day" {}
  task "a" { command = "true" }
  task "b" {
    %s
  }
  task "日志" { command = "true" }
}
job "after" {
  task "later" { command = "true" }
}
`

// cursorIn removes the mark | from a text, and returns its offset.
func cursorIn(text string) (string, int) {
	return strings.Replace(text, "|", "", 1), strings.Index(text, "|")
}

func TestComplete(t *testing.T) {
	inTask := func(text string) string { return fmt.Sprintf(file, text) }
	for _, c := range []struct{ text, want, unwanted string }{
		{"|", "job ·variable ", "task "},
		{"job \"j\" {\n  sch|", "schedule ", "task "},
		{inTask("|"), "command = ·retry ·url = ·dynamic ", "schedule "},
		{inTask("|\ndriver = \"http\""), "url = ", "image = "},
		{inTask("retry { |"), "attempts = ", "command = "},
		{inTask("retry { attempts = 3 } # a comment\n|"), "command = ", "attempts = "},
		{inTask("env = {\nA = \"}\"\n}\n|"), "command = ", "schedule "},
		{inTask("command = <<-E\n{ ${run.id}\nE\nti|"), "timeout = ", ""},
		{inTask("}\n|"), "schedule ", "command = "},
		{inTask(`driver = |`), `"shell"`, ""},
		{inTask(`driver = "sh|`), "shell", `"shell"·run.id`},
		{inTask(`idempotent = |`), "true·false", ""},
		{inTask(`depends_on = ["a", "|`), "a·日志", "b·foreign·later"},
		{inTask(`depends_on = ["日|"]`), "日志", "a"},
		{inTask(`pool = "|"`), "db·shared", ""},
		{inTask(`args = [params.|`), "params.day", "params.foreign·run.id"},
		{inTask(`args = ["--${|`), "tasks.a.output·var.bucket·local.root·local.paths·formatdate(", "local.inner·tasks.b.output"},
		{inTask("command = <<-E\n  echo ${run.|\nE"), "run.id", ""},
		{inTask("command = <<-E\n  echo ru|\nE"), "", "run.id·run_if = "},
		{inTask(`command = "ru|"`), "", "run.id·run_if = "},
		{inTask("/* a\nti|"), "", "timeout = "},
		{inTask("/* a */ ti|"), "timeout = ", ""},
		{inTask(`comm| = "true"`), "command", "command = "},
		{inTask(`# ti|`), "", "timeout = "},
		{inTask(`notify "|`), "webhook", ""},
		{inTask("notify \"job\" {\n|"), "job = ", "url = "},
		{inTask("dynamic \"file\" {\ncontent {\n|"), "content = ", "for_each = "},
		{inTask("unknown {\n|"), "", "command = "},
		{"receiver \"email\" \"ops\" {\r\n  |", "server = ", "routing_key = ·every = "},
		{"job \"j\" {\n  after = [\"|\n}\njob \"other\" {}", "other", ""},
	} {
		text, offset := cursorIn(c.text)
		_, items, _ := Complete(text, offset, Names{"pool": {"shared"}})
		var got []string
		for _, item := range items {
			got = append(got, item.Insert)
		}
		offered := func(insert string) bool { return slices.Contains(got, insert) }
		missing := func(insert string) bool { return insert != "" && !offered(insert) }
		if slices.ContainsFunc(strings.Split(c.want, "·"), missing) || slices.ContainsFunc(strings.Split(c.unwanted, "·"), offered) {
			t.Errorf("%q: got %q, want %q and not %q", text[max(offset-40, 0):offset], got, c.want, c.unwanted)
		}
	}
}

func TestHelp(t *testing.T) {
	for line, want := range map[string]string{
		`time|out = "1h"`:                  "job.task.timeout",
		`retry| { attempts = 3 }`:          "job.task.retry",
		`retry { |attempts = 3 }`:          "job.task.retry.attempts",
		`run_if = "all_|done"`:             "job.task.run_if",
		`args = [up|per(params.day)]`:      "upper",
		`args = [upper(para|ms.day)]`:      "params.NAME",
		`args = ["${tasks.a.out|put}"]`:    "tasks.NAME.output",
		`args = ["time|out"]`:              "",
		`env = { up|per = "a" }`:           "",
		`comm|and_that_does_not_exist = 1`: "",
	} {
		text, offset := cursorIn(fmt.Sprintf(file, line))
		got := ""
		if _, _, about := Help(text, offset); about != nil {
			got = about.Path()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func FuzzPositions(f *testing.F) {
	for _, seed := range []string{fmt.Sprintf(file, `args = ["${a}"]`), "}}} content {", "dynamic \"\" {\ncontent {\ncontent {", "\xff\x00\"\n", "\uFEFFjob \"a\" {"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for offset := -1; offset <= len(text)+1; offset += 1 + len(text)/500 {
			start, _, _ := Complete(text, offset, Declared(text))
			from, to, _ := Help(text, offset)
			if start < 0 || start > max(offset, 0) || from > to || to > len(text) {
				t.Fatalf("offset %d: completion from %d, help from %d to %d", offset, start, from, to)
			}
		}
	})
}
