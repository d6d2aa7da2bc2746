package httpapi

import (
	"context"
	"io"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
)

// endingLogs sends three bytes of stdout, and then ends the attempt with an output of the given size.
type endingLogs struct {
	fakeLogs
	size int64
	end  func()
}

func (l *endingLogs) Chunks(model.AttemptRef, []StreamStart, bool) (ChunkCopier, error) {
	return func(_ context.Context, send func(api.LogChunk) error) error {
		defer l.end()
		return send(api.LogChunk{Stream: logs.StreamStdout, Data: []byte("one")})
	}, nil
}

func (l *endingLogs) Part(model.AttemptRef, StreamStart, int64) (LogPart, error) {
	return LogPart{LogRange: api.LogRange{Size: l.size}}, nil
}

func (*endingLogs) MissingOutputReason(context.Context, model.AttemptRef) string {
	return "the executor is down"
}

func withRunningHandler(t *testing.T) (*world, string) {
	w := newWorld(t)
	w.node(1)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	w.must(model.OpApplyDeclared, &model.ApplyDeclared{Apps: billingApp(model.DefaultNamespace)})
	w.registerExecutor(model.DefaultNamespace, "billing")
	job := callingJob("settle")
	job.Params, job.Tasks[0].Handler.Params = nil, ""
	w.putJob(job, 0)
	run := w.manual("a", 1)
	w.arm(run, 1)
	w.started(run)
	return w, run
}

func TestMissingHandlerLogDoesNotBlameTheDisk(t *testing.T) {
	w, run := withRunningHandler(t)
	w.api.cfg.Logs = &endingLogs{}
	w.api.rewire()
	if got := w.call("GET", "/v1/runs/"+run+"/logs?offset=0", nil).Header().Get(api.HeaderLogMissing); got != "the executor is down" {
		t.Errorf("the reason is %q", got)
	}
}

func TestFollowedHandlerLogIsCutOffOnlyIfThereIsMore(t *testing.T) {
	for size, wantCut := range map[int64]bool{3: false, 6: true} {
		w, run := withRunningHandler(t)
		w.api.cfg.Logs = &endingLogs{size: size, end: func() { w.ended(run) }}
		w.api.rewire()
		server := httptest.NewServer(w.api)
		resp := open(t, server, "/v1/runs/"+run+"/logs?follow=true&stream=stdout&stdout_offset=0", "Accept", api.ChunkType)
		if body, err := io.ReadAll(resp.Body); (err != nil) != wantCut {
			t.Errorf("%d bytes are stored, and the response is %s with the error %v", size, body, err)
		}
		server.Close()
	}
}

func TestLogOfALostCallMayBeIncomplete(t *testing.T) {
	for name, source := range map[string]logs.Output{"the node": &endingLogs{}, "the replicated end": &fakeLogs{}} {
		w, run := withRunningHandler(t)
		w.report(run, fsm.AttemptReport{Kind: fsm.ReportLost, Tail: []byte("one\n")})
		w.api.cfg.Logs = source
		w.api.rewire()
		check := func(when string) {
			if got := w.call("GET", "/v1/runs/"+run+"/logs?offset=0", nil).Header().Get(api.HeaderLogMissing); !strings.Contains(got, "may have logged more") {
				t.Errorf("from %s, %s a late callback: the reason is %q", name, when, got)
			}
		}
		check("before")
		id := w.store.Read().Shard(run, "main", 0).LastAttempt().Call.LogID
		w.must(model.OpRecordCallbacks, &fsm.RecordCallbacks{At: start, Callbacks: []fsm.Callback{{App: key("billing"), LogID: id, Code: 200, Message: "done"}}})
		check("after")
	}
}
