package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxRange bounds the length of a range.
const maxRange = 400 * model.Day

// forecaster is the state of one call.
type forecaster struct {
	view   *fsm.View
	query  model.ForecastQuery
	answer *model.Forecast

	timetables cronspec.Cache
	series     map[seriesKey]*series
	// calendar is spent on blackouts and coinciding schedules, overlaps on the runs of one job.
	calendar, overlaps cronspec.Budget
	// zones is spent on the cursors of jobs with time zones.
	zones cronspec.Budget
	spent func(*catalog.Job) fsm.SpentTimes
	// listed has the jobs that the caller may see. The view has all jobs, because they all take room.
	listed *catalog.Catalog
	scope  model.Scope
	// longest caches the results of longestRun.
	longest map[*model.JobVersion]model.Duration
	active  map[model.JobKey]*model.Run
}

// maxSteps is each budget: some tens of milliseconds.
const maxSteps = 300_000

// Make returns the forecast for the state that v shows. An error wraps model.ErrInvalid.
func Make(v *fsm.View, q model.ForecastQuery) (*model.Forecast, error) {
	f := &forecaster{
		view: v.Whole(), listed: v.Catalog(), scope: v.Scope(), query: q, answer: &model.Forecast{Now: q.Now}, calendar: maxSteps, overlaps: maxSteps,
		series: map[seriesKey]*series{}, longest: map[*model.JobVersion]model.Duration{}, zones: maxZoneChecks, spent: v.SpentTimesAt(q.Now),
	}
	if err := f.completeRange(); err != nil {
		return nil, err
	}
	for id := range q.Without {
		f.answer.Without = append(f.answer.Without, v.NodeName(id))
	}
	slices.Sort(f.answer.Without)
	r := f.query.Range
	if r.To > q.Now {
		f.future(model.Range{From: max(r.From, q.Now), To: r.To})
	}
	if r.From < q.Now {
		f.past(model.Range{From: r.From, To: min(r.To, q.Now)})
	}
	if err := f.timetables.Err; err != nil {
		f.note("schedules that cannot be evaluated are left out: " + err.Error())
	}
	if f.calendar < 0 || f.overlaps < 0 {
		f.note("not all times were checked for blackouts, overlaps and coinciding schedules: choose a shorter range or fewer jobs")
	}
	return f.answer, nil
}

// completeRange fills in the defaults of the range, and checks its bounds.
func (f *forecaster) completeRange() error {
	q := &f.query
	q.From = cmp.Or(q.From, q.Now)
	if q.To == 0 {
		q.To = q.From.Add(model.Duration(time.Hour))
		if j := f.listed.Job(model.JobKey{Namespace: q.Jobs.Namespace, Name: q.Jobs.Name}); j != nil {
			q.To = q.From.Add(model.Day)
			if s := f.comingSeries(j, model.Range{From: q.From, To: q.From.Add(maxRange - second)}); s != nil {
				q.To = max(q.To, s.first.Time.Add(second))
			}
			f.calendar = maxSteps
		}
	}
	switch length := model.Duration(q.To - q.From); {
	case length <= 0 || length > maxRange:
		return fmt.Errorf("%w: from %s to %s: use a range that ends after it begins, and within 400 days", model.ErrInvalid, q.From.Seconds(), q.To.Seconds())
	case q.Step > 0 && (length-1)/q.Step >= maxBins:
		return fmt.Errorf("%w: the step makes more than %d bins: use a wider one, or a shorter range", model.ErrInvalid, maxBins)
	}
	return nil
}

const second = model.Duration(time.Second)

// maxNotes bounds the notes of an answer.
const maxNotes = 10

func (f *forecaster) note(text string) {
	if notes := f.answer.Notes; len(notes) < maxNotes && !slices.Contains(notes, text) {
		f.answer.Notes = append(notes, text)
	}
}
