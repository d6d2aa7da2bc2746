package model

import "testing"

func TestRelayedOutputsInACommand(t *testing.T) {
	const output = "${tasks.relay.output}"
	for _, c := range []struct {
		command, result, printed string
		allowed                  bool
	}{
		{"install " + output, "1.0", "--version 1.0", true},
		{"install " + output, `{"version": "1.0"}`, "1.0", true},
		{"install " + output, "1.0; id", "1.0; id", false},
		{"sh " + output, "/tmp/mine.sh", "/tmp/mine.sh", false},
		{"ls " + output, "42 rows", "/tmp/tmp.x", true},
		{output, "reboot", "reboot", false},
		{output, "1.0", "/opt/1.0/bin/migrate", true},
	} {
		task := &Task{Driver: DriverShell, Command: c.command}
		in := &Inputs{LessTrusted: func(string) bool { return false }, Relays: func(string) Relay { return RelayOf(c.result) }}
		err := task.CheckComputed(task, in, func(name string) []Piece { return []Piece{{Text: c.printed, From: []string{name}}} })
		if (err == nil) != c.allowed {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
