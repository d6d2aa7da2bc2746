// Package schedule serves the API routes about scheduled times: the forecast, cron expressions, time
// zones and calendars.
package schedule

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
}
