package translation

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Duration is a duration that has already been formatted. A locale translates its units.
type Duration string

// Lasted returns the duration between two times, rounded for display.
func Lasted(from, until model.Time) Duration {
	d := max(until.Sub(from), 0)
	switch {
	case d < time.Second:
		return Duration(d.Round(time.Millisecond).String())
	case d < 10*time.Second:
		return Duration(d.Round(100 * time.Millisecond).String())
	case d > 48*time.Hour:
		return Duration(fmt.Sprintf("%dd%dh", d/(24*time.Hour), d/time.Hour%24))
	}
	return Duration(d.Round(time.Second).String())
}

// Brief formats a measured duration with two or three significant digits.
func Brief(d model.Duration) string {
	unit := time.Microsecond
	for time.Duration(d) >= 1000*unit {
		unit *= 10
	}
	return time.Duration(d).Round(unit).String()
}

// DescribeTimings describes the timings that the cluster has agreed on, and where they come from.
func DescribeTimings(l Locale, s *model.Settings) string {
	t, origin := s.RaftTimings(), l.Text("automatic")
	if s.RaftTimeout != 0 {
		origin = l.Text("set by an operator")
	}
	return l.Text("heartbeat timeout %s, election timeout %s (%s)", t.Heartbeat, t.Election, origin)
}

// ArgumentOf returns the arguments with which commands name a job or a secret.
func ArgumentOf(key model.JobKey) string {
	if key.Namespace == model.DefaultNamespace {
		return key.Name
	}
	return key.Name + " --namespace " + key.Namespace
}
