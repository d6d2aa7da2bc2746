package lint

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// problemsOf returns the refusals and the warnings of a job.
func problemsOf(s *model.JobSpec) string {
	texts := Texts(Check(s))
	for _, e := range Refusals(s) {
		texts = append(texts, e.Error())
	}
	return strings.Join(texts, "\n")
}

func TestSpecWarnings(t *testing.T) {
	for _, c := range []struct{ cron, driver, command, want string }{
		{cron: "* */15 * * * *", want: "begin with 0"},
		{cron: "0-59 */15 * * * *"},
		{cron: "0 */15 * * * *"},
		{cron: "* * * * * *"},
		{cron: "*/15 * * * *"},
		{command: "pg_dump --all", want: "put its arguments into args"},
		{command: "/usr/bin/pg_dump --all", want: "args"},
		{command: "/usr/bin/tar czf /backup.tgz", want: "args"},
		{command: "/bin/echo hello", want: "args"},
		{command: "/opt/My App/run"},
		{command: "/opt/My App/run --fast", want: "args"},
		{command: "backup"},
		{driver: model.DriverShell, command: "pg_dump --all"},
		{command: "~/bin/backup", want: `"~/bin/backup" is not expanded: write the full path, or use driver = "shell"`},
		{command: "$HOME/backup", want: "write the full path"},
		{command: "$${HOME}/backup", want: "write the full path"},
		{command: "/opt/${run.job}/backup"},
		{driver: model.DriverShell, command: "~/backup $HOME"},
		{driver: model.DriverShell, command: "echo\u00A0hi", want: `"\u00a0" is U+00A0 no-break space`},
		{driver: model.DriverShell, command: "ls –la", want: `"–" is U+2013`},
		{driver: model.DriverShell, command: "echo “hi”", want: `"“" is U+201C`},
		{driver: model.DriverShell, command: "echo 'a\u00A0–b' \"“\u00A0\" it’s 1–2 # ls –la\u00A0\ndate"},
		{driver: model.DriverShell, command: "ls\u00A0-la", want: "no-break space"},
		{driver: model.DriverShell, command: "cd /tmp && ls\u3000/", want: "ideographic space"},
		{driver: model.DriverShell, command: "ls /srv/می\u200Cرود && echo 备份\u3000结束 && rm Mein\u00A0Brief.pdf && (# “x”\ndate)"},
		{driver: model.DriverShell, command: "cat <<E\nIt's\nE\nls –la", want: "U+2013"},
		{driver: model.DriverShell, command: "echo “a (b)”", want: "U+201C"},
		{driver: model.DriverShell, command: "mail ops <<EOF\nIt's “Nachtlauf” –so\nEOF"},
	} {
		s := model.JobSpec{Namespace: model.DefaultNamespace, Name: "j", Schedules: []model.Schedule{{Cron: c.cron}}, Tasks: []model.Task{{Name: "t", Driver: c.driver, Command: c.command}}}
		got := problemsOf(&s)
		if (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%q %q: %q, want %q", c.cron, c.command, got, c.want)
		}
	}
}

func TestPathsThatNeedAShellAreRefused(t *testing.T) {
	s := model.JobSpec{
		Namespace: model.DefaultNamespace, Name: "j",
		Tasks: []model.Task{
			{Name: "a", Command: "/x", Dir: "~bob/x"}, {Name: "b", Driver: model.DriverShell, Command: "x", Dir: "$HOME"}, {Name: "c", Command: "/x", Dir: "/srv/${run.id}"},
			{Name: "d", Command: "/x", Env: map[string]string{
				"PATH": "/opt/bin:$PATH", "PASSWORD": "a$HOMER$b", "GIT_SSH_COMMAND": "ssh -i $HOME/.ssh/deploy",
			}},
		},
		Notify: []model.Notify{{Kind: model.NotifyExec, Command: "page --x"}, {Kind: model.NotifyExec, Command: "~/page"}, {Kind: model.NotifyExec, Command: "/bin/page"}, {Kind: model.NotifyWebhook}},
	}
	var got []string
	for _, e := range Refusals(&s) {
		got = append(got, e.Path)
	}
	if diff := cmp.Diff([]string{`task "a" dir`, `task "b" dir`, `task "d" env`, "notify[0] command", "notify[1] command"}, got); diff != "" {
		t.Error(diff)
	}
}
