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

// LogLevel returns the level at which to log a line from memberlist. Frequent lines that add no information get the
// debug level. All other lines keep memberlist's level, which is passed as own.
func LogLevel(line string, own slog.Level) slog.Level {
	if strings.HasPrefix(line, "Refuting ") || // logged after each restart, with the node's raw metadata
		strings.HasPrefix(line, "Failed fallback TCP ping") || // logged for each probe of a node that is down
		strings.HasPrefix(line, "Conflicting address ") || // logged for each packet; NotifyConflict reports it once
		strings.Contains(line, ErrOtherCluster.Error()) { // logged for each join; refuseStranger already warns
		return slog.LevelDebug
	}
	return own
}
