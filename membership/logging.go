package membership

import (
	"cmp"
	"log"
	"log/slog"
	"strings"

	"github.com/hashicorp/go-hclog"
)

// memberlistLog returns a logger for memberlist, which prints lines such as
// "[WARN] memberlist: text".
func memberlistLog(logger hclog.Logger) *log.Logger {
	return cmp.Or(logger, hclog.NewNullLogger()).Named("memberlist").StandardLogger(&hclog.StandardLoggerOptions{InferLevels: true})
}

// LogLevel returns the level at which a line of memberlist belongs into the log: debug for
// what comes very often and adds nothing to the other lines.
func LogLevel(line string, own slog.Level) slog.Level {
	if strings.HasPrefix(line, "Refuting ") || // after each restart, with the bytes of all that a node says of itself
		strings.HasPrefix(line, "Failed fallback TCP ping") || // at each probe of a node that is down
		strings.HasPrefix(line, "Conflicting address ") || // at each packet; see delegate.NotifyConflict
		strings.Contains(line, ErrOtherCluster.Error()) { // at each try to join; see delegate.refuseStranger
		return slog.LevelDebug
	}
	return own
}
