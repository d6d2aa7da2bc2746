package registrar

import (
	"log/slog"
	"sync/atomic"

	"github.com/rota-scheduler/rota/fsm/model"
)

// noJobsGrace is the number of heartbeats after which a server warns. A new cluster has raised its log format by then.
const noJobsGrace = 20

// NoJobsWarning tells the operator of a server that the Registrar ignores its setting no_jobs. The zero value is ready
// for concurrent use.
type NoJobsWarning struct{ heartbeats atomic.Int64 }

// Check is called after each heartbeat of the server. It logs at most one warning.
func (w *NoJobsWarning) Check(logger *slog.Logger, self *model.Node, settings *model.Settings) {
	if self.NoJobs && !settings.Supports(model.FeatureWorkers) && w.heartbeats.Add(1) == noJobsGrace {
		logger.Warn(`this server runs jobs despite no_jobs until the cluster's log format supports that setting: see "rota upgrade", or drain the server`)
	}
}
