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
		"eval echo ${params.v}":                                             "is in eval, where a shell would run commands in its value: pass the value in env",
		`trap "rm ${params.v}" EXIT`:                                        "is in trap",
		`sudo bash -ec "load ${params.v}"`:                                  "is in bash -c",
		`su app -c 'load ${tasks.a.output}'`:                                "is in su -c",
		"bash <<END\nload ${shard.item}\nEND":                               "is in the input of bash",
		"true\necho $((${params.v} + 1))":                                   "on line 2 of the script is in arithmetic",
		"[[ ${params.v} -gt 1 ]]":                                           "arithmetic",
		"declare -i x=${params.v}":                                          "arithmetic",
		"a[${params.v}]=1":                                                  "arithmetic",
		"for f in ${params.v}; do load; done":                               "the loop would run only once",
		"echo {1..${params.n}}":                                             "use seq",
		"${params.v}":                                                       "not a command line",
		`echo \${params.v}`:                                                 "env",
		"if true; then echo ${params.v}":                                    "rota cannot parse the script",
		"#!/usr/bin/python3\nprint(${run.id})":                              "a script for python3 cannot contain a reference",
		"cat <<'A B'\n${params.v}\nA B":                                     "cannot quote it",
		"load &":                                                            "remove the &",
		"nohup load > log 2>&1 &\necho started":                             "remove the &",
		"purge $(DB_NAME)":                                                  "write $DB_NAME",
		"rm -f /tmp/${params.glob}":                                         `does not expand "*.tmp"`,
		"case $f in a | ${params.v}) rm $f;; esac":                          "is compared as text, and never as a pattern: put it in double quotes if that is intended, or else pass it in env",
		"[[ $f != x${params.v} ]]":                                          "never as a pattern",
		"[[ $f =~ ^${params.mode} ]]":                                       "never as a pattern",
		"cat <<END\n  END\nload":                                            "the here-document on line 1 never ends",
		"#!/bin/sh\ncat <<'END'\n${params.v}\n  END\nload":                  "the here-document on line 2 never ends",
		"if a | b; then load":                                               `rota cannot parse the script (1:1: `,
		"true\ncd \"$(dirname \"$0\")\"":                                    "line 2 of the script looks for the directory of the script",
		`self=$(readlink -f "$${BASH_SOURCE[0]}")`:                          "set dir",
		`cd $${0%/*}`:                                                       "set dir",
		"#!/bin/bash\nexec 9<\"$0\"\nflock -n 9":                            "line 2 of the script locks $0",
		"#!/bin/sh\n[ $L ] || exec env L=1 /usr/bin/flock -n \"$0\" \"$0\"": `set overlap = "forbid"`,
		`[[ $${BASH_SOURCE[0]:-} != "$0" ]] || main`:                        "remove that test",
		`lock="/run/$(basename "$0").lock"`:                                 "write a fixed name",
		"echo `a \\`b\\``":                                                  "write $(…) instead",
		"exec sort <(list)":                                                 "write the output to a file first",
		"exec 3< <(list)\nread -u 3":                                        "write the output to a file first",
		`echo "load ${params.v}" | sudo sh`:                                 "the input of sh",
		"bash -s x <<END\nload ${params.v}\nEND":                            "the input of bash",
		"rsync ${params.flags} a b":                                         "even if it is empty",

		`curl ${params.v} | sh; echo ${params.v} | sh load.sh; rsync "${params.flags}" a${params.flags}`:                       "",
		`find . -name "${params.glob}"; x=${params.glob}`:                                                                      "",
		`case ${params.v} in "${params.w}" | '${params.w}') ;; esac; [[ ${params.v} == "${params.w}"* ]]; [ a = ${params.v} ]`: "",
		"#!/bin/bash\ncd \"$(dirname \"$0\")\"\nflock /run/$(basename $0).lock load":                                           "",
		"echo \"usage: $(basename $0)\"; exec 9>/run/lock; flock 9; awk '{ print $0 }' < $0":                                   "",
		"exec 3< <(list || true) > >(tee log)":                                                                                 "",
		"#!/bin/bash\nif a | b; then load":                                                                                     "",
		`sh -c 'load "$1"' sh ${params.v}`:                                                                                     "",
		`eval "load ${params.mode} ${run.id}"`:                                                                                 "",
		"echo $((${params.n} + ${shard.index}))":                                                                               "",
		"[ ${params.v} -gt 1 ]":                                                                                                "",
		`for f in "${params.v}" ${params.w}/*; do :; done`:                                                                     "",
		"if true; then load":           "",
		"a & x=$!; b & wait $x $!":     "",
		"a && b 2>&1":                  "",
		"echo '$(DB_NAME)' > Makefile": "",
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
