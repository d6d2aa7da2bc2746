package api

import "github.com/rota-scheduler/rota/fsm/model"

// Headers of a part of a log, in bytes.
const (
	// HeaderLogSize is how much has been printed so far to the streams that were asked for.
	HeaderLogSize = "X-Rota-Log-Size"
	// HeaderLogOffset is where the text of one stream begins: behind the offset that was asked for if that is gone.
	HeaderLogOffset = "X-Rota-Log-Offset"
)

// HeaderLogSelected confirms that lines, since and grep were applied. An older agent ignores these parameters.
const HeaderLogSelected = "X-Rota-Log-Selected"

// LogLines is a part of an attempt's output, as format=lines answers it.
type LogLines struct {
	// Lines are in the order of their times.
	Lines   []LogLine  `json:"lines"`
	Streams []LogRange `json:"streams"`
}

// LogLine is a line, or as much of it as the part has.
type LogLine struct {
	// Stream is stdout or stderr; both, where only the replicated end of the output is left.
	Stream string `json:"stream"`
	Offset int64  `json:"offset"`
	// Time is when it had been printed at the latest, by its node's clock: as a rule within 100 ms.
	Time model.Time `json:"time"`
	// Text ends with the line break. Without one, the line goes on in the next part of its stream.
	Text string `json:"text"`
	// Excerpt is true if a search has returned only the part of a long line around its first match.
	Excerpt bool `json:"excerpt,omitempty"`
}

// LogRange says which bytes of a stream an answer has.
type LogRange struct {
	Stream string `json:"stream"`
	// Offset is where they begin, Next where the next part does.
	Offset int64 `json:"offset"`
	Next   int64 `json:"next"`
	// First is the first byte that is still kept, Size the end so far.
	First int64 `json:"first"`
	Size  int64 `json:"size"`
}
