package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// UpcomingQuery asks what is due. Zero fields are left to the server.
type UpcomingQuery struct {
	Selection
	Period
	// First and Last choose the jobs from the one to the other, inclusive. Each is "namespace/name".
	First, Last string
	// Within is the length of the period, such as "1h", in place of its end.
	Within string
	// Without names nodes that are taken to be down.
	Without []string
	// Step asks for counts in bins of a width such as "60s". Group splits them: "job", "ns" or "label:KEY".
	Step, Group string
	// Offset and Limit choose the jobs that are listed.
	Offset, Limit int
}

// MaxUpcoming is the largest Limit of an UpcomingQuery.
const MaxUpcoming = 10_000

// Upcoming returns what is due, and what would wait or be skipped; of past times, what happened.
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
