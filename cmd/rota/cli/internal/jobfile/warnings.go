package jobfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// Warnings returns all warnings about valid files that need no cluster. A finding about another object has no job.
func Warnings(content *jobspec.Content, now time.Time) (found []lint.Finding) {
	for i := range content.Calendars {
		if text := cronspec.CalendarWarning(&content.Calendars[i], now); text != "" {
			found = append(found, lint.Finding{Text: text})
		}
	}
	declared := api.PutJobs{Pools: content.Pools, Receivers: content.Receivers, Calendars: content.Calendars, Defaults: content.Defaults, Apps: content.Apps}
	for _, text := range declared.DeclarationWarnings() {
		found = append(found, lint.Finding{Text: text})
	}
	for i := range content.Jobs {
		job := &content.Jobs[i]
		for _, text := range cronspec.Warnings(job, model.At(now)) {
			found = append(found, asFinding(job.Key(), text))
		}
		found = append(found, lint.Check(job)...)
	}
	return slices.Concat(found, content.Findings)
}

// Warnings returns the warnings about the files that need no cluster.
func (f *File) Warnings(now time.Time) []lint.Finding { return Warnings(&f.content, now) }

// asFinding is the inverse of [lint.Finding.String], for the warnings that package model returns as text.
func asFinding(job model.JobKey, warning string) lint.Finding {
	rest, _ := strings.CutPrefix(warning, fmt.Sprintf("job %s", job))
	if text, found := strings.CutPrefix(rest, ": "); found {
		return lint.Finding{Job: job, Text: text}
	}
	quoted, text, _ := strings.Cut(strings.TrimPrefix(rest, ", task "), ": ")
	if task, err := strconv.Unquote(quoted); err == nil {
		return lint.Finding{Job: job, Task: task, Text: text}
	}
	return lint.Finding{Text: warning}
}
