package pipeline

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

const (
	// maxHourlyNotes is the number of a job's records within an hour above which [Pipeline.IsNews] accepts no more.
	maxHourlyNotes = 20
	// signatureReportWait bounds the time for which a follower tries to report a wrong signature to the leader.
	signatureReportWait = 2 * time.Second

	wrongSignature = `its signature is not valid: give the webhook and the job's trigger "call" the same secret; for GitLab, check the clocks too`
)

// RecordCall adds a call that has started no run to the history. It must be called on the leader.
func (a *Pipeline) RecordCall(r *http.Request, note *fsm.NoteRefusedCall) {
	if _, _, err := a.Propose(r, model.OpNoteRefusedCall, note); err != nil {
		a.Logger.Warn("a call that started no run could not be recorded, so the history lacks it", "job", note.Job, "error", err)
	}
}

// IsNews reports whether a call of a kind that may be very frequent should be recorded. It is false if the job has an equal
// record from the last hour, or if its latest record is equal and from the last day.
func (a *Pipeline) IsNews(note *fsm.NoteRefusedCall) bool {
	window, seen := 24*time.Hour, 0
	for e := range a.Store.Read().RefusedCalls(note.Job) {
		if note.At.Sub(e.At).Abs() > window {
			break
		}
		seen++
		if e.Text == note.Reason && e.Subject == note.Ref || seen == maxHourlyNotes {
			return false
		}
		window = time.Hour
	}
	return true
}

// noteWrongSignature records that a call to a job with a call trigger had a wrong signature. Anybody can send such calls,
// so a node records only one at a time, and only if [Pipeline.IsNews] accepts it.
func (a *Pipeline) noteWrongSignature(r *http.Request) {
	key, err := decode.JobKeyOf(r)
	v := a.Store.Read()
	job := v.Job(key)
	if err != nil || job == nil || job.Deleting || !a.notingSignature.TryLock() {
		return
	}
	defer a.notingSignature.Unlock()
	note := &fsm.NoteRefusedCall{At: a.Clock(), Job: key, Reason: wrongSignature}
	if !a.IsNews(note) || v.Version(key, job.Version).Spec().CallTrigger() == nil {
		return
	}
	if a.cfg.Cluster.IsLeader() {
		a.RecordCall(r, note)
		return
	}
	// The leader gets an empty call that it refuses and records too. Its response would reveal that the job exists.
	ctx, cancel := context.WithTimeout(r.Context(), signatureReportWait)
	defer cancel()
	empty := r.Clone(ctx)
	empty.Body, empty.ContentLength, empty.TransferEncoding = http.NoBody, 0, nil
	empty.Header.Set(auth.HubSignatureHeader, strings.Repeat("0", 64))
	a.cfg.Forward.ServeHTTP(discardWriter{}, empty)
}

// discardWriter is an http.ResponseWriter that drops the response.
type discardWriter struct{}

func (discardWriter) Header() http.Header         { return http.Header{} }
func (discardWriter) Write(p []byte) (int, error) { return len(p), nil }
func (discardWriter) WriteHeader(int)             {}
