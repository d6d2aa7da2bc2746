package lint

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// commandFindings returns the findings of a task in a job with the parameter day.
func commandFindings(task model.Task) string {
	task.Name = "t"
	spec := &model.JobSpec{Name: "j", Params: []model.Param{{Name: "day"}}, Tasks: []model.Task{task}}
	var texts []string
	for _, e := range Refusals(spec) {
		texts = append(texts, e.Message)
	}
	for _, f := range Check(spec) {
		texts = append(texts, f.Text)
	}
	return strings.Join(texts, "\n")
}

func expectFinding(t *testing.T, task model.Task, want string) {
	t.Helper()
	if got := commandFindings(task); (got == "") != (want == "") || !strings.Contains(got, want) {
		t.Errorf("%q %q: got %q, want %q", task.Command, task.Args, got, want)
	}
}

func TestArgumentsThatNeedAShell(t *testing.T) {
	for line, want := range map[string]string{
		"rm·-f·/var/log/*.log":          `"/var/log/*.log" is not expanded to the names of files`,
		"sudo·gzip·*.csv":               "names of files",
		"/opt/load·/data/*.csv":         "names of files",
		"rm·/srv/${run.id}/*":           `"/srv/${…}/*"`,
		"pg_dump·app·>·/backup/app.sql": `">" is passed to the program`,
		"report·>/dev/null":             "is passed to the program",
		"report·2>&1":                   "is passed to the program",
		"ls·-l·|·wc":                    "is passed to the program",
		"make·&&·make·install":          "is passed to the program",
		"psql·--host·$DB_HOST":          "$DB_HOST is not expanded",
		"psql·--host=$${DB_HOST}":       "${DB_HOST} is not expanded",
		"load·$host":                    "$host is not expanded",
		"tar·czf·/b/$(date +%F).tgz·/a": "$(date +%F) is not expanded",
		"touch·/b/`date +%F`":           "is not expanded",
		"cat·~/list":                    "write the full path",
		"find·/tmp·-name·'*.log'":       "remove them",
		"tar·cf·/b/shop-%H.tgz":         "${node.name}",
		"purge·$(MAX_AGE)":              "$(MAX_AGE) is not expanded",
		"dump | gzip > a.gz":            "is a command line",
		`date·+\%F`:                     "write % alone",
		"date·+%H·--format=%H·%H:%M":    "",
		"load·--day·{{ ds }}":           "template of Airflow",

		"find·/tmp·-name·*.log·-exec·rm·{}·;":                "",
		"find·/·-path·/proc/*·-prune":                        "",
		"tar·czf·a.tgz·--exclude·*.tmp·--exclude=/a/*·/a":    "",
		"rsync·-a·host:/srv/*.log·/srv":                      "",
		"aws·s3·sync·a·s3://b·--exclude·*·--include·*.csv":   "",
		"gsutil·cp·/srv/*.csv·gs://b":                        "",
		"sh·-c·rm /tmp/*.log > $HOME":                        "",
		"timeout·60·bash·-c·rm /tmp/*.log > $LOG":            "",
		"ssh·db1·pg_dump·$DB·>·/backup/*.sql":                "",
		"awk·-F·|·{ print $NF }·/etc/passwd":                 "",
		"sed·/^#.*/d·/etc/hosts":                             "",
		"cut·-d·;·-f1":                                       "",
		"test·a·>·b":                                         "",
		"psql·-c·SELECT * FROM t WHERE a > $1":               "",
		"mysql·SELECT `a` FROM `b`":                          "",
		`mongosh·{"a": {"$gt": 1}}`:                          "",
		"login·--password·pa$$word$x·--price·$5·--regex·^a$": "",
		"docker·ps·--format·{{.Names}}":                      "",
		"load·${params.day}·--input·/data/*.csv":             "",
	} {
		words := strings.Split(line, "·")
		expectFinding(t, model.Task{Command: words[0], Args: words[1:], Env: map[string]string{"host": "db1"}}, want)
	}
}

func TestScripts(t *testing.T) {
	const sh, bash = "/bin/sh", "/bin/bash"
	for _, c := range []struct{ shell, script, want string }{
		{sh, "source /etc/profile && load", "line 1 of the script uses source, which /bin/sh lacks"},
		{sh, "true\nif [[ -s a ]]; then load; fi", "line 2 of the script uses [["},
		{sh, `[ "$a" == b ] && load`, "== in a test"},
		{sh, "load &> log", "&>"},
		{sh, "for i in {1..3}; do load $i; done", "{1..3}"},
		{sh, "rm -f /tmp/a.{log,tmp}", "{log,tmp}"},
		{sh, "sleep $((RANDOM % 60)) $RANDOM", "$RANDOM"},
		{sh, "a=(1 2)", "arrays"},
		{sh, "echo $${a:0:3}", "slicing"},
		{sh, "set -euo pipefail; load", "pipefail"},
		{"dash", "(( 1 > 2 )) || load", "(("},
		{bash, "source /etc/profile && [[ -s a ]]", ""},
		{sh, "echo 'source [[ a ]]' \"{a,b}\" # source\ncat <<E\n[[ x ]]\nE", ""},
		{sh, `find . -exec rm {} \;`, ""},
		{"python3", "print(a | gzip)\nprint([[1]])", ""},

		{sh, "pg_dump app | gzip > app.gz", `the pipe into gzip on line 1 of the script succeeds even if the command before it fails: remove shell from the task and the job, and add`},
		{bash, "set -e\ntar c /a | /usr/bin/zstd > a", `fails: add "set -o pipefail"`},
		{bash, "set -eo pipefail\npg_dump app | gzip > app.gz", ""},
		{sh, "echo 'select 1' | psql", ""},
		{sh, "ls | wc -l", ""},

		{sh, "cd /srv/app\nrm -rf cache", "after line 1 (cd /srv/app) has failed"},
		{sh, "set -eu\ncd /srv/app\nrm -rf cache", ""},
		{sh, "set +e\ncd /srv/app\nrm -rf cache", ""},
		{sh, "echo start\nexport A=1\nB=2\ncd /a || exit\nload", ""},
		{sh, "load\ncode=$?\nexit $code", ""},
		{sh, "cd /srv/cache; rm -rf ./*", "after line 1 (cd /srv/cache)"},
		{sh, "cd /srv/cache\nset -e\nrm -rf ./*", "after line 1"},
		{sh, "for d in a b; do dump $d; done", "(dump $d)"},
		{sh, "if [ -e a ]; then load; else skip; fi", ""},
		{sh, "load; exit", ""},
		{sh, "load %H %i", "%H of systemd"},
		{sh, "git log -1 --format %H", ""},
		{sh, `touch "b-$(date -d "1 day ago" '+\%Y').tgz"`, "write % alone"},
		{sh, `touch "b-$(date -d "1 day ago" +\%Y).tgz"`, ""},
		{sh, "load > $ROTA_WORKSPACE/a", "$ROTA_WORKSPACE is not set"},
		{sh, "load > dumps/%H-shop.sql", "${node.name}"},
		{sh, "load $TARGET $HOME $PWD $lower", "$TARGET is not set"},
		{sh, "ls | while read -r NAME; do echo $NAME; done", ""},
		{sh, "set -e; : $${MODE:=full}; for X in a; do load $X $MODE $HOME $TMPDIR; done", ""},
		{sh, "export $(cat .env) && load $TARGET", ""},
		{sh, "main() { push; echo done; }\nmain", "(push)"},
		{sh, "main() { push; echo done; }\nset -e\nmain", ""},
		{sh, "ls | while read h; do push $h; done", "(push $h)"},
		{sh, "cd /srv && push\necho done", "(push)"},
		{sh, "{ push; echo done; } 2>&1", "(push)"},
		{sh, "d=$(push)\necho $d", "(d=$(push))"},
		{sh, "d=$(date)\n. /etc/profile\n[ -e a ] && exit 0\nload || { cleanup; exit 1; }", ""},
		{sh, "deploy $BUILD_NUMBER", "$BUILD_NUMBER is not set"},
		{sh, ". /etc/build.env && deploy $BUILD_NUMBER", ""},
		{sh, `cd "$(dirname "$0")" && load`, "its own copy"},
		{sh, "#!/bin/sh -\nload", ""},

		{sh, `load "$ROTA_PARAM_DAYS"`, "$ROTA_PARAM_DAYS is not set"},
		{sh, `load "$ROTA_PARAM_CUSTOMER"`, "$ROTA_PARAM_CUSTOMER is not set"},
		{sh, `load "$ROTA_SHARD_ITEM"`, "$ROTA_SHARD_ITEM is not set"},
		{sh, `echo a=b >> "$GITHUB_OUTPUT"`, "$GITHUB_OUTPUT is not set"},
		{sh, `load "$ROTA_PARAM_DAY" "$ROTA_RUN_ID" "$${ROTA_MODE:-full}" '$ROTA_X'`, ""},
		{sh, `ROTA_ADDR=a; rota runs "$ROTA_ADDR"`, ""},

		{bash, "#!/usr/bin/env bash\nload", ""},
		{sh, "load $day", "$day is not set"},
		{"", "#!/bin/sh\nset -e\ncd $(dirname $0)", "set dir"},
		{"", "#!/bin/bash\ncd /srv\nload", "after line 2"},
		{"", "source a\ndump $TARGET | gzip\nload", ""},
	} {
		expectFinding(t, model.Task{Driver: model.DriverShell, Shell: c.shell, Command: c.script}, c.want)
	}
	expectFinding(t, model.Task{Command: "./a.sh", Files: []model.File{{Name: "a.sh", Content: "#!/bin/bash\ncd /srv\nload"}}}, "after line 2")
	expectFinding(t, model.Task{Command: "./a.py", Files: []model.File{{Name: "a.py", Content: "#!/usr/bin/python3\nprint('{{ ds }}')"}}}, "Airflow")
	expectFinding(t, model.Task{Command: "load", Env: map[string]string{"CRON_TZ": "UTC"}}, "set timezone")
	expectFinding(t, model.Task{Command: "bash", Args: []string{"-lc", "load $CONDA_PREFIX"}}, "")
	expectFinding(t, model.Task{Command: "/bin/sh", Args: []string{"-c", "source a"}}, `set command = "bash"`)
	expectFinding(t, model.Task{Command: "bash", Args: []string{"-e", "-o", "pipefail", "-c", "a | gzip\nb"}}, "")
	expectFinding(t, model.Task{Driver: model.DriverPodman, Command: "sh", Args: []string{"-c", "source a"}}, "")
}

func TestExpansionsInEnv(t *testing.T) {
	for value, want := range map[string]string{
		"$(date +%F)":       "env is not read by a shell",
		"/tmp/$ROTA_RUN_ID": "env is not read by a shell",
		"${run.id}":         "",
		"pa$$(word)":        "",
		"echo $ROTA_JOB":    "",
	} {
		expectFinding(t, model.Task{Command: "load", Env: map[string]string{"A": value}}, want)
	}
}

func FuzzCommands(f *testing.F) {
	for _, seed := range []string{"a | gzip\nb", "#!/bin/bash", "`date x` $(a) $${B}", "[[ $ROTA_X ]]", "-c", "cat <<E\n"} {
		f.Add(seed)
	}
	f.Fuzz(func(_ *testing.T, text string) {
		commandFindings(model.Task{Driver: model.DriverShell, Command: text})
		commandFindings(model.Task{Driver: model.DriverShell, Shell: text, Command: text})
		commandFindings(model.Task{Command: "sh", Args: []string{"-c", text}})
		commandFindings(model.Task{Command: "rm", Args: []string{text, text}, Env: map[string]string{"A": text}})
	})
}

func TestInheritedVariablesAreThoseOfTheExecutor(t *testing.T) {
	source, err := os.ReadFile("../../executor/environment.go")
	if err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`[A-Z_]+`).FindAll(regexp.MustCompile(`var inherited = .*`).Find(source), -1)
	if len(names) == 0 {
		t.Fatal("the executor has no list of inherited variables")
	}
	for _, name := range names {
		if !oneOf(string(name), inheritedVariables) {
			t.Errorf("a process inherits %s, but a script that reads it gets a warning", name)
		}
	}
}
