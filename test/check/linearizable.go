package check

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

// CallHistory is what [Callers] asked and were answered. [CallHistory.Judge] searches, with
// porcupine, an order of the calls that explains all the answers. A call whose answer
// never came may have taken effect at any later time, or not at all. All methods may be
// called concurrently.
type CallHistory struct {
	mu   sync.Mutex
	tick int64 // a clock that orders begins and ends, also those of equal times
	ops  []porcupine.Operation
}

// begin returns the tick of a call's begin.
func (h *CallHistory) begin() int64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.tick++
	return h.tick
}

// end adds a call.
func (h *CallHistory) end(caller int, began int64, asked jobRequest, answer jobAnswer) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.tick++
	ended := h.tick
	if answer.Unknown {
		ended = math.MaxInt64
	}
	h.ops = append(h.ops, porcupine.Operation{ClientId: caller, Input: asked, Call: began, Output: answer, Return: ended})
}

// Count returns how many calls were answered, and how many not.
func (h *CallHistory) Count() (answered, unknown int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, op := range h.ops {
		if op.Output.(jobAnswer).Unknown {
			unknown++
		} else {
			answered++
		}
	}
	return answered, unknown
}

// searchTimeout bounds the search for an order.
const searchTimeout = time.Minute

// Judge fails the test unless some order of the calls explains every answer. It
// then leaves a picture of the history for people.
func (h *CallHistory) Judge(t testing.TB) {
	t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	result, info := porcupine.CheckOperationsVerbose(sharedJobs, h.ops, searchTimeout)
	switch result {
	case porcupine.Ok:
		return
	case porcupine.Unknown:
		t.Errorf("no order of %d calls was found within %s, nor that there is none", len(h.ops), searchTimeout)
		return
	}
	path := filepath.Join(os.TempDir(), fmt.Sprintf("rota-history-%d.html", time.Now().UnixNano()))
	if err := porcupine.VisualizePath(sharedJobs, info, path); err != nil {
		path = err.Error()
	}
	t.Errorf("%d calls were answered as no single machine would have; the history: %s", len(h.ops), path)
}

// jobRequest is one call on one job.
type jobRequest struct {
	Job string
	Op  Op
	// Mark is the content of an Apply; no two are equal.
	Mark string
}

// jobAnswer is the answer to a jobRequest.
type jobAnswer struct {
	// Unknown: none came.
	Unknown bool
	// Found is false where the answer was that there is no such job.
	Found bool
	// Version is that of the answer to an Apply or a read; Mark and Paused are a read's.
	Version uint64
	Mark    string
	Paused  bool
}

// jobState is one job; the zero value is none.
type jobState struct {
	exists  bool
	version uint64
	mark    string
	paused  bool
}

// take returns what a call makes of a job, and what it must answer.
func (s jobState) take(asked jobRequest) (jobState, jobAnswer) {
	switch {
	case asked.Op == read && s.exists:
		return s, jobAnswer{Found: true, Version: s.version, Mark: s.mark, Paused: s.paused}
	case asked.Op == Apply:
		s.exists, s.mark = true, asked.Mark
		s.version++
		return s, jobAnswer{Found: true, Version: s.version}
	case !s.exists:
		return s, jobAnswer{}
	case asked.Op == Delete:
		return jobState{version: s.version}, jobAnswer{Found: true}
	}
	s.paused = asked.Op == Pause
	return s, jobAnswer{Found: true}
}

// sharedJobs is the jobs as porcupine takes them; each is by itself.
var sharedJobs = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		jobs := map[string][]porcupine.Operation{}
		var order []string
		for _, op := range history {
			job := op.Input.(jobRequest).Job
			if jobs[job] == nil {
				order = append(order, job)
			}
			jobs[job] = append(jobs[job], op)
		}
		var list [][]porcupine.Operation
		for _, job := range order {
			list = append(list, jobs[job])
		}
		return list
	},
	Init: func() any { return jobState{} },
	Step: func(s, in, out any) (bool, any) {
		next, answer := s.(jobState).take(in.(jobRequest))
		given := out.(jobAnswer)
		return given.Unknown || given == answer, next
	},
	DescribeOperation: func(in, out any) string { return fmt.Sprintf("%+v → %+v", in, out) },
	DescribeState:     func(s any) string { return fmt.Sprintf("%+v", s) },
}
