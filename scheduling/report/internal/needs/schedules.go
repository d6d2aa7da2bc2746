package needs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

const (
	// predictionsLast is how long the results that depend on the time are reused.
	predictionsLast = time.Hour
	// maxNeverDue bounds the distinct schedules that are found never to be due, because each takes milliseconds.
	maxNeverDue = 50
)

// predictions holds the results of evaluating schedules. They are too expensive to repeat after each change of a job.
type predictions struct {
	at       model.Time
	neverDue map[model.Timetable]bool
	never    int
	waits    map[wait]string
}

type wait struct {
	from, to *model.JobVersion
	task     string
}

func newPredictions(now model.Time) *predictions {
	return &predictions{at: now, neverDue: map[model.Timetable]bool{}, waits: map[wait]string{}}
}

// isNeverDue reports whether blackouts or calendars skip all future times of a job that is meant to recur forever.
func (p *predictions) isNeverDue(version *model.JobVersion) bool {
	key := version.Outline().Schedules
	never, known := p.neverDue[key]
	if known || p.never == maxNeverDue {
		return never
	}
	schedules := key.Decode()
	if slices.ContainsFunc(schedules, func(s model.Schedule) bool { return len(s.At) == 0 && s.NotAfter == 0 }) {
		table, err := cronspec.NewTimetable(version.JobKey(), schedules)
		never = err == nil && table.NextRun(p.at).Time == 0
	}
	if never {
		p.never++
	}
	p.neverDue[key] = never
	return never
}

// checkWait checks that the schedules of a job have the times that a task of another job waits for.
func (s *surveyor) checkWait(from *model.JobVersion, task *model.Task, to *catalog.Job) {
	key := wait{from, to.Version, task.Name}
	failure, known := s.waits[key]
	if !known && !model.IsForeign(task.Other.Job) { // the text would describe the other job's blackouts and calendar
		failure = warn.UnscheduledWait(s.view, from.Spec(), task, to.Version.Spec(), s.now)
		s.waits[key] = failure
	}
	if failure != "" {
		u := s.add(model.ProblemUnscheduledWait, from.Namespace, task.Other.Job, from.Name)
		u.Detail = cmp.Or(u.Detail, fmt.Sprintf("job %s, task %s: %s", from.JobKey(), task.Name, failure))
	} else if s.hasLostSchedule(to) {
		s.add(model.ProblemUpstreamUnscheduled, from.Namespace, task.Other.Job, from.Name)
	}
}

// hasLostSchedule reports whether the latest edit of a job has removed its schedules, and left nothing that starts it.
func (s *surveyor) hasLostSchedule(j *catalog.Job) bool {
	var none model.Timetable
	if j.Row.Version == 1 || j.Version.Outline().Schedules != none {
		return false
	}
	before := s.view.Version(j.Key, j.Row.Version-1)
	return before != nil && before.Outline().Schedules != none && len(j.Version.Spec().After)+len(j.Version.Spec().Triggers) == 0
}

// addEnding records the end of the schedules of some jobs.
func (s *surveyor) addEnding(namespace string, at model.Time, jobs []string) {
	key := class[model.Time]{namespace, at}
	if s.endings[key] == nil {
		s.endings[key] = &Ending{Namespace: namespace, From: at, At: at}
		s.Endings = append(s.Endings, s.endings[key])
	}
	e := s.endings[key]
	e.Jobs = append(e.Jobs, jobs...)
	for _, name := range jobs {
		e.From = min(e.From, s.view.Job(model.JobKey{Namespace: namespace, Name: name}).CreatedAt)
	}
}
