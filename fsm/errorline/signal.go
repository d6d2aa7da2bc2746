package errorline

// killedBy precedes the name of a signal, as in [model.Attempt.Failure].
const killedBy = "killed by "

// A shell reports a command that was killed by signal N with the status signalBase + N.
const signalBase = 128

// signals has the usual signals that end a process, by their numbers on Linux. A client may run on another system.
var signals = [...]string{
	1: "SIGHUP", 2: "SIGINT", 3: "SIGQUIT", 4: "SIGILL", 5: "SIGTRAP", 6: "SIGABRT", 7: "SIGBUS", 8: "SIGFPE", 9: "SIGKILL",
	10: "SIGUSR1", 11: "SIGSEGV", 12: "SIGUSR2", 13: "SIGPIPE", 14: "SIGALRM", 15: "SIGTERM", 24: "SIGXCPU", 25: "SIGXFSZ", 31: "SIGSYS",
}

// signalOf returns the signal for which a shell reports an exit status, or "".
func signalOf(status int) string {
	if n := status - signalBase; 0 < n && n < len(signals) {
		return signals[n]
	}
	return ""
}

// crashOf returns the message with which a program has crashed by a signal, or "". Other signals come from outside.
func (f finding) crashOf(signal string) string {
	switch signal {
	case "SIGILL", "SIGTRAP", "SIGABRT", "SIGBUS", "SIGFPE", "SIGSEGV":
		return f.crash.within(f.lines, maxMessageLines)
	}
	return ""
}
