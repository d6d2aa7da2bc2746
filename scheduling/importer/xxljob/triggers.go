package xxljob

import (
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Trigger is a row of xxl_job_log.
type Trigger struct {
	// JobID is the value of the job's label IDLabel.
	JobID string
	// Time is zero if the row has no readable time.
	Time time.Time
	// Zoneless is set if the row gave the time without a zone.
	Zoneless bool
	// Scheduled is false for a manual start, a start by the API or a parent job, a retry, a start that makes up for a
	// missed time, and each shard of a broadcast but the first. Rows that lack the columns to tell count as scheduled.
	Scheduled bool
}

// unscheduled matches the beginning of trigger_msg for the other types of triggers, in the admin's three languages.
var unscheduled = lazyregexp.New(`(?i)^[^<]{0,60}(手[动動]|父任|重[试試]|补偿|補償|manual|parent|api|retry|misfire)`)

// ReadTriggers visits the rows of xxl_job_log in an SQL dump, a CSV file or JSON. It reads times without a zone in zone.
func ReadTriggers(text string, zone *time.Location, visit func(Trigger)) error {
	return readFile(text, func(r *row) {
		if r.table != logTable {
			return
		}
		shard := r.String("executor_sharding_param")
		t := Trigger{JobID: r.String("job_id"), Scheduled: (shard == "" || strings.HasPrefix(shard, "0/")) && !unscheduled().MatchString(r.String("trigger_msg"))}
		t.Time, t.Zoneless = parseTriggerTime(r.String("trigger_time"), zone)
		visit(t)
	})
}

var timeSeparators = strings.NewReplacer("T", " ", "/", "-")

func parseTriggerTime(text string, zone *time.Location) (_ time.Time, zoneless bool) {
	if t, ok := parseMilliseconds(text); ok {
		return t, false
	}
	text = timeSeparators.Replace(strings.TrimSpace(text))
	const layout = "2006-1-2 15:04:05"
	if t, err := time.ParseInLocation(layout, text, zone); err == nil {
		return t, true
	}
	for _, offset := range [...]string{"Z07:00", "Z0700", "Z07", " Z07:00", " Z0700"} {
		if t, err := time.Parse(layout+offset, text); err == nil {
			return t, false
		}
	}
	return time.Time{}, false
}

// parseMilliseconds reads a Unix time in milliseconds between the years 2001 and 2096.
func parseMilliseconds(text string) (time.Time, bool) {
	n, err := strconv.ParseInt(text, 10, 64)
	return time.UnixMilli(n), err == nil && n >= 1e12 && n < 4e12
}
