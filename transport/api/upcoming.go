package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// UpcomingQuery is a request for a forecast. Fields with zero values use the server's defaults.
type UpcomingQuery struct {
	Selection
	Period
	// First and Last select an inclusive range of jobs. Each has the form "namespace/name".
	First, Last string
	// Within is the length of the period, such as "1h". It is an alternative to the period's end.
	Within string
	// Without lists nodes that the forecast assumes to be down.
	Without []string
	// Step requests counts in bins of this width, such as "60s". Group splits the counts by "job", "ns" or "label:KEY".
	Step, Group string
	// Offset and Limit select the page of jobs.
	Offset, Limit int
}

// MaxUpcoming is the largest Limit of an UpcomingQuery.
const MaxUpcoming = 10_000

// Upcoming returns the fires that are due, and predicts which of them would wait or be skipped. For past times, it
// returns what happened.
func (c *Client) Upcoming(ctx context.Context, of UpcomingQuery) (model.Forecast, error) {
	q := of.query("from", of.From, "to", of.To, "within", of.Within, "step", of.Step, "group", of.Group,
		"first", of.First, "last", of.Last, "offset", unless0(int64(of.Offset)), "limit", unless0(int64(of.Limit)))
	q["without"] = of.Without
	return readOne[model.Forecast](ctx, c, "/v1/upcoming", q, Read{})
}

// DueTimes lists the scheduled times of a job in a time range.
type DueTimes struct {
	// Times lists the earliest scheduled times, including times in blackouts.
	Times []model.Time `json:"times"`
	// Count is the total number of scheduled times in the range. Beyond the listed times, a time that several schedules
	// share is counted once for each schedule.
	Count int `json:"count"`
}
