package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/rota-scheduler/rota/fsm/model"
)

// outcome is that of a fire, with its reason.
type outcome struct{ name, reason string }

// tally is what this process has counted for one series.
type tally struct {
	// jobs is how many the latest scrape has found in the series.
	jobs               int
	fires              map[outcome]uint64
	missed             uint64
	runs               map[model.RunState]uint64
	duration, lateness histogram
	// shown: the counters have been on a page.
	shown bool
}

// newTally has every counter at zero, so that its first event is an increase.
func newTally() *tally {
	return &tally{
		fires: map[outcome]uint64{
			{model.OutcomeRan, ""}: 0, {model.OutcomeRan, model.ReasonLost}: 0, {model.OutcomeRan, model.ReasonRestored}: 0,
			{model.OutcomeSkipped, model.ReasonOverlap}: 0, {model.OutcomeSkipped, model.ReasonMissed}: 0,
			{model.OutcomeSkipped, model.ReasonPaused}: 0, {model.OutcomeSkipped, model.ReasonBlackout}: 0,
			{model.OutcomeSkipped, model.ReasonSuperseded}: 0, {model.OutcomeSkipped, model.ReasonRestored}: 0,
			{model.OutcomeSkipped, model.ReasonCalendar}: 0, {model.OutcomeSkipped, model.ReasonShadow}: 0,
		},
		runs:     map[model.RunState]uint64{model.RunSucceeded: 0, model.RunFailed: 0, model.RunCancelled: 0},
		duration: newHistogram(0.1, 1, 5, 15, 60, 300, 900, 3600, 4*3600),
		lateness: newHistogram(0.01, 0.05, 0.25, 1, 5, 15, 60, 600),
	}
}

func (t *tally) addFire(f *model.Fire, missed bool) {
	if missed {
		t.missed += uint64(max(f.Times(), 0))
	}
	t.fires[outcome{f.Outcome, f.Reason}] += uint64(max(f.Times(), 0))
	if f.StartedAt != 0 {
		t.lateness.observe(f.StartedAt.Sub(f.ScheduledAt))
	}
}

// addRun takes a run that has ended. One that was retried has no duration: it includes the wait for the retry.
func (t *tally) addRun(r *model.Run) {
	t.runs[r.State]++
	if r.StartedAt != 0 && r.Retries == 0 {
		t.duration.observe(r.EndedAt.Sub(r.StartedAt))
	}
}

// export adds the counters and histograms. A node that does not lead leaves out the histograms that are empty.
func (ts *tallies) export(p Page, leader bool) {
	fires := p.Counters("rota_job_fires_total", "Fire times that got their outcome while this node led.", jobLabels("outcome", "reason")...)
	missed := p.Counters("rota_job_missed_times_total", "Fire times that counted as missed while this node led, as they do for receivers.", jobLabels()...)
	runs := p.Counters("rota_job_runs_total", "Runs that ended while this node led.", jobLabels("result")...)
	duration := prometheus.NewDesc("rota_job_duration_seconds", "From the start of a run to its end.", jobLabels(), nil)
	lateness := prometheus.NewDesc("rota_job_lateness_seconds", "From a fire time to the start of its run.", jobLabels(), nil)
	for s, t := range ts.exported() {
		if !ts.scraped { // no series is new without an earlier scrape
			t.shown, t.duration.shown, t.lateness.shown = true, true, true
		}
		for o, n := range t.fires {
			fires(float64(n)*Bool(t.shown), s.labels(o.name, o.reason)...)
		}
		missed(float64(t.missed)*Bool(t.shown), s.labels()...)
		for result, n := range t.runs {
			runs(float64(n)*Bool(t.shown), s.labels(string(result))...)
		}
		t.shown = true
		if leader || t.duration.count+t.lateness.count > 0 {
			p.add(t.duration.show(duration, s))
			p.add(t.lateness.show(lateness, s))
		} else {
			t.duration.shown, t.lateness.shown = false, false
		}
	}
	ts.scraped = true
}

// histogram is of durations, in seconds.
type histogram struct {
	// buckets has, for each upper bound, the observations up to it.
	buckets []bucket
	count   uint64
	sum     float64
	shown   bool
}

type bucket struct {
	bound float64
	count uint64
}

func newHistogram(bounds ...float64) histogram {
	h := histogram{buckets: make([]bucket, len(bounds))}
	for i, bound := range bounds {
		h.buckets[i].bound = bound
	}
	return h
}

func (h *histogram) observe(d time.Duration) {
	seconds := max(d, 0).Seconds() // the two times may be of two clocks
	h.count++
	h.sum += seconds
	for i := range h.buckets {
		if seconds <= h.buckets[i].bound {
			h.buckets[i].count++
		}
	}
}

// show returns the histogram for a page. On its first one it is empty.
func (h *histogram) show(desc *prometheus.Desc, s series) (prometheus.Metric, error) {
	visible := uint64(Bool(h.shown))
	h.shown = true
	buckets := make(map[float64]uint64, len(h.buckets))
	for _, b := range h.buckets {
		buckets[b.bound] = b.count * visible
	}
	return prometheus.NewConstHistogram(desc, h.count*visible, h.sum*float64(visible), buckets, s.labels()...)
}
