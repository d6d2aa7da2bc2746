package jobfile

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// Warnings returns all warnings about valid files that need no cluster. A finding about another object has no job.
func Warnings(content *jobspec.Content, now time.Time) (found []lint.Finding) {
	for i := range content.Calendars {
		if text := cronspec.CalendarWarning(&content.Calendars[i], now); text != "" {
			found = append(found, lint.Finding{Text: text})
		}
	}
	for i := range content.Jobs {
		job := content.Jobs[i].WithDefaults()
		for _, text := range cronspec.Warnings(job, model.At(now)) {
			found = append(found, lint.Finding{Job: job.Key(), Text: text})
		}
		found = append(found, lint.Check(job)...)
	}
	return found
}

// Warnings returns the warnings about the files that need no cluster.
func (f *File) Warnings(now time.Time) []lint.Finding { return Warnings(&f.content, now) }
