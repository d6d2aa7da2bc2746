package logformat

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/tick"
)

// holdEvery is how often the file of the hold is read.
const holdEvery = time.Second

// Hold follows the format hold in this node's data directory. Its methods may be called concurrently.
type Hold struct {
	dataDir string
	known   int // the newest format that this program supports
	store   *fsm.Store
	logger  *slog.Logger
	format  atomic.Int64

	mu      sync.Mutex // serializes reads of the file
	problem string     // the latest error that was logged
}

// OpenHold reads the hold of a data directory. An error wraps [formathold.ErrUnusable] or model.ErrNewerFormat.
func OpenHold(dataDir string, known int, store *fsm.Store, logger *slog.Logger) (*Hold, error) {
	format, err := formathold.Read(dataDir)
	if err == nil {
		err = formathold.Check(dataDir, known)
	}
	if err != nil {
		return nil, err
	}
	h := &Hold{dataDir: dataDir, known: known, store: store, logger: logger}
	h.set(format)
	return h, nil
}

// Format returns the held format, or 0 if there is no hold.
func (h *Hold) Format() int { return int(h.format.Load()) }

// Announced returns the format that this node announces. A hold never takes it below the format that the node's state
// already has: the older version could not open that state anyway, and the node would get no work.
func (h *Hold) Announced() int {
	held := h.Format()
	if held == 0 {
		return h.known
	}
	return min(h.known, max(held, h.store.Read().Settings().Format))
}

// Run follows the file until ctx ends, and calls announce whenever the announced format differs from the last one.
func (h *Hold) Run(ctx context.Context, last int, announce func(format int) error) error {
	for tick.Wait(ctx, holdEvery) {
		h.refresh()
		if format := h.Announced(); format != last && announce(format) == nil {
			last = format
		}
	}
	return nil
}

// RecordFormat keeps the format of the state recorded in the data directory until ctx ends, so that an older program refuses it.
func (h *Hold) RecordFormat(ctx context.Context) error {
	failing := false
	for ctx.Err() == nil {
		v := h.store.Watch()
		h.mu.Lock()
		err := formathold.Record(h.dataDir, v.Settings().Format)
		h.mu.Unlock()
		if err != nil && !failing {
			h.logger.Warn("cannot record the log format, so a reload with an older program would not be refused; trying again", "error", err)
		}
		failing = err != nil
		wait, cancel := context.WithTimeout(ctx, holdEvery)
		_ = v.Wait(wait) // the file is also checked without a change, because it may have been deleted
		cancel()
	}
	return nil
}

// refresh reads the file again. A file that cannot be used leaves an existing hold in place, and otherwise holds the
// current format.
func (h *Hold) refresh() {
	h.mu.Lock()
	defer h.mu.Unlock()
	format, err := formathold.Read(h.dataDir)
	if err == nil {
		h.problem = ""
		h.set(format)
		return
	}
	if h.Format() == 0 {
		h.set(h.store.Read().Settings().Format)
	}
	if h.problem != err.Error() {
		h.problem = err.Error()
		h.logger.Error("cannot read the hold of the log format; the next agent will not start until the file is fixed", "file", formathold.Path(h.dataDir), "error", err)
	}
}

func (h *Hold) set(format int) {
	switch previous := int(h.format.Swap(int64(format))); {
	case format == previous:
	case format == 0:
		h.logger.Info("this node no longer holds the log format back; it now offers the newest format that it supports", "format", h.known)
	default:
		h.logger.Warn(`this node holds the log format: it keeps its cluster from using a newer format, and cannot join a cluster that uses one; "rota upgrade release" ends the hold`,
			"format", format, "file", formathold.Path(h.dataDir))
	}
}
