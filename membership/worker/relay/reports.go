package relay

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxReports limits the reports of one request. The executor sends at most 500.
	maxReports = 1000
	// maxWord limits the fields of a report that hold one of a few known words.
	maxWord = 64
	// clockTolerance is how far the times in a report may be off before they are corrected.
	clockTolerance = model.Duration(time.Second)
	// maskGrowth limits how much larger than its values the masked form of an output may be.
	maskGrowth = 4
	// maxHTTPStatus is the largest status that an HTTP response can have.
	maxHTTPStatus = 999
)

// errForeignAttempt means that a worker has reported on an attempt that was placed on another node.
var errForeignAttempt = errors.New("the attempt was not placed on this worker")

// forwardReports forwards the reports on attempts that the worker holds or owes a result for. Apply would ignore the
// others as well, but only after they have been written to the log, and without telling anyone.
func (s *session) forwardReports(ctx context.Context, reports []fsm.AttemptReport) (refusal error) {
	if len(reports) > maxReports {
		return fmt.Errorf("%w: %d reports, at most %d are allowed", model.ErrInvalid, len(reports), maxReports)
	}
	v, now := s.relay.cfg.Store.Read(), s.relay.cfg.Now()
	own := fsm.ReportAttempts{Node: s.node, Incarnation: s.worker.Incarnation}
	for i := range reports {
		r := &reports[i]
		switch open, err := checkReport(v, s.node, r, now); {
		case err != nil:
			refusal = fmt.Errorf("the report on attempt %s was refused: %w", r.AttemptRef, err)
		case open:
			own.Reports = append(own.Reports, *r)
		}
	}
	if refusal != nil {
		if _, ok := s.relay.repeats.Pass(s.node, time.Now()); ok {
			s.relay.cfg.Logger.Warn("refused a worker's invalid report about its attempts; if this recurs, remove the worker", "worker", s.worker.Name, "remote", s.remote, "error", refusal)
		}
	}
	if len(own.Reports) > 0 {
		if err := s.relay.cfg.Leader.Report(ctx, own); err != nil {
			return err
		}
	}
	return refusal
}

// checkReport reports whether the log still expects a node's report, and makes that report safe for the log. now is
// cluster time without its correction, as in reports.
func checkReport(v *fsm.View, node string, r *fsm.AttemptReport, now model.Time) (open bool, err error) {
	shard, run := v.Shard(r.RunID, r.Task, r.Shard), v.Run(r.RunID)
	if shard == nil || run == nil {
		return false, nil
	}
	attempt := shard.Attempt(r.Attempt)
	switch {
	case attempt == nil:
		return false, nil
	case attempt.Node != node:
		return false, errForeignAttempt
	case !attempt.Awaited && (attempt != &shard.Current || !shard.State.Held()):
		return false, nil // the report was repeated, or is late
	}
	boundTimes(r, run, attempt.ArmedAt.Add(-v.Correction()), now)
	clipTexts(r)
	if r.HTTPStatus < 0 || r.HTTPStatus > maxHTTPStatus {
		r.HTTPStatus = 0
	}
	return true, checkOutput(r, v.Version(run.JobKey(), run.Version))
}

// boundTimes corrects impossible times in a report, because alerts, timeouts and following jobs wait for them.
func boundTimes(r *fsm.AttemptReport, run *model.Run, armed, now model.Time) {
	earliest := model.Time(1)
	if !run.State.Ended() { // a correction of the clock moves ArmedAt only in active runs
		earliest = max(earliest, armed)
	}
	for _, t := range []*model.Time{&r.StartedAt, &r.EndedAt} {
		if *t != 0 && (*t < max(earliest.Add(-clockTolerance), 1) || *t > now.Add(clockTolerance)) {
			*t = min(max(*t, earliest), now)
		}
	}
}

func clipTexts(r *fsm.AttemptReport) {
	r.Kind, r.Fault = fsm.ReportKind(model.ClipWhole(string(r.Kind), maxWord)), model.Fault(model.ClipWhole(string(r.Fault), maxWord))
	r.Outcome, r.Signal = model.ClipWhole(r.Outcome, maxWord), model.ClipWhole(r.Signal, maxWord)
	for _, text := range []*string{&r.Error, &r.Unread, &r.OutputError, &r.Note} {
		*text = model.ClipWhole(*text, model.MaxErrorText)
	}
	r.ErrorLine = model.ActivityText(r.ErrorLine)
	r.Tail = r.Tail[max(len(r.Tail)-model.MaxTail, 0):]
}

// checkOutput drops the values that no later task reads, and refuses values that the executor would not have sent.
// version may be nil.
func checkOutput(r *fsm.AttemptReport, version *model.JobVersion) error {
	var reads model.Reads
	if version != nil && r.Kind == fsm.ReportEnded {
		reads = version.Reads
	}
	if !slices.Contains(reads.Lines, r.Task) {
		r.Output = ""
	}
	if !slices.Contains(reads.Lists, r.Task) || !r.Listed {
		r.Items, r.Listed = nil, false
	}
	size := len(r.Output) + model.TotalBytes(r.Items)
	if size == 0 {
		r.Masked = nil
	}
	if len(r.Output) > model.MaxOutput || len(r.Items) > model.MaxItems || model.TotalBytes(r.Items) > model.MaxItemBytes {
		return fmt.Errorf("%w: its output is too large", model.ErrInvalid)
	}
	if m := r.Masked; m != nil {
		masked := len(m.Output)
		for _, list := range [][]string{m.Items, m.OutputSecrets, m.ItemSecrets} {
			masked += len(list) + model.TotalBytes(list)
		}
		if masked > maskGrowth*(size+len(r.Items))+model.MaxErrorText {
			return fmt.Errorf("%w: the masked form of its output is too large", model.ErrInvalid)
		}
	}
	return nil
}
