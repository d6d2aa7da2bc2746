package recovery

import (
	"context"
	"log/slog"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// archiveTimeout limits how long a recovery waits for the archive.
const archiveTimeout = time.Minute

// replayedRecords collects the archive records from the replay of a stopped node's log. The end of that log may not be
// committed, so the records are written only if the node becomes a new cluster.
type replayedRecords struct {
	parts   []model.LogRange
	records [][]fsm.Record
}

// Add implements fsm.Archiver.
func (r *replayedRecords) Add(part model.LogRange, records []fsm.Record) {
	if n := len(r.parts); n > 0 && r.parts[n-1].Cluster == part.Cluster && r.parts[n-1].Last == part.After {
		r.parts[n-1].Last, r.records[n-1] = part.Last, append(r.records[n-1], records...)
		return
	}
	r.parts, r.records = append(r.parts, part), append(r.records, records)
}

// Sync implements fsm.Archiver.
func (*replayedRecords) Sync() {}

// writeArchive stores the replayed records, because the new cluster's log will not repeat them. A failure leaves a gap,
// which the agent reports.
func (n *stoppedNode) writeArchive(now time.Time) {
	a := archive.Open(archive.Config{
		Dir: config.HistoryDirIn(n.dir), Store: n.store, Now: func() model.Time { return model.At(now) }, Logger: slog.New(slog.DiscardHandler),
	})
	for i, part := range n.replayed.parts {
		a.Add(part, n.replayed.records[i])
	}
	ctx, cancel := context.WithTimeout(context.Background(), archiveTimeout)
	defer cancel()
	_ = a.Close(ctx)
}
