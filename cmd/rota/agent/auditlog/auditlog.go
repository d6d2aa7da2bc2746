// Package auditlog writes the rows of the cluster's audit to the agent's log, as one JSON object per line.
//
// A file in the data directory holds the position of the last row that was written, so an agent that restarts or was
// down continues from there, as far as the cluster still has the rows. After a crash a row may be written twice.
package auditlog

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// positionFile is the name of the file that holds a position.
const positionFile = "audit-position.json"

// batchRows is how many rows are written before a pause. The agent's log drops lines that come faster than its reader
// takes them.
const batchRows = 500

// position is the log index of the last row that was written, and the cluster that the index belongs to.
type position struct {
	Cluster string `json:"cluster"`
	Index   uint64 `json:"index"`
}

// line is one line of the output.
type line struct {
	// Log is always "audit". It distinguishes these lines from others in the same log.
	Log     string `json:"log"`
	Cluster string `json:"cluster"`
	*model.AuditRow
}

// Stream copies audit rows from a store to a writer. All fields are required.
type Stream struct {
	Store   *fsm.Store
	DataDir string
	// Out gets one call of Write for each line.
	Out    io.Writer
	Logger *slog.Logger
}

// Run writes rows until ctx ends, and then returns nil.
func (s *Stream) Run(ctx context.Context) error {
	at := s.load()
	for {
		v := s.Store.Watch()
		rows := rowsAfter(v, at)
		for batch := range slices.Chunk(rows, batchRows) {
			s.write(v.Settings().Cluster, batch)
			if !tick.Wait(ctx, tick.Base) && batch[len(batch)-1] != rows[len(rows)-1] {
				return nil
			}
		}
		if len(rows) > 0 {
			at = position{v.Settings().Cluster, v.Index()}
			s.save(at)
		}
		if v.Wait(ctx) != nil {
			return nil //nolint:nilerr // the agent is stopping
		}
	}
}

// rowsAfter returns the rows that are newer than a position, the oldest first.
func rowsAfter(v *fsm.View, at position) (rows []*model.AuditRow) {
	cluster := v.Settings().Cluster
	if cluster != at.Cluster && cluster != "" && at.Cluster != "" && v.Settings().RecoveredFrom != at.Cluster {
		at.Index = 0
	}
	for row := range v.Audit() {
		if row.Index <= at.Index {
			break
		}
		rows = append(rows, row)
	}
	slices.Reverse(rows)
	return rows
}

func (s *Stream) write(cluster string, rows []*model.AuditRow) {
	out := json.NewEncoder(s.Out)
	for _, row := range rows {
		if err := out.Encode(line{"audit", cluster, row}); err != nil {
			s.Logger.Warn(`cannot write an audit record to the agent's log; "rota audit" still lists it`, "seq", row.Seq, "error", err)
		}
	}
}

// load returns the saved position. Without one, the stream starts with the oldest row that the cluster has.
func (s *Stream) load() (at position) {
	data, err := os.ReadFile(filepath.Join(s.DataDir, positionFile))
	if err == nil {
		err = json.Unmarshal(data, &at)
	}
	if err != nil && !os.IsNotExist(err) {
		s.Logger.Warn("cannot read which audit records were already logged; logging all of them again", "error", err)
		return position{}
	}
	return at
}

func (s *Stream) save(at position) {
	data := fmt.Appendf(nil, "{\"cluster\":%q,\"index\":%d}\n", at.Cluster, at.Index)
	if err := atomicfile.Write(filepath.Join(s.DataDir, positionFile), data, atomicfile.Options{Perm: 0o600, NoSync: true, SingleWriter: true}); err != nil {
		s.Logger.Warn("cannot save which audit records were logged; some may be logged again after a restart", "error", err)
	}
}
