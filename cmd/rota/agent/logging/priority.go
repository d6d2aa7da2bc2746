package logging

import (
	"bytes"
	"fmt"

	"github.com/coreos/go-systemd/v22/journal"
)

// withPriority prefixes each line of a message with its priority, in the form that sd-daemon(3) describes. The journal
// would otherwise file every line as "info".
func withPriority(message []byte) (prefixed []byte) {
	priority := priorityOf(message)
	for line := range bytes.Lines(message) {
		prefixed = fmt.Appendf(prefixed, "<%d>%s", priority, line)
	}
	return prefixed
}

// priorityOf recognizes the records of slog's text handler, and the error with which a command ends.
func priorityOf(message []byte) journal.Priority {
	first, rest, _ := bytes.Cut(message, []byte(" "))
	switch {
	case string(first) == "Error:":
		return journal.PriErr
	case !bytes.HasPrefix(first, []byte("time=")):
		return journal.PriInfo
	case bytes.HasPrefix(rest, []byte("level=ERROR")):
		return journal.PriErr
	case bytes.HasPrefix(rest, []byte("level=WARN")):
		return journal.PriWarning
	case bytes.HasPrefix(rest, []byte("level=DEBUG")):
		return journal.PriDebug
	}
	return journal.PriInfo
}
