package lint

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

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
	const bash = "/bin/bash"
	for _, c := range []struct{ shell, script, want string }{
		{"", "source /etc/profile && load", "line 1 of the script uses source, which /bin/sh lacks"},
		{"", "true\nif [[ -s a ]]; then load; fi", "line 2 of the script uses [["},
		{"", `[ "$a" == b ] && load`, "== in a test"},
		{"", "load &> log", "&>"},
		{"", "for i in {1..3}; do load $i; done", "{1..3}"},
		{"", "rm -f /tmp/a.{log,tmp}", "{log,tmp}"},
		{"", "sleep $((RANDOM % 60)) $RANDOM", "$RANDOM"},
		{"", "a=(1 2)", "arrays"},
		{"", "echo $${a:0:3}", "slicing"},
		{"", "set -euo pipefail; load", "pipefail"},
		{"dash", "(( 1 > 2 )) || load", "(("},
		{bash, "source /etc/profile && [[ -s a ]]", ""},
		{"", "echo 'source [[ a ]]' \"{a,b}\" # source\ncat <<E\n[[ x ]]\nE", ""},
		{"", `find . -exec rm {} \;`, ""},
		{"python3", "print(a | gzip)\nprint([[1]])", ""},

		{"", "pg_dump app | gzip > app.gz", `the pipe into gzip on line 1 of the script succeeds even if the command before it fails: set shell = "/bin/bash", and add`},
		{bash, "set -e\ntar c /a | /usr/bin/zstd > a", `fails: add "set -o pipefail"`},
		{bash, "set -eo pipefail\npg_dump app | gzip > app.gz", ""},
		{"", "echo 'select 1' | psql", ""},
		{"", "ls | wc -l", ""},

		{"", "cd /srv/app\nrm -rf cache", "after line 1 (cd /srv/app) has failed"},
		{"", "set -eu\ncd /srv/app\nrm -rf cache", ""},
		{"", "set +e\ncd /srv/app\nrm -rf cache", ""},
		{"", "echo start\nexport A=1\nB=2\ncd /a || exit\nload", ""},
		{"", "load\ncode=$?\nexit $code", ""},
		{"", "cd /srv/cache; rm -rf ./*", "after line 1 (cd /srv/cache)"},
		{"", "cd /srv/cache\nset -e\nrm -rf ./*", "after line 1"},
		{"", "for d in a b; do dump $d; done", "(dump $d)"},
		{"", "if [ -e a ]; then load; else skip; fi", ""},
		{"", "load; exit", ""},
		{"", "load %H %i", "%H of systemd"},
		{"", "git log -1 --format %H", ""},
		{"", `touch "b-$(date -d "1 day ago" '+\%Y').tgz"`, "write % alone"},
		{"", `touch "b-$(date -d "1 day ago" +\%Y).tgz"`, ""},
		{"", "load > $WORKSPACE/a", "workspace = true"},
		{"", "load > $ROTA_WORKSPACE/a", "workspace = true"},
		{"", "load > $ROTA_OUTPUT", "tasks.NAME.output"},
		{"", "load > dumps/%H-shop.sql", "${node.name}"},
		{"", "load $day", "write $ROTA_PARAM_DAY"},
		{"", "load $DAY", "write $ROTA_PARAM_DAY"},
		{"", "load $TARGET $HOME $PWD $lower", "$TARGET is not set"},
		{"", "ls | while read -r NAME; do echo $NAME; done", ""},
		{"", "set -e; : $${MODE:=full}; for X in a; do load $X $MODE $HOME $TMPDIR; done", ""},
		{"", "export $(cat .env) && load $TARGET", ""},
		{"", "main() { push; echo done; }\nmain", "(push)"},
		{"", "main() { push; echo done; }\nset -e\nmain", ""},
		{"", "ls | while read h; do push $h; done", "(push $h)"},
		{"", "cd /srv && push\necho done", "(push)"},
		{"", "{ push; echo done; } 2>&1", "(push)"},
		{"", "d=$(push)\necho $d", "(d=$(push))"},
		{"", "d=$(date)\n. /etc/profile\n[ -e a ] && exit 0\nload || { cleanup; exit 1; }", ""},
		{"", "set -e\nexec 9<$0\nflock -n 9\nload", `set overlap = "forbid"`},
		{"", "backup &", "remove the &"},
		{"", "backup & wait", ""},
		{"", "echo $(DB_NAME)", "write $DB_NAME"},
		{"", "deploy $BUILD_NUMBER", "$BUILD_NUMBER is not set"},
		{"", ". /etc/build.env && deploy $BUILD_NUMBER", ""},
		{bash, `[[ $${BASH_SOURCE[0]} != "$0" ]] || main ${run.id}`, "$BASH_SOURCE is empty"},
		{"", `cd "$(dirname "$0")" && load`, "the directory of $0"},
		{"", "set -e #!/bin/sh -e\ndump | gzip", "name /bin/bash in the #! line"},
		{"", "#!/bin/sh -\nload", ""},
		{"", "#!/usr/bin/env python3\nprint('${run.id}')", "#!/usr/bin/env python3 has no effect, and /bin/sh runs the script: remove the references"},

		{"", `load "$ROTA_PARAM_DAYS"`, "$ROTA_PARAM_DAYS is not set, so the script reads an empty value: write $ROTA_PARAM_DAY"},
		{"", `load "$ROTA_PARAM_CUSTOMER"`, `declare param "customer" {}`},
		{"", `load "$${ROTA_DATE}"`, "$ROTA_RUN_TIME"},
		{"", `load "$ROTA_SHARD_ITEM"`, "shards block"},
		{"", `load "$NOMAD_META_day"`, "$ROTA_PARAM_NAME"},
		{"", `echo a=b >> "$GITHUB_OUTPUT"`, "tasks.NAME.output"},
		{"", `load "$ROTA_PARAM_DAY" "$ROTA_RUN_ID" "$${ROTA_MODE:-full}" '$ROTA_X'`, ""},
		{"", `ROTA_ADDR=a; rota runs "$ROTA_ADDR"`, ""},

		{"", "if true; then load", "line 1 of the script is not valid"},
		{"", "#!/bin/bash -e\nload", "the line #!/bin/bash -e has no effect, and /bin/sh runs the script"},
		{bash, "#!/usr/bin/env python3\nprint(1)", "remove shell"},
		{bash, "#!/usr/bin/env bash\nload", ""},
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

// The parser of scripts has no limit of its own, and would take hundreds of megabytes of stack.
func TestDeepScriptsAreNotParsed(t *testing.T) {
	for _, opening := range []string{"( ", "$(", "{ ", "$(("} {
		if _, err := parse(strings.Repeat(opening, 30_000), 0); err != errTooDeep { //nolint:errorlint // it is returned as it is
			t.Errorf("%q: %v", opening, err)
		}
	}
}

func TestVariablesAreThoseOfTheExecutor(t *testing.T) {
	var set []string
	for _, file := range []string{"environment.go", "itemfiles.go", "workspace.go", "proc/types.go"} {
		source, err := os.ReadFile("../../executor/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(`"(ROTA_\w+)"`).FindAllSubmatch(source, -1) {
			set = append(set, string(match[1]))
		}
	}
	slices.Sort(set)
	if diff := cmp.Diff(slices.Compact(set), slices.Sorted(strings.FieldsSeq(commonVariables+" "+shardVariables+" "+workspaceVariable))); diff != "" {
		t.Errorf("(-executor +lint):\n%s", diff)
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
		if !oneOf(string(name), otherVariables) {
			t.Errorf("a process inherits %s, but a script that reads it gets a warning", name)
		}
	}
}
