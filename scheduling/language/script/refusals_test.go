package script

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// expectRefusal checks that the refusals of a task contain want, or that there are none if it is empty.
func expectRefusal(t *testing.T, task model.Task, want string) {
	t.Helper()
	if errs := Refusals(jobOf(task)); (errs == nil) != (want == "") || !strings.Contains(fmt.Sprint(errs), want) {
		t.Errorf("%.80q %.80q: got %v, want %q", task.Command, task.Args, errs, want)
	}
}

func TestRefusedScripts(t *testing.T) {
	for code, want := range map[string]string{
		"eval echo ${params.v}":                                       "is in eval, where a shell would run commands in its value: pass the value in env",
		`trap "rm ${params.v}" EXIT`:                                  "is in trap",
		`sudo bash -ec "load ${params.v}"`:                            "is in bash -c",
		`su app -c 'load ${tasks.a.output}'`:                          "is in su -c",
		"bash <<END\nload ${shard.item}\nEND":                         "is in the input of bash",
		"true\necho $((${params.v} + 1))":                             "on line 2 of the script is in arithmetic",
		"[[ ${params.v} -gt 1 ]]":                                     "arithmetic",
		"declare -i x=${params.v}":                                    "arithmetic",
		"a[${params.v}]=1":                                            "arithmetic",
		"for f in ${params.v}; do load; done":                         "the loop would run only once",
		"echo {1..${params.n}}":                                       "use seq",
		"${params.v}":                                                 "not a command line",
		`echo \${params.v}`:                                           "env",
		"if true; then echo ${params.v}":                              "rota cannot parse the script",
		"#!/usr/bin/python3\nprint(${run.id})":                        "a script for python3 cannot contain a reference",
		"cat <<'A B'\n${params.v}\nA B":                               "cannot quote it",
		"load &":                                                      "remove the &",
		"nohup load > log 2>&1 &\necho started":                       "remove the &",
		"purge $(DB_NAME)":                                            "write $DB_NAME",
		"rm -f /tmp/${params.glob}":                                   `does not expand "*.tmp"`,
		"cd /srv && dump > a\nrm old":                                 "cd on line 1 fails",
		"[ -d a ] && dump > a && gzip a; rm old":                      "dump on line 1 fails",
		"for f in a b; do\ncp $f /b && rm $f\ndone":                   "cp on line 2 fails",
		"export V=\"v$(cat version)\"\nf() { local x=$(ls | sort); }": "cat on line 1 fails: write NAME=$(…); export NAME, or add || true inside the parentheses to ignore that; the script would continue if ls on line 2 fails: write local NAME; NAME=$(…)",
		"for f in $(ls in); do load $f; done":                         "ls on line 1 fails",
		"export V=$(cat a) || exit 1":                                 "cat on line 1 fails",
		"export V=$(cd a && cat b)":                                   "cd on line 1 fails",
		"trap 'echo $?' EXIT\ntar c a && rm a\necho done":             "tar on line 2 fails",
		"case a in a) tar c a && rm a;; esac\necho done":              "tar on line 1 fails",
		"for d in a b; do tar c $d && rm $d; done | tee log":          "tar on line 1 fails",
		"a & b & wait":                                                "write wait $pid",
		`echo "load ${params.v}" | sudo sh`:                           "the input of sh",
		"bash -s x <<END\nload ${params.v}\nEND":                      "the input of bash",
		"rsync ${params.flags} a b":                                   "even if it is empty",

		`curl ${params.v} | sh; echo ${params.v} | sh load.sh; rsync "${params.flags}" a${params.flags}`:                      "",
		`find . -name "${params.glob}"; x=${params.glob}`:                                                                     "",
		"grep -q a b && load\n[[ -e a ]] && load\n! ls a && load\ncd /a && load || exit\ncd /srv && load":                     "",
		"if cd a && load; then cd b && load; fi":                                                                              "",
		"(cd a && load)\nf() { cd b && load; }\nf":                                                                            "",
		"for i in 1 2; do curl a && break; sleep 1; done\ngit diff --quiet && exit 0\nload":                                   "",
		"cd a && load || true\nfor p in $(jobs -p); do wait $p; done":                                                         "",
		"cd a && load\nstatus=$?":                                                                                             "",
		"set +e\ncd a && load\nexport V=$(cat a)":                                                                             "",
		"export D=$(date +%F) V=$(cat a || true) W=$(echo a | tr a b); ls | grep -q a && load; for i in $(seq 3); do :; done": "",
		"#!/bin/bash\ncd a && load\nload":                                                                                     "",
		`sh -c 'load "$1"' sh ${params.v}`:                                                                                    "",
		`eval "load ${params.mode} ${run.id}"`:                                                                                "",
		"echo $((${params.n} + ${shard.index}))":                                                                              "",
		"[ ${params.v} -gt 1 ]":                                                                                               "",
		`for f in "${params.v}" ${params.w}/*; do :; done`:                                                                    "",
		"if true; then load":                                                                                                  "",
		"a & x=$!; b & wait $x $!":                                                                                            "",
		"a && b 2>&1":                                                                                                         "",
		"echo '$(DB_NAME)' > Makefile":                                                                                        "",
	} {
		task := shellTask("", code)
		task.Env = map[string]string{"DB_NAME": "shop"}
		expectRefusal(t, task, want)
	}
}

func TestRefusedTasks(t *testing.T) {
	long := strings.Repeat("x", MaxArgument+1)
	glued := shellTask("", "purge /data${expr.0}")
	glued.Exprs = []model.Expr{{Source: `params.n == 1 ? " --dry-run" : ""`}}
	expectRefusal(t, glued, "is one argument")
	expectRefusal(t, shellTask("/bin/sh", "#!/usr/bin/env python3\nload()"), "remove one of them")
	expectRefusal(t, shellTask("/bin/bash", "#!/usr/bin/env bash\nload"), "")
	expectRefusal(t, shellTask("", "echo ${run.id} "+long), "longer than 128 KiB")
	expectRefusal(t, model.Task{Driver: model.DriverShell, Command: "eval ${params.v}", ScriptReferences: model.ReferencesPasted}, "")
	expectRefusal(t, model.Task{Command: "sudo", Args: []string{"sh", "-c", "load ${params.v}"}}, `write "$1"`)
	expectRefusal(t, model.Task{Command: "sh", Args: []string{"-c", long}}, "Linux allows 128 KiB")
	expectRefusal(t, model.Task{Command: "load", Env: map[string]string{"A": long}}, "Linux allows 128 KiB")
}
