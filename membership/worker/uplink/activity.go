package uplink

import (
	"context"

	"github.com/rota-scheduler/rota/membership/worker/wire"
)

const (
	// maxQueries is how many activity queries a worker handles at a time.
	maxQueries = 32
	// queryIntervals is how many heartbeat intervals one of them may take.
	queryIntervals = 2
)

// startQuery handles a server's activity query without delaying the other messages of the session.
func (u *Uplink) startQuery(s *session, m wire.Message) error {
	var query wire.ActivityQuery
	if err := m.Decode(&query); err != nil || u.cfg.Activity == nil {
		return err
	}
	if u.queries.Add(1) > maxQueries {
		u.queries.Add(-1)
		return nil // the server reports that the worker has not responded
	}
	u.readers.Go(func() {
		defer u.queries.Add(-1)
		ctx, cancel := context.WithTimeout(context.Background(), queryIntervals*u.cfg.Interval)
		defer cancel()
		result := u.cfg.Activity(ctx, query.Attempt)
		result.Number = query.Number
		s.conn.Send(wire.KindActivityResult, result)
	})
	return nil
}
