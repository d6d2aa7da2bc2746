package proc

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/errorline"
)

func TestErrorLine(t *testing.T) {
	for script, want := range map[string]string{
		`echo first >&2; echo second >&2; echo >&2; echo printed later; exit 1`: "second",
		`echo only stdout; exit 1`: "only stdout",
		`printf 'Caused by: refused\n\tat Main.run\n\t... 3 more\n' >&2; exit 1`:                      "refused",
		`echo '  indented' >&2; exit 1`:                                                               "  indented",
		`printf 'Error: db is down\n    at main {\n}\n\nNode.js v20.1.0\n' >&2; exit 1`:               "Error: db is down",
		`printf 'panic: no map\n\ngoroutine 1 [running]:\nmain.main()\nexit status 2\n' >&2; exit 1`:  "panic: no map",
		`echo 'a.py:3: DeprecationWarning: old' >&2; echo FATAL disk full; exit 1`:                    "FATAL disk full",
		`printf '{\n  "message": "quota"\n}\n' >&2; exit 1`:                                           `  "message": "quota"`,
		`printf '10%%\r\033[31mno space\033[0m\r\n::progress 50\n' >&2; exit 1`:                       "no space",
		`echo refused >&2; head -c 10000 /dev/zero | tr '\0' x; exit 1`:                               "refused",
		`printf 'cp: no file\nrota: line 2 of the script failed with status 1: cp a b\n' >&2; exit 1`: "line 2: cp: no file",
		`echo 'rota: line 2 of the script failed with status 1: false' >&2; exit 1`:                   "line 2 of the script failed with status 1: false",
		`echo row; echo 'rota: line 2 of the script failed with status 141: stopped' >&2; exit 141`:   "line 2: killed by SIGPIPE: stopped",
		`exit 1`: "",
	} {
		bothWays(t, func(t *testing.T, h *harness) {
			r := h.run(shell("a", script))
			if got := errorline.Choose(r.ExitResult, errorline.Output{Tail: r.Tail, ErrorTail: r.ErrorTail}); got != want {
				t.Errorf("%s: got %q, want %q", script, got, want)
			}
		})
	}
}
