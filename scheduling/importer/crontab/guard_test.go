package crontab

import (
	"os/exec"
	"strings"
	"testing"
)

func TestAFalseGuardSkips(t *testing.T) {
	for command, want := range map[string]int{
		`test -x /missing && /missing`:                          skipCode,
		`[ -x /bin/sh ] && [ "$(echo 1)" = 2 ] && false`:        skipCode,
		`command -v missing > /dev/null && missing 1 1`:         skipCode,
		`! /usr/bin/test -d / && false`:                         skipCode,
		`[ -x /missing ] && if true; then /missing; fi # daily`: skipCode,
		`test -d / && true`:                                     0,
		`test -d / && false && test -d /`:                       1,
		`[ 1 -wrong 2 ] && true`:                                2,
		`test -x /missing && true || exit 7`:                    7,
		`test -x /missing && true; exit 7`:                      7,
		`test -x /missing`:                                      1,
		`command false && true`:                                 1,
	} {
		guarded, _ := withGuardExit("/bin/sh", command)
		shell := exec.CommandContext(t.Context(), "/bin/sh", "-c", guarded)
		_ = shell.Run() // the exit code tells the result
		if got := shell.ProcessState.ExitCode(); got != want {
			t.Errorf("%s exits with %d, want %d", guarded, got, want)
		}
		if got := strings.Replace(guarded, guardExit, "", 1); got != command {
			t.Errorf("%s has become %s", command, guarded)
		}
	}
}
