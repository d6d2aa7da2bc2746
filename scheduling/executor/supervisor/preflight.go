package supervisor

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

// preflightVariable has the program check its settings for the data dir that it names, and end.
const preflightVariable = "ROTA_PREFLIGHT"

// preflightLimit bounds the check.
const preflightLimit = 10 * time.Second

// Preflight returns the data dir of the agent that this process is to check the settings for; ok is
// false in every other process. It must change nothing, and end with [StatusUsage] if an agent could
// not run with the settings, the reason last on standard error.
func Preflight() (dataDir string, ok bool) { return os.LookupEnv(preflightVariable) }

// preflight asks the program on disk why it could not replace the running agent. The answer is "" if it could.
func (s *supervisor) preflight() <-chan string {
	answer := make(chan string, 1)
	if !s.Preflight {
		answer <- ""
		return answer
	}
	ctx, cancel := context.WithTimeout(context.Background(), preflightLimit)
	cmd := exec.CommandContext(ctx, s.Program, s.Args...) //nolint:gosec // the program is this one
	cmd.Env = append(withoutVariable(s.Env), preflightVariable+"="+s.DataDir)
	var said bytes.Buffer
	cmd.Stderr = &said
	cmd.WaitDelay = time.Second
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	if err := s.thread.do(cmd.Start); err != nil {
		cancel()
		answer <- "" // the start of the next agent fails too, and is tried again
		return answer
	}
	go func() {
		defer cancel()
		_ = cmd.Wait() // its status says what matters
		fault := ""
		if cmd.ProcessState.ExitCode() == StatusUsage {
			fault = faultIn(said.String())
		}
		answer <- fault
	}()
	return answer
}

// faultIn finds the error in what a program has said.
func faultIn(said string) string {
	for line := range strings.Lines(said) {
		if fault, ok := strings.CutPrefix(line, "Error: "); ok {
			return strings.TrimSpace(fault)
		}
	}
	return "the program gives no reason"
}
