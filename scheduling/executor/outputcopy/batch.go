package outputcopy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

const (
	// minBatchBytes is how much output a request carries at first, and on a slow link.
	minBatchBytes = 32 << 10
	// slowRequest is the duration above which requests become smaller. A worker's requests share a connection with its
	// heartbeats, so they must not occupy a slow link for long.
	slowRequest = 500 * time.Millisecond
	// requestTimeout limits one request, including the router's tries of several holders.
	requestTimeout = 30 * time.Second
)

// transfer is the copy of one attempt's output that is in progress.
type transfer struct {
	name Name
	// held is true for a copy that this server holds for another node.
	held bool
	// recheck is true for output that was probably copied before.
	recheck bool
	// since is a time at which a scan must begin in order to find this attempt again.
	since    time.Time
	queuedAt time.Time
	// again is set, under the sender's lock, if the output has changed since it was listed.
	again bool

	// The remaining fields belong to the sender's loop. have is nil until a holder has asked for the output.
	files []proc.OutputFile
	offer Offer
	have  map[string]int64
	done  bool
}

// take returns the transfers for the next request. They stay in the queue, which is ordered by age. Half of a batch comes
// from each end, so that neither old nor new attempts wait for a long queue of large ones.
func (s *Sender) take() []*transfer {
	s.mu.Lock()
	defer s.mu.Unlock()
	batch := slices.Clone(s.queue[:min(len(s.queue), maxAttempts)])
	if len(s.queue) > maxAttempts {
		copy(batch[maxAttempts/2:], s.queue[len(s.queue)-maxAttempts/2:])
	}
	for _, t := range batch {
		if t.again {
			t.again, t.recheck, t.files = false, false, nil
		}
	}
	return batch
}

// sendBatch makes one request, and returns how long to wait before the next.
func (s *Sender) sendBatch(ctx context.Context, batch []*transfer) time.Duration {
	defer s.announce()
	for _, t := range batch {
		if t.files == nil {
			s.list(t)
		}
	}
	// Attempts that have ended come first, and small ones before large ones.
	sent := slices.DeleteFunc(slices.Clone(batch), func(t *transfer) bool { return t.done })
	slices.SortStableFunc(sent, func(a, b *transfer) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.offer.missing(a.have), b.offer.missing(b.have)))
	})
	request, room := &Request{Applied: s.cfg.Applied()}, s.batchBytes
	for _, t := range sent {
		offer := s.fill(t, room)
		request.Offers, room = append(request.Offers, offer), room-offer.carried()
	}
	var response Response
	var err error
	if len(sent) > 0 {
		response, err = s.call(ctx, request, room == 0)
	}
	for i, receipt := range response.Receipts {
		t := sent[i]
		if t.done, t.have = receipt.Done, receipt.Have; t.have == nil {
			t.have = map[string]int64{}
		}
	}
	return s.settle(ctx, &response, err)
}

func rank(t *transfer) int {
	if t.offer.Complete && !t.held {
		return 0
	}
	return 1
}

func (s *Sender) dirOf(t *transfer) string {
	if t.held {
		return s.cfg.Holder.dirOf(t.name)
	}
	return attemptDir(s.cfg.Dir, t.name)
}

// list reads which files a transfer has. A transfer without readable files is done.
func (s *Sender) list(t *transfer) {
	t.offer = Offer{Name: t.name, Recheck: t.recheck}
	if t.held {
		t.offer.Complete = s.cfg.Holder.State(t.name) == Complete
	} else {
		t.offer.Complete = !s.cfg.Output.Running(t.name.AttemptRef) // asked first: nothing is printed after it
	}
	var err error
	if t.files, err = proc.OpenLogs(s.dirOf(t)).Files(); err != nil {
		s.cfg.Logger.Warn("cannot read the output of an attempt, so it is not copied to another server", "attempt", t.name.AttemptRef, "error", err)
	}
	t.files = t.files[max(len(t.files)-maxFiles, 0):]
	for _, f := range t.files {
		t.offer.Files = append(t.offer.Files, File{Name: f.Name, Size: f.Size, Modified: f.Modified.UnixMilli()})
	}
	t.done = t.offer.size() == 0
}

// fill returns the offer of a transfer with up to room bytes that the holder lacks.
func (s *Sender) fill(t *transfer, room int) Offer {
	offer := t.offer
	if t.have == nil || room == 0 {
		return offer
	}
	offer.Files = slices.Clone(offer.Files)
	// The secrets are looked up only now. A router asks for data only when it knows the run, and on a server that has
	// just started, the run's secrets are unknown before that.
	logs := proc.OpenLogs(s.dirOf(t))
	if !t.held {
		logs = s.cfg.Output.Files(t.name)
	}
	for i, file := range t.files {
		f := &offer.Files[i]
		from := t.have[f.Name]
		if from < 0 || from >= f.Size || room == 0 {
			continue
		}
		buf := make([]byte, min(f.Size-from, int64(room)))
		n, err := logs.ReadFile(file, from, buf)
		if errors.Is(err, fs.ErrNotExist) || err == nil && n < len(buf) {
			t.files = nil // the file was rotated away or removed, so the directory is listed again
			break
		}
		if err != nil {
			s.cfg.Logger.Warn("cannot read the output of an attempt, so it is not copied to another server", "attempt", t.name.AttemptRef, "error", err)
			return Offer{Name: t.name} // an empty offer is done
		}
		f.Offset, f.Data, room = from, buf, room-n
	}
	return offer
}

// call sends a request, and adapts the size of the next one. full says that the request has the current size.
func (s *Sender) call(ctx context.Context, request *Request, full bool) (Response, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	began := time.Now()
	response, err := s.cfg.Send(ctx, request)
	if err == nil && len(response.Receipts) != len(request.Offers) {
		err = fmt.Errorf("the response has %d receipts for %d attempts", len(response.Receipts), len(request.Offers))
	}
	switch {
	case err != nil || response.Pause > 0 || time.Since(began) > slowRequest:
		s.batchBytes = max(s.batchBytes/2, minBatchBytes)
	case full:
		s.batchBytes = min(s.batchBytes*2, maxData)
	}
	if err != nil {
		return Response{}, err
	}
	return response, nil
}

// settle removes the finished transfers from the queue, and returns the pause before the next request.
func (s *Sender) settle(ctx context.Context, response *Response, err error) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	pause := min(response.Pause, maxPause)
	s.noteUncopied(response)
	s.queue = slices.DeleteFunc(s.queue, func(t *transfer) bool {
		if t.done && t.again {
			t.done, t.queuedAt = false, time.Now()
		}
		if t.done {
			delete(s.queued, t.name)
			s.watermark.dirty = true
		}
		return t.done
	})
	if err == nil {
		s.lastError, s.failures = nil, 0
		if pause == 0 && !s.feeding && !slices.ContainsFunc(s.queue, (*transfer).begun) && len(s.queue) < maxAttempts {
			return s.gather()
		}
		return pause
	}
	if s.failures++; s.lastError == nil {
		s.failingSince = time.Now()
	}
	s.lastError = err
	const warnAtFailure = 5 // a restart or an election is over before that
	if s.failures == warnAtFailure && ctx.Err() == nil {
		s.cfg.Logger.Warn("cannot copy the output of some attempts to a server; trying again", "attempts", len(s.queue), "error", err)
	}
	return min(gatherFor<<min(s.failures-1, 8), maxPause)
}

func (t *transfer) begun() bool { return t.have != nil }

// gather returns the pause before a batch of new transfers. The lock is held.
func (s *Sender) gather() time.Duration {
	if len(s.queue) == 0 {
		return 0 // the loop waits for the next attempt
	}
	return gatherFor - time.Since(s.queue[0].queuedAt)
}
