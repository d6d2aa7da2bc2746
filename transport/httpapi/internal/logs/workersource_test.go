package logs

import (
	"errors"
	"io"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// scriptedWorker returns a source whose worker reads one request, sends the responses and closes the connection.
func scriptedWorker(t *testing.T, responses ...workerResponse) *workerSource {
	t.Helper()
	server, worker := net.Pipe()
	var running sync.WaitGroup
	running.Go(func() {
		defer worker.Close()
		err := readMessage(worker, new(workerRequest))
		for i := 0; err == nil && i < len(responses); i++ {
			err = writeMessage(worker, responses[i])
		}
	})
	t.Cleanup(func() { server.Close(); running.Wait() })
	return &workerSource{ctx: t.Context(), conn: server}
}

func TestInvalidPartsOfWorkersAreRefused(t *testing.T) {
	for name, response := range map[string]workerResponse{
		"more than the limit":   {Data: []byte("12345")},
		"a huge message":        {Missing: strings.Repeat("x", maxWorkerMessage)},
		"a negative offset":     {Range: api.LogRange{Offset: -1}},
		"offsets without times": {Offsets: []int64{0}},
	} {
		if _, err := scriptedWorker(t, response).Part(model.AttemptRef{}, StreamStart{Stream: StreamStdout}, 4); !errors.Is(err, pipeline.ErrNodeGone) {
			t.Errorf("%s: error %v", name, err)
		}
	}
}

func TestOutputOfWorkerIsCompleteOnlyAtItsEnd(t *testing.T) {
	chunk := func(stream string) workerResponse {
		return workerResponse{Range: api.LogRange{Stream: stream}, Data: []byte(stream)}
	}
	for name, c := range map[string]struct {
		responses []workerResponse
		want      error
	}{
		"complete":          {[]workerResponse{{}, chunk("stdout"), {End: true}}, nil},
		"connection closed": {[]workerResponse{{}, chunk("stdout")}, pipeline.ErrNodeGone},
		"another stream":    {[]workerResponse{{}, chunk("stdout"), chunk("stderr"), {End: true}}, pipeline.ErrNodeGone},
	} {
		log, err := openChunks(t.Context(), scriptedWorker(t, c.responses...), model.AttemptRef{}, []StreamStart{{StreamStdout, -1, -1}}, true)
		if err != nil {
			t.Fatal(err)
		}
		if text, err := io.ReadAll(log); string(text) != "stdout" || !errors.Is(err, c.want) {
			t.Errorf("%s: read %q with error %v", name, text, err)
		}
	}
}

func TestTextOfWorkersIsCleaned(t *testing.T) {
	got := scriptedWorker(t, workerResponse{Missing: "full\r\n\x1b" + strings.Repeat("x", 9000)}).MissingOutputReason(t.Context(), model.AttemptRef{})
	if !strings.HasPrefix(got, "full   x") || len(got) > maxWorkerText+10 {
		t.Errorf("the explanation has %d bytes: %.20q", len(got), got)
	}
	const lines = "{\"a\":1}\n\x1b[2Jtext\n"
	for asJSON, want := range map[bool]string{false: "{\"a\":1}\n[2Jtext\n", true: "{\"a\":1}\n"} {
		if got := string(cleanLines([]byte(lines), asJSON)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPartOfWorkerKeepsTimesOfLines(t *testing.T) {
	sent := LogPart{LogRange: api.LogRange{Offset: 10}, Data: []byte("\xa9a\nb\nc\nd\n"), TimeOf: func(offset int64) model.Time { return model.Time(offset / 4) }}
	got, err := scriptedWorker(t, partResponse(&sent)).Part(model.AttemptRef{}, StreamStart{Stream: StreamStdout}, 100)
	if err != nil {
		t.Fatal(err)
	}
	for _, offset := range []int64{11, 13, 15, 17} {
		if got.TimeOf(offset) != sent.TimeOf(offset) {
			t.Errorf("the line at %d has the time %d, want %d", offset, got.TimeOf(offset), sent.TimeOf(offset))
		}
	}
}
