package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
)

// partLogs has the same text in each stream.
type partLogs struct{ fakeLogs }

func (l *partLogs) Part(_ model.AttemptRef, from StreamStart, limit int64) (LogPart, error) {
	size, offset := int64(len(l.text)), max(from.Offset, 0)
	return LogPart{
		LogRange: api.LogRange{Stream: from.Stream, Offset: offset, Size: size},
		Data:     []byte(l.text[offset:min(offset+limit, size)]), TimeOf: func(offset int64) model.Time { return start - model.Time(offset) },
	}, nil
}

// TestLogLinesAdjoin: however the output is cut, and although the clock runs backwards, the parts make the whole.
func TestLogLinesAdjoin(t *testing.T) {
	w, run := withRun(t, 1)
	source := &partLogs{fakeLogs{text: "größer\n\n备份 🙂\nno end"}}
	w.api.cfg.Logs = source
	w.api.rewire()
	path := "/v1/runs/" + run + "/logs?format=lines&stream=stdout"
	for limit := 1; limit < 9; limit++ {
		whole := ""
		for offset := 0; offset < len(source.text); offset += limit {
			for _, line := range get[api.LogLines](w, fmt.Sprintf("%s&offset=%d&limit=%d", path, offset, limit)).Lines {
				whole += line.Text
			}
		}
		if whole != source.text {
			t.Errorf("in parts of %d: %q", limit, whole)
		}
	}
	source.text = strings.Repeat("\n", 2*logs.MaxLogLines)
	if got := get[api.LogLines](w, path); len(got.Lines) != logs.MaxLogLines || got.Streams[0].Next != logs.MaxLogLines {
		t.Errorf("%d lines of %+v", len(got.Lines), got.Streams)
	}
}

func TestLogPartOfTheTail(t *testing.T) {
	w, run := withRun(t, 1)
	w.ended(run)
	path := "/v1/runs/" + run + "/logs?"
	wantLog(t, w.call("GET", path+"stream=stderr&offset=4&limit=3", nil), "tail", "end")
	wantLog(t, w.call("GET", path+"stream=stdout&offset=400", nil), "tail", "")
	if got := get[api.LogLines](w, path+"format=lines").Lines; len(got) != 1 || got[0] != (api.LogLine{Stream: "both", Time: start + 1, Text: "the end\n"}) {
		t.Errorf("%+v", got)
	}
	for query, want := range map[string]string{"offset=1": "one stream", "limit=1&follow": "follow", "limit=9999999": "1048576", "format=xml": "lines"} {
		wantError(t, w.call("GET", path+query, nil), 400, api.CodeBadRequest, want)
	}
}

func TestFilesOfTheWrongSizeAreNotServed(t *testing.T) {
	const stream = "four" // partLogs has it as both streams
	for printed, source := range map[int64]string{0: logs.LogSourceNode, 7: logs.LogSourceTail, 8: logs.LogSourceNode, 9: logs.LogSourceTail} {
		w, run := withRun(t, 1)
		w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
		w.api.cfg.Logs = &partLogs{fakeLogs{text: stream}}
		w.api.rewire()
		w.report(run, fsm.AttemptReport{
			Kind: fsm.ReportEnded, StartedAt: start, EndedAt: start + 1, Tail: []byte(stream), OutputBytes: printed,
			ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
		})
		wantLog(t, w.call("GET", "/v1/runs/"+run+"/logs", nil), source, stream)
	}
}
