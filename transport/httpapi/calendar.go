package httpapi

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// maxZoneJobs bounds the jobs of GET /v1/timezones.
const maxZoneJobs = 200

// getTimezones serves GET /v1/timezones.
func getTimezones(r *http.Request, s *query.State) (any, error) {
	names := strings.FieldsFunc(strings.Join(r.URL.Query()["jobs"], ","), func(c rune) bool { return c == ',' })
	if len(names) > maxZoneJobs {
		return nil, badRequest("jobs: %d of them, at most %d are taken", len(names), maxZoneJobs)
	}
	answer := api.Timezones{Zones: make(map[string]string, len(names))}
	for _, name := range names {
		key, err := fullKeyOf("jobs", name)
		if err != nil {
			return nil, err
		}
		answer.Zones[name] = cmp.Or(query.ZoneOf(s.Catalog().Job(key)), time.UTC).String()
	}
	return answer, nil
}

// getDueTimes serves GET /v1/jobs/{name}/times.
func getDueTimes(r *http.Request, s *query.State) (any, error) {
	q := r.URL.Query()
	key, badKey := jobKeyOf(r)
	times, badRange := rangeOf(q, s.Now, input.Future)
	number, badVersion := numberOf(q, "version", 0, math.MaxInt64)
	block, badBlock := numberOf(q, "schedule", -1, math.MaxInt32)
	n, badNumber := numberOf(q, "n", defaultCronTimes, maxCronTimes)
	if err := cmp.Or(badKey, badRange, badVersion, badBlock, badNumber); err != nil {
		return nil, err
	}
	history, err := jobHistoryOf(s.View, key)
	if err != nil {
		return nil, err
	}
	version, err := history.version(uint64(number))
	if err != nil {
		return nil, err
	}
	blocks := version.Spec().Schedules
	if block >= int64(len(blocks)) {
		return nil, badRequest("schedule=%d: version %d of job %s has %d, counted from 0", block, version.Version, key, len(blocks))
	} else if block >= 0 {
		blocks = blocks[block : block+1]
	}
	times.From = cmp.Or(times.From, s.Now)
	times.To = cmp.Or(times.To, times.From.Add(model.Day))
	return s.DueTimes(key, blocks, times, int(n)), nil
}

// getCalendar serves GET /v1/jobs/{name}/calendar.
func (a *API) getCalendar(r *http.Request, s *query.State) (any, error) {
	job, err := knownJob(r, s)
	if err != nil {
		return nil, err
	}
	if job.Row == nil {
		return nil, fmt.Errorf("job %s: %w", job.Key, model.ErrNotFound)
	}
	q, zone := r.URL.Query(), cmp.Or(query.ZoneOf(job), time.UTC)
	if q.Get("tz") != "" {
		if zone, err = askerZone(q.Get("tz")); err != nil {
			return nil, err
		}
	}
	year, err := strconv.Atoi(cmp.Or(q.Get("year"), s.Now.Time().In(zone).Format("2006")))
	if err != nil || year < model.MinCalendarYear || year > model.MaxCalendarYear {
		return nil, badRequest("year=%.64s: want one from %d to %d", q.Get("year"), model.MinCalendarYear, model.MaxCalendarYear)
	}
	return a.cfg.Jobs.Calendar(job.Key, job.Version.Outline().Schedules.Decode(), year, zone)
}
