package api

import "github.com/rota-scheduler/rota/fsm/model"

// Headers of a response that contains a part of a log. Their values are in bytes.
const (
	// HeaderLogSize is the amount of output that has been written to the requested streams so far.
	HeaderLogSize = "X-Rota-Log-Size"
	// HeaderLogOffset is the offset at which the returned text of a stream begins. It is greater than the requested
	// offset if the earlier output has been removed.
	HeaderLogOffset = "X-Rota-Log-Offset"
)

// LogLines is a part of an attempt's output, in the form that format=lines returns.
type LogLines struct {
	// Lines lists the lines in time order.
	Lines []LogLine `json:"lines"`
	// Streams describes the part of each stream that the response covers.
	Streams []LogRange `json:"streams"`
}

// LogLine is one line of output, or the portion of the line that lies in the requested part.
type LogLine struct {
	// Stream is the stream of the line: stdout or stderr. The value is both if only the replicated end of the output
	// remains.
	Stream string `json:"stream"`
	// Offset is the position of the line in its stream, in bytes.
	Offset int64 `json:"offset"`
	// Time is the time by which the line had been printed, according to its node's clock. It is usually accurate to 100
	// ms.
	Time model.Time `json:"time"`
	// Text is the content of the line, including its line break. Without a line break, the line continues in the next
	// part of its stream.
	Text string `json:"text"`
	// Excerpt is true if a search has returned only the part of a long line around its first match.
	Excerpt bool `json:"excerpt,omitempty"`
}

// LogRange describes which bytes of an output stream a response covers.
type LogRange struct {
	// Stream is the name of the stream: stdout or stderr. The value is both if only the replicated end of the output
	// remains.
	Stream string `json:"stream"`
	// Offset is the byte offset at which this part begins.
	Offset int64 `json:"offset"`
	// Next is the byte offset at which the next part begins.
	Next int64 `json:"next"`
	// First is the offset of the first byte that is still stored.
	First int64 `json:"first"`
	// Size is the number of bytes that have been written to the stream so far.
	Size int64 `json:"size"`
}
