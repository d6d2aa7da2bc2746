package script

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/syntax"

	"github.com/rota-scheduler/rota/fsm/model"
)

const stopped = "of the script failed"

// rules holds the smallest script for each rule of the default shell. Their text needs no escapes for references.
var rules = []launch{
	// Pipes.
	{code: "if ! seq 99999 | grep -q 5; then echo again; fi; yes | head -1", stdout: "y"},
	{code: "{ echo a; exit 22; } | head -1; echo next", stdout: "a", status: 22, stderr: "ended with 22 0"},
	{code: "sh -c 'exit 3' | yes | head -1; echo next", stdout: "y", status: 1, stderr: "status 3"},
	{code: "{ sh -c 'exit 3' | yes; } | head -1 >/dev/null || echo $?", stdout: "3"},
	{code: "sh -c 'exit 141' | cat; echo next", status: 1, stderr: "status 141"},
	{code: "f() { sh -c 'exit 141'; echo rest; }; f | cat; echo next", status: 1, stderr: "status 141"},
	{code: "if sh -c 'exit 141' | cat; then echo next; fi"},
	{code: "{ yes; false; touch a; } | head -1; echo next", stdout: "y", status: 1, stderr: "false"},
	{code: "w() { sh -c \"trap '' PIPE; yes 2>/dev/null\"; }; w | grep -q y; if w | grep -q y; then echo found; fi", stdout: "found"},
	{code: "yes | head -1; false; echo next", stdout: "y", status: 1, stderr: stopped},
	{code: "set -o pipefail\nyes | head -1", stdout: "y", status: 141, stderr: stopped},
	{code: "yes | head -1; set +o pipefail; false | cat; set -euo pipefail; yes | head -1 || echo $?", stdout: "y\ny\n141"},
	{code: "yes | head -1 || echo ${PIPESTATUS[*]}; if true | false; then :; else echo ${PIPESTATUS[*]}; fi", stdout: "y\n141 0\n0 1"},
	{code: "set +e; show() { echo $((PIPESTATUS[1])); }; true | (exit 4); show", stdout: "4"},
	{code: "false || echo $? | cat; sleep 60 >/dev/null & jobs -p | wc -l; kill -PIPE $!", stdout: "1\n1"},
	{code: strings.Repeat("true | true\necho ${PIPESTATUS[1]} >/dev/null\ntrue\n", maxGroup)},

	// Arithmetic.
	{code: "for m in 07 08; do echo $((m)); done\necho next", stdout: "7", status: 1, stderr: "line 1: 08: value too great"},
	{code: "trap 'echo cleaned >&2' EXIT\nf() { : $((1/0)); }\nf\nshopt -s extglob\necho next", status: 1, stderr: "leading zero.\ncleaned"},
	{code: "n=08; for ((i = 0; i < n; i++)); do :; done; echo next", status: 1, stderr: "the head of a loop"},
	{code: "n=0; ((n++)); ((n -= 1)); let 'n = 0' n++; ((n > 5)); echo next", status: 1, stderr: "n > 5"},
	{code: "n=2; more() { ((n--)); }; while more; do echo $n; done", stdout: "1\n0"},
	{code: "shopt -s expand_aliases\nalias say=echo\n! true\nsay $?", stdout: "1"},
	{code: "echo a\n[ -e none ] && echo b", stdout: "a", status: 1, stderr: "line 2 of the script failed with status 1: the last statement ends with a false condition"},

	// Substitutions.
	{code: `echo "total: $(cat none)"`, status: 1, stderr: "line 1 of the script failed with status 1: cat none"},
	{code: "true\nexport V=$(exit 3); echo next", status: 1, stderr: "line 2 of the script failed with status 3: a command in a substitution"},
	{code: "export V=$(cat none) || echo handled", status: 1, stderr: stopped},
	{code: `v=$(echo "$(false)") || echo handled`, stdout: "handled", stderr: stopped},
	{code: `echo "$(grep a none)"`, status: 1, stderr: "status 2"},
	{code: `echo "$(diff <(echo a) /dev/null | wc -l)" $(expr 1 - 1) "$(false; echo $?)"`, stdout: "2 0 1"},
	{code: "v=$(grep a /dev/null | cut -c1); echo next", status: 1, stderr: `or "{ COMMAND || true; }"`},
	{code: "v=$(grep a /dev/null; echo b); if v=$(grep -c a /dev/null); then echo found; fi; echo $v", stdout: "0"},
	{code: `if kill -0 $(false) 2>/dev/null || grep -q a <<< "$(false)" || ! echo "$(echo a; false)" | grep -q a; then echo wrong; fi`},
	{code: `set +e; echo "a$(exit 3) $?"; cat <(false); false && :; (exit 2) & wait; echo $?`, stdout: "a 3\n0"},
	{code: "read -r a < <(echo a; until [ -e b ]; do touch b; done; exit 4); echo next", status: 4, stderr: "a command in a process substitution"},
	{code: "echo a | tee >(cat > copy) >/dev/null; cat copy; echo a > >(cat; false); echo next", stdout: "a\na", status: 1, stderr: stopped},
	{code: "f() { while read -r a; do return 0; done < <(yes); }; f; f; exec > >(cat); echo next", stdout: "next"},

	// Lists and jobs.
	{code: "cd none && echo loaded; echo next", status: 1, stderr: `cd none; if that is expected, write "if COMMAND; then`},
	{code: "for d in a b; do false && rm $d; done | cat; echo next", status: 1, stderr: stopped},
	{code: "trap 'echo $?' EXIT\n(exit 3) && rm a\necho next", stdout: "3", status: 3, stderr: "line 2"},
	{code: "false && echo a\necho \"$(true; echo $?)\"", status: 1, stderr: stopped},
	{code: "true\n(\n  sh -c 'exit 3'\n)", status: 3, stderr: "line 3 of"},
	{code: "has() { command -v $1; }; has none && echo a; ! true && echo b; false && { echo c; exit; }; echo next", stdout: "next"},
	{code: "f() { false && echo a; echo b; }; f || :; g() { false && echo a; }; g || echo c", stdout: "b\nc"},
	{code: "true &\n(exit 3) &\nwait; echo next", status: 3, stderr: "line 2 of the script failed with status 3: a command in the background"},
	{code: "sh -c 'exit 3' & wait -n || [ $? = 3 ] || wait $! || :; wait; echo next", stdout: "next"},
	{code: "sleep 60 & p=$!; trap 'echo signalled >&2' USR1; while kill -USR1 $$; do sleep 0.01; done 2>/dev/null & wait $p || echo $?; trap '' USR1; kill -PIPE $p $!", stdout: "138", stderr: "signalled"},
	{code: "kill 99999999\necho next", status: 1, stderr: "line 1: kill: (99999999) - No such process\nrota: line 1 of the script failed with status 1: kill 99999999"},
	{code: "for db in a; do sleep 5 >/dev/null 2>&1 & done; true", status: 1, stderr: "line 1 of the script failed with status 1: its command still runs"},
	{code: "trap 'echo cleaned; exit 0' EXIT\nsleep 5 >/dev/null 2>&1 &\ntrue", stdout: "cleaned", status: 1, stderr: "line 2 of"},
	{code: "echo a | while read -r db; do sleep 5 >/dev/null 2>&1 & done; wait", status: 1, stderr: "still runs"},
	{code: "sh -c 'exit 3' & true", status: 3, stderr: "a command in the background"},
	{code: "(trap '' PIPE; sleep 5) >/dev/null 2>&1 & p=$!; trap 'kill -PIPE $p; echo $?' EXIT; true", stdout: "0"},
	{code: "sleep 5 >/dev/null 2>&1 & disown; wait; true"},
	{code: "trap 'echo once' EXIT; (sh -c : & wait); sleep 5 >/dev/null 2>&1 & exit 4; true", stdout: "once", status: 4},

	// The script's own traps and functions.
	{code: "trap 'echo rollback' ERR\necho $(grep -c a /dev/null); yes | head -1", stdout: "0\ny"},
	{code: "trap 'echo $? ${PIPESTATUS[*]} $LINENO' ERR\n(exit 3) | true\necho next", stdout: "3 3 0 2", status: 3, stderr: "line 2"},
	{code: "trap 'echo $? $LINENO $BASH_COMMAND $1' ERR; set -- a\nsh -c 'exit 3' $(:)\necho next", stdout: "3 2 sh -c 'exit 3' $(:) a", status: 3, stderr: "line 2"},
	{code: "trap 'echo handler' ERR\nf() {\n  false\n}\nf", status: 1, stderr: "line 3"},
	{code: "set -E; trap 'echo handler' ERR\nf() {\n  false\n}\nf", stdout: "handler", status: 1, stderr: "line 3"},
	{code: "main() { trap 'echo handler' ERR; false; }; main", stdout: "handler", status: 1, stderr: stopped},
	{code: "trap 'echo handler' ERR; trap - ERR; false", status: 1, stderr: stopped},
	{code: "set +e; trap 'echo handler' ERR; false | cat; f() { false; }; f; true", stdout: "handler\nhandler"},
	{code: "echo \"trap 'echo handler' ERR; f() { false; }\" > lib\n. ./lib\nf", status: 1, stderr: "line 3"},
	{code: "echo \"set -E; trap 'echo handler' ERR\" > lib\n. ./lib\nf() { false; }; f", stdout: "handler", status: 1, stderr: "line 3"},
	{code: "f() { yes | head -1 && echo \"$(false)b\"; }; export -f f; bash -c f; env -i bash -c \"$(declare -f f); f\"", stdout: "y\nb\ny\nb"},
	{code: "IFS=$'\\n'; set -a; yes | head -1; true & wait; env | grep '^_rota_[ln].*=.' || echo \"$(false)\"", stdout: "y", status: 1, stderr: stopped},
	{code: "trap 'rm -f lock; exit $?' INT TERM EXIT\nsh -c 'exit 3'\necho next", status: 3, stderr: "line 2"},
	{code: "cleanup() { echo cleaned; exit 0; }; trap cleanup 0; echo $unset", stdout: "cleaned", status: 1, stderr: "unbound"},
	{code: "trap 'echo cleaned >&2' EXIT; trap 'echo mail; exit 0' ERR; sh -c 'exit 3'", stdout: "mail", status: 3, stderr: "cleaned"},
	{code: "trap '(exit 0) && echo $?; exit 5' EXIT; false", stdout: "0", status: 5, stderr: stopped},
	{code: "set +e; trap 'exit 0' EXIT; false"},
	{code: "true & p=$!; wait $p; trap 'kill $p 2>/dev/null; kill $(jobs -p) 2>/dev/null; echo unlocked' EXIT", stdout: "unlocked"},
	{code: "true\ntrap 'false; echo rest' EXIT\ntrue", status: 1, stderr: "line 2 of the script failed with status 1: a command of the EXIT trap"},
	{code: `add() { eval "set -- '$1' $2 $(trap -p $2)"; trap "${5:-:}; $1" $2; }; add 'echo a' ERR; add 'echo b' ERR; add 'echo c' EXIT; add 'echo d' EXIT; false`,
		stdout: "a\nb\nc\nd", status: 1, stderr: stopped},
	{code: "set -a; has() { echo a | grep -q a; }; true & wait; bash -c 'has && echo yes; sh -c \"echo b\" & wait'", stdout: "yes\nb"},
	{code: `f() { echo "$(echo a)" | cat; }; sh -c "$(declare -f f); f"`, stdout: "a"},
	{code: "f() { echo \"$(false)\"; }; declare -f f >/dev/null; f", status: 1, stderr: stopped},
	{code: `set -a; trap 'bash -c "exit 0; echo past"' EXIT`},
	{code: "sleep 5 & p=$!; trap 'kill -PIPE $p; wait $p; while kill -s 0 $p; do :; done 2>/dev/null; kill $p 2>/dev/null || echo gone' EXIT", stdout: "gone"},
	{code: "trap 'wait; echo next' EXIT; sh -c 'kill -PIPE $$' & true", status: 141, stderr: stopped},
	{code: "set -o posix; trap 'echo cleaned' EXIT; true & wait", stdout: "cleaned"},
	{code: "trap 'set +e; exit 0' EXIT; false", status: 1, stderr: stopped},
	{code: "trap 'set +e' EXIT; sh -c 'exit 3' & true", status: 3, stderr: stopped},
	{code: "trap 'set +e' ERR; false; echo next", status: 1, stderr: stopped},
	{code: "cleanup() { [ -f none ] && rm none; }; trap cleanup EXIT"},
	{code: "cleanup() { [ -d . ] && false; }; trap cleanup EXIT", status: 1, stderr: stopped},
	{code: "f() {\n echo \"a'$(false)\"\n}; declare -f hook >/dev/null && hook; sh -c \"$(declare -f f); f\"\nf", stdout: "a'", status: 1, stderr: "line 2 of"},
	{code: "echo a | grep a > none/out && echo moved; echo next", status: 1, stderr: "a command before &&"},
	{code: "grep a <(false) > out && echo moved; echo next", status: 1, stderr: stopped},

	// Unusual syntax and settings.
	{code: "for d in a; do (cd / && echo $d) done; f() { (echo b) }; f; time (:) 2>times; test -s times", stdout: "a\nb"},
	{code: "echo `expr \\`echo a | wc -l\\` + 1`; for ((i = 0; i < $(echo 1); i++)); do echo $i; done", stdout: "2\n0"},
	{code: "exec > >(cat); true & wait; echo next", stdout: "next"},
	{code: "readonly IFS=$'\\n'; echo() { builtin echo log \"$@\"; }; cat <(echo a); sh -c 'exit 3' & kill -0 $$ $! 2>/dev/null || :; wait $$ $! 2>/dev/null", stdout: "log a", status: 3, stderr: stopped},
	{code: "exec 2>&-; yes | head -1; { echo b; } 2>&- >out", stdout: "y"},
	{code: "shopt -s nocasematch; set +e; echo \"a$(false)\"", stdout: "a"},
	{code: "sh -c 'echo a >&2; exit 141' |& cat", stdout: "a", status: 1, stderr: "status 141"},
	{code: "f() { for i in a b; do ((n++)); done; }; n=0; f; echo $n", stdout: "2"},
	{code: "p=$(sleep 5 >/dev/null 2>&1 & echo $!); kill $p; sleep 5 2>&1 | sleep 5 >/dev/null 2>&1 & kill -PIPE %%; wait"},
	{code: "v=$(\nsh -c 'echo $$' &\nwait; echo $! # kill\nkill -0 $$\n)\nset -- $v; [ $1 = $2 ]"},
	{code: "sort < <(false) & wait $! # kill", status: 1, stderr: stopped},
	{code: "sh -c 'exit 143' --kill-after & wait", status: 143, stderr: stopped},
	{code: "trap '' USR1; { until [ -e a ]; do :; done; exit 3; } & kill -USR1 $!; touch a; wait", status: 3, stderr: stopped},
	{code: "n=$(grep -c a < none); echo next", status: 1, stderr: stopped},
	{code: "for db in false true; do $db x && :; done; exit $?", status: 1, stderr: stopped},
	{code: "false && :\n(true; echo $?)", status: 1, stderr: stopped},
	{code: "false | grep -v a > out && mv out b; echo next", status: 1, stderr: "a command before &&"},
	{code: "grep -v a none > out && mv out b; echo next", status: 2, stderr: stopped},
	{code: "echo a | grep b > out && echo found; yes | head -1 | grep y > out && cat out", stdout: "y"},
	{code: "cat <<END\n  END\necho next", status: 1, stderr: "never ends"},
}

func TestRulesOfTheDefaultShell(t *testing.T) { checkRules(t, "bash") }

func checkRules(t *testing.T, bash string) {
	for _, c := range rules {
		t.Run("", func(t *testing.T) {
			t.Parallel()
			if got := runWith(t, bash, jobOf(shellTask("", model.EscapeText(c.code))), nil); !c.matches(got) {
				t.Errorf("%s\n%+v", c.code, got)
			}
		})
	}
	t.Run("trace", func(t *testing.T) {
		code := "PS4='+$LINENO '; set -x\nmkdir a &&\n  cd a\nv=$(echo b)\necho \"$(echo $v)\" | {\n  cat >/dev/null\n}\n{ true; } >/dev/null\ntrue\n"
		got := runWith(t, bash, jobOf(shellTask("", code)), nil)
		if want := "+2 mkdir a\n+3 cd a\n++4 echo b\n+4 v=b\n+8 true\n+9 true\n"; regexp.MustCompile(`(?m)^\++[56] (echo|cat).*\n`).ReplaceAllString(got.stderr, "") != want {
			t.Errorf("the trace is\n%s", got.stderr)
		}
	})
}

func TestAStoredJobMayLeaveWorkInTheBackground(t *testing.T) {
	const code = "for db in a; do sleep 5 >/dev/null 2>&1 & done; true"
	stored := jobOf(shellTask(model.DefaultShell, code))
	if got := run(t, stored, nil); got != (outcome{}) || jobOf(shellTask("", code)).Tasks[0].Shell != model.BackgroundShell {
		t.Errorf("%+v", got)
	}
}

func TestValues(t *testing.T) {
	const refused = "does not read as a decimal integer"
	for _, c := range []struct {
		launch
		shell, value string
	}{
		{value: "010", launch: launch{code: "echo ${params.n} $((${params.n} - 1)) $(($ROTA_PARAM_N)) $((10#${params.n}))", stdout: "010 9 10 10"}},
		{value: "08", launch: launch{code: `m=${params.n}; [[ "$m" -gt 7 ]] && echo $(($m))`, stdout: "8"}},
		{value: "010", launch: launch{code: "m=${params.n}\necho $((m))", status: 1, stderr: "line 2 of the script calculates"}},
		{value: "010", launch: launch{code: "m=${params.n}; m=$((10#$m)); echo $((m))", stdout: "10"}},
		{value: "010", launch: launch{code: "echo $((N))", status: 1, stderr: refused}},
		{value: "-010", launch: launch{code: "echo $((${params.n}))", status: 1, stderr: refused}},
		{value: "010", shell: "dash", launch: launch{code: "echo $((${params.n}))", status: 1, stderr: refused}},
		{value: "08", launch: launch{code: "declare -A a=([08]=x); echo $${a[${params.n}]}", stdout: "x"}},
		{value: "1.5", launch: launch{code: "if ((${params.n} > 1)); then :; fi", status: 1, stderr: refused}},
		{value: "1.5", launch: launch{code: "if [ ${params.n} -gt 1 ]; then :; fi", status: 1, stderr: refused}},
		{value: "1.5", launch: launch{code: "echo ${params.n} $((1 + 1))", stdout: "1.5 2"}},
		{value: "010", launch: launch{code: "printf %02d ${params.n}", status: 1, stderr: refused}},
		{value: "-7", launch: launch{code: "echo $((1 + ${params.n}))", stdout: "-6"}},
		{value: "010", launch: launch{code: "echo $((${params.mode}))", stdout: "8"}},
		{value: "*.csv", launch: launch{code: "case a.csv in ${params.v}) echo a;; esac", status: 1, stderr: "never as a pattern"}},
		{value: "^a", launch: launch{code: "[[ a =~ ${params.v} ]] || true", status: 1, stderr: "never as a pattern"}},
		{value: "a.csv", launch: launch{code: "case a.csv in ${params.v}) echo a;; esac", stdout: "a"}},
	} {
		task := shellTask(c.shell, c.code)
		task.Env = map[string]string{"N": "${params.n}"}
		if got := run(t, jobOf(task), map[string]string{"params.n": c.value, "params.v": c.value, "params.mode": c.value}); !c.matches(got) {
			t.Errorf("%s with %s: %+v", c.code, c.value, got)
		}
	}
}

// FuzzRewrite checks that a rewritten script still parses, and keeps its lines.
func FuzzRewrite(f *testing.F) {
	for _, c := range rules {
		f.Add(c.code)
	}
	f.Add("a &#comment")
	f.Add(`a\`)
	f.Add("if(a)|b; then(c)fi")
	for i, form := range allForms {
		f.Add(generate(uint64(i), form).code.String())
	}
	f.Fuzz(func(t *testing.T, code string) {
		if _, err := Parse(code, syntax.LangBash); err != nil {
			return
		}
		rewritten, err := rewrite(code)
		if err != nil {
			return
		}
		isValid := func(code string) bool {
			return exec.CommandContext(t.Context(), "bash", "-n", "-c", "--", code).Run() == nil
		}
		if _, err := Parse(rewritten, syntax.LangBash); err != nil && len(rewritten) < MaxArgument && isValid(code) && !isValid(rewritten) {
			t.Errorf("%v:\n%s", err, rewritten)
		}
		if added := strings.Count(rewritten, "\n") - strings.Count(code, "\n"); added != 0 && added != 2 {
			t.Errorf("%d further lines:\n%s", added, rewritten)
		}
	})
}
