package logs

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// A server reads the logs of a worker over a connection that the worker has opened for one API request. The server
// sends requests one at a time, and the worker responds to each. A message is JSON, after its length in four bytes.
//
// The worker returns only data. The server builds the HTTP response with the code that serves its own logs.

// The operations of a workerRequest. Their names never change.
const (
	// opPart has one response, with Range, Data and Times.
	opPart = "part"
	// opStart has one response, whose Range.Offset is the offset at which a tail begins.
	opStart = "start"
	// opLocate has one response, whose Range.Offset is the offset at which a Selection begins.
	opLocate = "locate"
	// opSearch has one response, with Range and Lines.
	opSearch = "search"
	// opMissingOutput has one response, with Missing.
	opMissingOutput = "unstored"
	// opChunks has an empty response, then one with Range and Data for each chunk, then one with End.
	opChunks = "chunks"
	// opMonitor has an empty response, then responses whose Data has whole lines, until the connection ends.
	opMonitor = "monitor"
)

// maxWorkerMessage limits a message. The largest has maxLogLimit bytes in base64, and MaxLogLines times.
const maxWorkerMessage = 2 << 20

type workerRequest struct {
	Operation string           `json:"op"`
	Attempt   model.AttemptRef `json:"attempt,omitzero"`
	// RunIndex is the CreateIndex of the run, which the worker forgets when the run ends.
	RunIndex  uint64        `json:"run_index,omitempty"`
	Starts    []StreamStart `json:"starts,omitempty"`
	Limit     int64         `json:"limit,omitempty"`
	Follow    bool          `json:"follow,omitempty"`
	Selection selection     `json:"selection,omitzero"`
	Pattern   pattern       `json:"pattern,omitzero"`
	Level     slog.Level    `json:"level,omitempty"`
	JSON      bool          `json:"json,omitempty"`
}

type workerResponse struct {
	Error string `json:"error,omitempty"`
	// NotFound is set with Error if the worker has no output of the attempt.
	NotFound bool         `json:"not_found,omitempty"`
	Range    api.LogRange `json:"range,omitzero"`
	Data     []byte       `json:"data,omitempty"`
	// The lines from Offsets[i] on were printed at Times[i].
	Offsets []int64       `json:"offsets,omitempty"`
	Times   []int64       `json:"times,omitempty"`
	Lines   []api.LogLine `json:"lines,omitempty"`
	Missing string        `json:"missing,omitempty"`
	End     bool          `json:"end,omitempty"`
}

func writeMessage(w io.Writer, message any) error {
	body, err := json.Marshal(message)
	if err != nil {
		return err
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...)) //nolint:gosec // messages are bounded
	return err
}

func readMessage(r io.Reader, into any) error {
	var header [4]byte
	if _, err := io.ReadFull(r, header[:]); err != nil {
		return err
	}
	size := binary.BigEndian.Uint32(header[:])
	if size > maxWorkerMessage {
		return fmt.Errorf("a message has %d bytes, at most %d are allowed", size, maxWorkerMessage)
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(r, body); err != nil {
		return err
	}
	return json.Unmarshal(body, into)
}
