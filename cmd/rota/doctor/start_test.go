package doctor

import (
	"context"
	"io/fs"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/startcheck"
)

func TestStart(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(*machine)
		problem string
		err     error
		result  Result
		text    string
	}{
		"succeeds":       {result: OK, text: "started a trial process"},
		"fails":          {problem: "operation not supported", result: Fail, text: "operation not supported"},
		"hangs":          {err: context.DeadlineExceeded, result: Fail, text: "did not finish"},
		"an older agent": {err: syscall.ECONNREFUSED, result: Warn, text: "systemctl restart rota"},
		"no agent":       {change: func(m *machine) { m.running = false }, err: syscall.ECONNREFUSED, result: Skip, text: "when the agent is running"},
		"another user":   {change: func(m *machine) { m.root = false }, err: fs.ErrPermission, result: Skip, text: "as root"},
		"no jobs":        {change: func(m *machine) { m.cfg.NoJobs = true }, problem: "no user", result: Skip, text: "runs no jobs"},
		"no shell": {
			change:  func(m *machine) { m.lookPath = func(string) (string, error) { return "", fs.ErrNotExist } },
			problem: "no such file", result: Skip, text: "/bin/sh",
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := &machine{system: healthy(), running: true}
			m.tryStart = func(context.Context, string) (startcheck.Result, error) {
				return startcheck.Result{Error: c.problem}, c.err
			}
			if c.change != nil {
				c.change(m)
			}
			want(t, checkStart(t.Context(), m), "", c.result, c.text)
		})
	}
}
