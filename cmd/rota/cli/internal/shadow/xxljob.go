package shadow

import (
	"bufio"
	"errors"
	"io"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/xxljob"
)

// XXLJob is the name under which a report lists XXL-JOB's record, in place of a machine. No host has this name,
// because the names of hosts are in lower case.
const XXLJob = "XXL-JOB"

// maxTableBytes bounds an export of xxl_job_log, which is held in memory while it is read.
const maxTableBytes = 256 << 20

var (
	errNoTriggers    = errors.New("the file has no rows of xxl_job_log with a readable time: export the columns job_id, trigger_time and trigger_msg as SQL or CSV")
	errTableTooLarge = errors.New("the file is larger than 256 MiB: export only the rows of xxl_job_log from the days in shadow mode")
	mentionsTable    = lazyregexp.New(`(?i)xxl_job_|trigger_?time|(MySQL|MariaDB|PostgreSQL database) dump`)
)

// IsComparable reports whether the labels are those of a job that was imported from a scheduler whose logs this
// package reads.
func IsComparable(labels map[string]string) bool {
	return FromMachine(labels) || xxlIDOf(labels) != ""
}

// xxlIDOf returns the ID that a job had in XXL-JOB, or "".
func xxlIDOf(labels map[string]string) string { return labels[xxljob.IDLabel] }

// xxlCommand returns the text that identifies a job of XXL-JOB, which has no command.
func xxlCommand(id string) string { return "job " + id }

// isTable reports whether a file is an export from XXL-JOB's database and not a system log, which may mention one.
func (l *Log) isTable(r *bufio.Reader) bool {
	start, _ := r.Peek(maxLine) // an error comes again when the file is read
	if !mentionsTable().Match(start) {
		return false
	}
	for text := range strings.Lines(string(start)) {
		probe := Log{Now: l.Now, Zone: l.Zone}
		if _, ok := probe.parse(strings.Trim(text, "\x00\r\n")); ok {
			return false
		}
	}
	return true
}

// readTable adds the scheduled triggers in an export of xxl_job_log. All its rows show the period that it covers.
func (l *Log) readTable(r io.Reader) error {
	var text strings.Builder
	if n, err := io.Copy(&text, io.LimitReader(r, maxTableBytes+1)); err != nil {
		return err
	} else if n > maxTableBytes {
		return errTableTooLarge
	}
	rows := 0
	err := xxljob.ReadTriggers(text.String(), l.Zone, func(t xxljob.Trigger) {
		if t.Time.IsZero() || t.JobID == "" {
			l.unreadable++
			return
		}
		m, at := l.machineNamed(XXLJob), t.Time.Unix()
		rows, l.zoneless = rows+1, l.zoneless || t.Zoneless
		if m.cover(at); t.Scheduled && at >= l.Since.Unix() && l.kept <= maxKept {
			// Rows of one job with the same time count once: they are shards, or they are in several files.
			list := l.startsOf(m, command{kind: xxlTrigger, text: xxlCommand(t.JobID)})
			*list, l.kept = append(*list, start{at, uint32(at)}), l.kept+startBytes //nolint:gosec // only equality matters
		}
	})
	switch {
	case err != nil:
		return err
	case l.kept > maxKept:
		return ErrTooLarge
	case rows == 0:
		return errNoTriggers
	}
	return nil
}

// whyNotXXLJob returns the reason that a job from XXL-JOB is left out of the comparison, or "".
func (s *subject) whyNotXXLJob(hasRecord bool) string {
	switch r := &s.result; {
	case xxlIDOf(s.Spec.Labels) == "":
		return ""
	case !hasRecord:
		return "it is from XXL-JOB: compare it with an export of the table xxl_job_log"
	case s.Paused && len(r.Both)+len(r.OnlyCron) == 0:
		return "XXL-JOB did not start it either"
	}
	return ""
}
