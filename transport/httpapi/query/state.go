package query

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
)

// Schedule is the times of a schedule block. The methods are those of cron.Schedule.
type Schedule interface {
	Between(after, until time.Time, limit int) (times []time.Time, more int, err error)
	Next(after time.Time) (t time.Time, ok bool, err error)
	Latest(after, until time.Time) (last time.Time, ok bool, err error)
}

// Compiler makes a schedule block of a job ready to be asked.
type Compiler func(fsm.JobKey, *fsm.Schedule) (Schedule, error)
