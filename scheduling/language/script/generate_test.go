package script

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// stepProgram is the only program that generated scripts use to do work. It logs its arguments, of which the first is the
// number of its site. It then fails if $FAIL is that number, and otherwise does what its name says.
const stepProgram = `#!/bin/sh
IFS='
'
set -f
echo $* >> "$LOG"
[ "$FAIL" != "$1" ] || exit 7
case ${0##*/} in
lines) exec seq "$2" ;;
copy) exec cat ;;
copyfile) exec cat "$2" ;;
esac
`

var stepNames = []string{"step", "lines", "copy", "copyfile"}

// A form is a piece of a script with these placeholders:
//
//	U  the site of a command that the script does not test
//	T  the site of a tested command
//	F  the site that must run if a tested command of the form fails
//	S  the site that must not run in that case
//	N  a site that is never made to fail
//	E  an untested site that fails by an error of bash; V is a variable that is set in that case
//	B  a list of further forms
//	I  a number that is unique to the form
//	R  a reference
//
// A digit after the letter names a process that runs concurrently with those that have other digits.
type form string

var pipeForms = []form{
	"lines @U1 3 | copy @U2",
	"lines @U1 40000 | head -1",
	"lines @U1 40000 | copy @U2 | head -n 2",
	"lines @U1 40000 |\n  copy @U2 |\n  sed 2q",
	"lines @U1 40000 | grep -q 1",
	"{ lines @U1 40000; step @U1; } | head -1",
	"for i in 1 2; do\n  lines @U1 40000\n  step @U1 $i\ndone | head -1",
	"big=$(lines @U 40000)\necho \"$big\" | head -1",
	"lines @U1 2 | while read -r line; do\n@B2\ndone",
	"lines @U1 2 | while read -r line; do [ $line = 1 ] && step @U2; done",
	"{\n@B1\n} | copy @U2",
	"copy @U1 <<END | copy @U2\ntext @R\nEND",
	"if lines @T1 40000 | grep -qx 5; then step @S; else step @F; fi",
	"if ! lines @T1 40000 | copy @T2 | grep -q 5; then\n  step @F\nelse\n  step @S\nfi",
	"lines @T1 40000 | head -1 && step @S || step @F",
	"lines @T1 40000 | grep -q 5 || step @F",
	"has@I() { lines @T1 40000 | grep -q 5; }\nif has@I; then step @S; else step @F; fi",
	"for i in 1 2; do lines @T1 40000 | head -1 && break; step @F; done",
}

var substitutionForms = []form{
	`step @U "$(lines @U 2)"`,
	"step @U $(lines @U 1) `lines @U 2` \"${unset:-$(lines @U 1)}\"",
	"step @U \\\n  \"$(lines @U 1)\" \\\n  \"a$(step @U \"$(lines @U 1)\")b\"",
	"echo \"$(\n  # comment\n\n  step @U\n  lines @U 1\n)\"",
	"echo \"$(\n@B\n)\"",
	"v=$(\n@B\n)\necho \"$v\"",
	"v=\"$(lines @U 1)-$(lines @U 2)\"; echo \"$v\"",
	"export V@I=$(lines @U 1); echo $V@I",
	"f@I() {\n  local v=$(lines @U 1)\n  echo \"$v\"\n}\nf@I",
	"list=($(lines @U 2) x); echo \"${list[@]}\"",
	"for i in $(lines @U 2); do\n@B\ndone",
	"case $(lines @U 1) in\n1) step @U ;;\n*) step @N ;;\nesac",
	"v=$(lines @U1 40000 | head -1); echo $v",
	"step @U \"$(lines @U1 3 | grep -c x)\" \"$(grep x /dev/null; step @U)\" $([ -e none ] && echo a)",
	"n=$(lines @U1 3 | grep -c x); echo $n",
	"echo \"$(lines @T1 3 | grep -q x; echo $?)\"",
	"copy @U <<END\na\n$(lines @U 1) @R\nEND",
	"while read -r line; do step @U $line; done <<< \"$(lines @U 2)\"",
	"v=$(copy @U1 <<END | copy @U2\na\nEND\n)\necho $v",
	"step @U > \"out$(lines @U 1)\"",
	"[ \"$(lines @U 1)\" != 2 ]",
	"step @N \"$(lines @U 1)\" || step @N",
	"if v=$(lines @T 1); then step @S; else step @F; fi",
	"if [ \"$(lines @T 1)\" = 1 ]; then step @S; else step @F; fi",
	"if [[ $(lines @T 1) != 1 ]]; then step @F; else step @S; fi",
	"down@I() { [ -z \"$(lines @T 1)\" ]; }\nif down@I; then step @F; else step @S; fi",
	"step @F \"$(lines @T 1)\" || true",
}

var processForms = []form{
	"while read -r line; do\n@B1\ndone < <(lines @U2 2)",
	"mapfile -t list < <(lines @U1 2); echo ${#list[@]}",
	"lines @U1 1 | while read -r line; do mapfile -t list < <(lines @U2 2); step @U2; done",
	"read -r first < <(lines @U1 40000); echo $first",
	"copyfile @U1 <(lines @U2 2; step @U2)",
	"copy @U1 < <(lines @U2 3 | grep x | sort)",
	"if cmp -s <(lines @T1 2) <(lines @T2 1; echo 2); then step @S; else step @F; fi",
	"if grep -q 5 <(lines @T1 40000); then step @S; else step @F; fi",
	"step @U1 & step @U2 &\nwait",
	"for i in 1 2; do { step @U1 $i; } & done; wait",
	"step @U1 & a=$!; step @U2 & wait $a $!",
	"step @T1 & if wait $!; then step @S; else step @F; fi; wait",
	"sh -c ': > up@I; exec sleep 60' >/dev/null & until [ -e up@I ]; do :; done; rm up@I; kill -PIPE $!; step @U; wait",
}

var listForms = []form{
	"step @U @R",
	"step @U && step @U",
	"step @U &&\n  step @U &&\n  step @U",
	"[ -d . ] && step @U && step @U",
	"cmd=step; $cmd @U > out && step @U",
	"flag=false; $flag && step @N; step @U",
	"step @U . && cd \"$_\"",
	"[ -e none ] || step @U && step @U",
	"[ -e none ] && step @N; step @U",
	"lines @U1 2 | grep 1 > out && step @U",
	"step @T && step @S || step @F",
	"step @T && step @S\nif [ $? != 0 ]; then step @F; fi",
	"if step @T && step @T; then step @S; else step @F; fi",
	"if step @N; then\n@B\nfi",
	"for i in 1 2; do\n@B\ndone",
	"(\n@B\n)",
	"f@I() {\n@B\n}\nf@I",
	"case a in a)\n@B\n;; esac",
	"n=0; ((n++)); let m=n-1; step @U $n $m",
	"for m in 7 8; do\n  step @E; echo $(( ${@V+0}8 + m ))\n  step @U\ndone",
	"step @E; n@I=${@V+0}8; for ((k@I = 6; k@I < n@I; k@I++)); do\n@B\ndone",
	"for ((j = 0; j < $(lines @U 1) + 1; j++)); do step @U $j; done",
	"step @E; while read -r line; do step @N; done < /dev/null${@V+/none}",
	"step @E; { step @U; } > out${@V+/none}",
	"shopt -s extglob\necho !(none)*(x) >/dev/null; step @U",
}

var allForms = slices.Concat(pipeForms, substitutionForms, processForms, listForms)

// preambles begin a script. The word "trap" marks the entries that their handlers log.
var preambles = []string{
	"", "", "# comment\n",
	"trap 'echo trap exit >> \"$LOG\"' EXIT\n",
	"trap 'echo trap error >> \"$LOG\"' ERR\n",
	"set -eu; trap 'echo trap both >> \"$LOG\"' ERR EXIT\n",
}

// A site is a place in a generated script that logs its number when it runs.
type site struct {
	kind byte
	line int
	form int
	// processes maps each enclosing form to the concurrent process of that form in which the site lies.
	processes map[int]byte
}

// isConcurrentWith reports whether a site may still run after another has failed.
func (s site) isConcurrentWith(other site) bool {
	for form, process := range s.processes {
		if theirs, ok := other.processes[form]; ok && theirs != process {
			return true
		}
	}
	return false
}

// A generated script has "@R" in place of its references.
type generated struct {
	rng   *rand.Rand
	code  strings.Builder
	sites []site
	forms int
}

// generate returns a script that contains the given form, with random ones before, inside and after it.
func generate(seed uint64, f form) *generated {
	g := &generated{rng: rand.New(rand.NewPCG(seed, 0))}
	g.code.WriteString(preambles[g.rng.IntN(len(preambles))])
	if g.rng.IntN(2) == 0 {
		g.add(g.pick(), 1, nil)
	}
	g.add(f, 2, nil)
	g.add("step @N", 0, nil)
	return g
}

// pick returns a random form, and prefers those that contain others.
func (g *generated) pick() form {
	if f := allForms[g.rng.IntN(len(allForms))]; strings.Contains(string(f), "@B") {
		return f
	}
	return allForms[g.rng.IntN(len(allForms))]
}

var placeholders = regexp.MustCompile(`@([UTFSNEVBI])(\d?)`)

// add appends a form and a line break. depth limits the nesting of further forms.
func (g *generated) add(f form, depth int, outer map[int]byte) {
	g.forms++
	number, text, copied := g.forms, string(f), 0
	for _, at := range placeholders.FindAllStringSubmatchIndex(text, -1) {
		g.code.WriteString(text[copied:at[0]])
		copied = at[1]
		processes := map[int]byte{}
		maps.Copy(processes, outer)
		if at[5] > at[4] {
			processes[number] = text[at[4]]
		}
		switch kind := text[at[2]]; kind {
		case 'I':
			g.code.WriteString(strconv.Itoa(number))
		case 'V':
			fmt.Fprintf(&g.code, "FAIL_%d", len(g.sites)-1-slices.IndexFunc(backward(g.sites), func(s site) bool { return s.kind == 'E' }))
		case 'B':
			g.addBody(depth, processes)
		default:
			g.code.WriteString(strconv.Itoa(len(g.sites)))
			g.sites = append(g.sites, site{kind: kind, line: 1 + strings.Count(g.code.String(), "\n"), form: number, processes: processes})
		}
	}
	g.code.WriteString(text[copied:] + "\n")
}

func (g *generated) addBody(depth int, processes map[int]byte) {
	f := g.pick()
	// A pattern of extglob needs its option before bash reads the enclosing command.
	if depth > 0 && !strings.Contains(string(f), "extglob") {
		g.add(f, depth-1, processes)
	}
	g.add("step @U", 0, processes)
}

func backward(sites []site) []site {
	reversed := slices.Clone(sites)
	slices.Reverse(reversed)
	return reversed
}
