package script

import (
	"math/rand/v2"
	"os/exec"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// contexts are scripts in which @ stands for a reference. In want, it stands for the value. show prints each of its arguments
// in brackets.
var contexts = []struct {
	code, want string
	needsBash  bool
}{
	{code: `show @`, want: "[@]"},
	{code: `show a@b @@`, want: "[a@b][@@]"},
	{code: `show "@" "a @ b"`, want: "[@][a @ b]"},
	{code: `show '@' 'a $x @ \b'`, want: `[@][a $x @ \b]`},
	{code: `show "'@'" '"@"'`, want: `['@']["@"]`},
	{code: `show 'a'@"b"\ @`, want: "[a@b @]"},
	{code: `x=@; y='@'; export z=@; show "$x" "$y" "$z"`, want: "[@][@][@]"},
	{code: `f() { local x=@; show "$x"; }; f`, want: "[@]"},
	{code: `show "$(show @ "@" '@')"`, want: "[[@][@][@]]"},
	{code: "x=`show @ '@'`; show \"$x\"", want: "[[@][@]]"},
	{code: "show \"`show @`\"", want: "[[@]]"},
	{code: `show $${none:-@} "$${none:-@}" "$${none:-"@"}"`, want: "[@][@][@]"},
	{code: `x=@.; show "$${x#@}"`, want: "[.]"},
	{code: `case @ in "@") show same;; *) show other;; esac`, want: "[same]"},
	{code: `case bystander in "@") show matched;; *) show other;; esac`, want: "[other]"},
	{code: `[ x@ = x@ ] && show same`, want: "[same]"},
	{code: `for x in "@" b; do show "$x"; done`, want: "[@][b]"},
	{code: `(show @) | { cat; show @; }`, want: "[@][@]"},
	{code: "show a # @\nshow b", want: "[a][b]"},
	{code: "cat <<END\n<@> '@' \"@\"\nEND", want: "<@> '@' \"@\"\n"},
	{code: "cat <<-END\n\t<@>\n\tEND", want: "<@>\n"},
	{code: "cat <<'END'\n<@> $x `y` \\ \\\n$${z} @\nEND\nshow after", want: "<@> $x `y` \\ \\\n$${z} @\n[after]"},
	{code: "cat <<\"END\"; cat <<\\E2\n$a@\nEND\n$b@\nE2", want: "$a@\n$b@\n"},
	{code: "cat <<END\n$(show @ '@')\nEND", want: "[@][@]\n"},
	{code: "show \"$(cat <<'END'\n<@>\nEND\n)\"", want: "[<@>]"},
	{code: `cat <<< @`, want: "@\n", needsBash: true},
	{code: `show $'a\t@\tb'`, want: "[a\t@\tb]", needsBash: true},
	{code: `a=(@ "@" '@'); show "$${a[@@@]}"`, want: "[@][@][@]", needsBash: true},
	{code: `[[ @ == "@" ]] && [[ bystander != "@" ]] && show same`, want: "[same]", needsBash: true},
	{code: `x=-; show "$${x/-/@}"`, want: "[@]", needsBash: true},
	{code: `cat <(show @); show {a,b}@`, want: "[@][a@][b@]", needsBash: true},
}

var fragments = []string{
	" ", "  ", "\t", "\n", "'", `"`, `\`, `\\`, "$", "$1", "$120", "${x}", "$(echo run)", "`echo run`", "*", "?", "[a-z]*", "~", "{a,b}", ";", "&", "|", ">", "<", "#", "!",
	"(", ")", "}", "END", "\nEND\n", "-n", "%s", "é", "数", "\xff", "\r", "a", "=", "/",
}

func TestAReferenceIsExactlyItsValue(t *testing.T) {
	shells := []string{"", "bash", "dash"}
	if _, err := exec.LookPath("dash"); err != nil {
		shells[2] = model.SystemShell
	}
	random := rand.New(rand.NewPCG(1, 2))
	values := []string{"", "*", "a b", strings.Join(fragments, "")}
	for range 12 {
		value := ""
		for range 1 + random.IntN(6) {
			value += fragments[random.IntN(len(fragments))]
		}
		values = append(values, value)
	}
	for _, shell := range shells {
		t.Run("shell="+shell, func(t *testing.T) {
			t.Parallel()
			code, want := `show() { printf '[%s]' "$@"; }`, ""
			for _, c := range contexts {
				if !c.needsBash || shell == "" || shell == "bash" {
					code += "\n" + strings.NewReplacer("@@@", "@", "@", "${params.v}").Replace(c.code) + "\necho ' --'"
					want += strings.ReplaceAll(c.want, "$${", "${") + " --\n"
				}
			}
			spec := jobOf(shellTask(shell, code))
			if errs := Refusals(spec); errs != nil {
				t.Fatal(errs)
			}
			for _, value := range values {
				got := run(t, spec, map[string]string{"params.v": value})
				gotParts, wantParts := strings.Split(got.stdout, " --\n"), strings.Split(strings.ReplaceAll(want, "@", value), " --\n")
				for i := range min(len(gotParts), len(wantParts)) {
					if gotParts[i] != wantParts[i] {
						t.Errorf("with %q, context %d printed %q, want %q", value, i, gotParts[i], wantParts[i])
					}
				}
				if got.stderr != "" || len(gotParts) != len(wantParts) {
					t.Errorf("with %q, %d of %d contexts ran: %s", value, len(gotParts), len(wantParts), got.stderr)
				}
			}
		})
	}
}

func TestReferencesInTheScriptOfAnArgument(t *testing.T) {
	spec := jobOf(model.Task{Command: "sh", Args: []string{"-ec", `printf '[%s]' ${params.v} "$1"`, "sh", "${params.w}"}})
	if got := run(t, spec, map[string]string{"params.v": "* $120", "params.w": "b c"}); got.stdout != "[* $120][b c]" {
		t.Errorf("%+v", got)
	}
}

func TestNumbersWorkInArithmetic(t *testing.T) {
	for _, shell := range []string{"", model.SystemShell} {
		spec := jobOf(shellTask(shell, "echo $((${params.n} * 2))"))
		if got, errs := run(t, spec, map[string]string{"params.n": "21"}), Refusals(spec); got.stdout != "42\n" || errs != nil {
			t.Errorf("shell %q: %+v, %v", shell, got, errs)
		}
	}
}

func TestAStoredScriptKeepsPastingItsValues(t *testing.T) {
	stored := &model.JobSpec{Name: "j", Tasks: []model.Task{shellTask("", "false; printf '[%s]' ${params.v}")}}
	for _, spec := range []*model.JobSpec{stored, stored.Explicit(false).WithDefaults()} {
		if got := run(t, spec, map[string]string{"params.v": "a b"}); got != (outcome{stdout: "[a][b]"}) {
			t.Errorf("%+v: %+v", spec.Tasks[0], got)
		}
	}
}

// FuzzBind checks that no script panics, and that a bound script has no reference left.
func FuzzBind(f *testing.F) {
	for _, c := range contexts {
		f.Add(c.code)
	}
	f.Fuzz(func(t *testing.T, code string) {
		spec := jobOf(shellTask("", strings.ReplaceAll(code, "@", "${params.v}")))
		refusals := Refusals(spec)
		bound, err := Bind(&spec.Tasks[0])
		switch {
		case err != nil && refusals == nil && len(spec.Validate()) == 0:
			t.Errorf("the script is accepted, but cannot start: %v", err)
		case err == nil && bound.HasScriptReferences():
			t.Errorf("a reference is left in %q", bound.Command)
		}
	})
}
