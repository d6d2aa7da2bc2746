package schedule

import (
	"cmp"
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/scheduling/report/forecast"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxZoneJobs bounds the jobs of GET /v1/timezones.
const maxZoneJobs = 200

// GetTimezones serves GET /v1/timezones.
func GetTimezones(r *http.Request, s *report.State) (any, error) {
	names := decode.ValuesOf(r.URL.Query(), "jobs")
	if len(names) > maxZoneJobs {
		return nil, respond.BadRequest("jobs: %d were given, at most %d are allowed", len(names), maxZoneJobs)
	}
	answer := api.Timezones{Zones: make(map[string]string, len(names))}
	for _, name := range names {
		key, err := decode.FullKeyOf("jobs", name)
		if err != nil {
			return nil, err
		}
		job := s.Catalog().Job(key)
		answer.Zones[name] = cmp.Or(s.ZoneOf(job), time.UTC).String()
		if job != nil && (job.Row == nil || job.Row.Deleting) {
			answer.Deleted = append(answer.Deleted, name)
		}
	}
	return answer, nil
}

// GetDueTimes serves GET /v1/jobs/{name}/times.
func GetDueTimes(r *http.Request, s *report.State) (any, error) {
	q := r.URL.Query()
	key, badKey := decode.JobKeyOf(r)
	times, badRange := decode.RangeOf(q, s.Now, input.Future)
	number, badVersion := decode.NumberOf(q, "version", 0, math.MaxInt64)
	block, badBlock := decode.NumberOf(q, "schedule", -1, math.MaxInt32)
	n, badNumber := decode.NumberOf(q, "n", defaultCronTimes, maxCronTimes)
	if err := cmp.Or(badKey, badRange, badVersion, badBlock, badNumber); err != nil {
		return nil, err
	}
	history, err := lookup.JobHistoryOf(s.View, key)
	if err != nil {
		return nil, err
	}
	version, err := history.Version(uint64(number))
	if err != nil {
		return nil, err
	}
	blocks := version.Spec().Schedules
	if block >= int64(len(blocks)) {
		return nil, respond.BadRequest("schedule=%d: version %d of job %s has %d, counted from 0", block, version.Version, key, len(blocks))
	} else if block >= 0 {
		blocks = blocks[block : block+1]
	}
	times.From = cmp.Or(times.From, s.Now)
	times.To = cmp.Or(times.To, times.From.Add(model.Day))
	return s.DueTimes(key, blocks, times, int(n)), nil
}

// GetCalendar serves GET /v1/jobs/{name}/calendar.
func GetCalendar(r *http.Request, s *report.State) (any, error) {
	job, err := lookup.KnownJob(r, s)
	if err != nil {
		return nil, err
	}
	if job.Row == nil {
		return nil, model.Reason("no_job").Errorf("job %s: %w", job.Key, model.ErrNotFound)
	}
	q, zone := r.URL.Query(), cmp.Or(s.ZoneOf(job), time.UTC)
	if q.Get("tz") != "" {
		if zone, err = decode.AskerZone(q.Get("tz")); err != nil {
			return nil, err
		}
	}
	year, err := strconv.Atoi(cmp.Or(q.Get("year"), s.Now.Time().In(zone).Format("2006")))
	if err != nil || year < model.MinCalendarYear || year > model.MaxCalendarYear {
		return nil, respond.BadRequest("year=%.64s: use one from %d to %d", q.Get("year"), model.MinCalendarYear, model.MaxCalendarYear)
	}
	return forecast.Calendar(job.Key, job.Version.Outline().Schedules.Decode(), year, zone)
}

// How many times of a cron expression are answered.
const defaultCronTimes, maxCronTimes = 10, 10_000

// GetCron serves GET /v1/cron.
func (a *API) GetCron(w http.ResponseWriter, r *http.Request) error {
	q, now := r.URL.Query(), a.Clock()
	after, badTime := decode.TimeOf(q, "after", now, input.Future)
	n, badNumber := decode.NumberOf(q, "n", defaultCronTimes, maxCronTimes)
	_, badLanguage := decode.ChoiceOf(q, "lang", "en", "zh")
	if err := cmp.Or(badTime, badNumber, badLanguage); err != nil {
		return err
	}
	job := model.JobKey{Namespace: input.Name(cmp.Or(q.Get("namespace"), model.DefaultNamespace)), Name: input.Name(q.Get("job"))}
	expr, err := cron.ParseFor(q.Get("expr"), cronspec.Seed(job))
	if err != nil {
		return respond.BadRequest("%s", err)
	}
	zone, err := cron.LoadZone(q.Get("tz"))
	if err != nil {
		return respond.BadRequest("tz: %s", err)
	}
	times := api.CronTimes{Words: expr.Words(q.Get("lang")), Timezone: zone.String(), Times: []api.CronTime{}}
	for _, t := range expr.Occurrences(zone, cmp.Or(after, now).Time(), int(n)) {
		times.Times = append(times.Times, api.CronTime{Time: t.Time, Offset: t.Time.Format("-07:00"), DST: t.DST})
	}
	return respond.JSON(w, http.StatusOK, times)
}
