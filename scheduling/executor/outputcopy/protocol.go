package outputcopy

import (
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// Limits of one request.
const (
	maxAttempts = 256
	maxData     = 1 << 20
	// maxOffset is more than any task can print.
	maxOffset = 1 << 53
	// maxFiles is more than the segments of one attempt and their times.
	maxFiles = 20
)

// maxFileName is the longest name that Linux file systems allow.
const maxFileName = 255

// Name identifies the output of one attempt.
type Name outputfs.Attempt

// String returns the name as it is used for a directory or an object.
func (n Name) String() string { return outputfs.Attempt(n).Name() }

// ParseName is the inverse of [Name.String].
func ParseName(text string) (Name, bool) {
	a, ok := outputfs.ParseName(text)
	return Name(a), ok && Name(a).valid()
}

// valid reports whether the name is safe as an element of a path.
func (n Name) valid() bool {
	return model.CheckID(n.RunID) == nil && !strings.Contains(n.RunID, ".") && model.CheckLoggedName(n.Task) == nil &&
		n.Shard >= 0 && n.Attempt > 0 && len(n.String()) <= maxFileName
}

// Request offers the output of some attempts, and may carry parts of it.
type Request struct {
	// Applied is the log index of the sender's state. A router whose replica is older cannot judge the request.
	Applied uint64  `json:"applied"`
	Offers  []Offer `json:"offers"`
}

// Offer describes the output of one attempt.
type Offer struct {
	Name Name `json:"name"`
	// Complete is true if the attempt has ended, so that the files no longer change.
	Complete bool `json:"complete,omitempty"`
	// Recheck is true if the output was probably copied before. It is not needed again if the store may have it.
	Recheck bool   `json:"recheck,omitempty"`
	Files   []File `json:"files"`
}

// File is a file of an attempt's output directory.
type File struct {
	Name string `json:"name"`
	Size int64  `json:"size"`
	// Modified is in Unix milliseconds. It dates the last lines of a segment.
	Modified int64 `json:"modified"`
	// Data are bytes of the file from Offset on. A holder ignores them unless its copy of the file ends at Offset.
	Offset int64  `json:"offset,omitempty"`
	Data   []byte `json:"data,omitempty"`
}

// Response has a receipt for each offer of a request, in the same order.
type Response struct {
	Receipts []Receipt `json:"receipts"`
	// WithoutHolder counts the offers that are done only because no server can hold them.
	WithoutHolder int `json:"without_holder,omitempty"`
	// TooLarge counts the offers that are done only because they do not fit the holder's budget.
	TooLarge int `json:"too_large,omitempty"`
	// Pause asks the sender to wait before its next request, because the holder is at the limit of its rate or its budget.
	Pause time.Duration `json:"pause,omitempty"`
}

// Receipt says what is still needed of an offer.
type Receipt struct {
	// Done is true if nothing more is needed: the holder has all offered bytes, or no copy is wanted.
	Done bool `json:"done,omitempty"`
	// Have holds the sizes of the holder's files, by name.
	Have map[string]int64 `json:"have,omitempty"`
}

// size returns the total size of the offered files.
func (o *Offer) size() (bytes int64) {
	for i := range o.Files {
		bytes += o.Files[i].Size
	}
	return bytes
}

// modified returns when the attempt last printed.
func (o *Offer) modified() time.Time {
	var last int64
	for i := range o.Files {
		last = max(last, o.Files[i].Modified)
	}
	return time.UnixMilli(last)
}

// missing returns how many of the offered bytes a holder lacks.
func (o *Offer) missing(have map[string]int64) (bytes int64) {
	for i := range o.Files {
		bytes += max(o.Files[i].Size-have[o.Files[i].Name], 0)
	}
	return bytes
}

// carried returns how many bytes of data the offer carries.
func (o *Offer) carried() (bytes int) {
	for i := range o.Files {
		bytes += len(o.Files[i].Data)
	}
	return bytes
}

// check validates everything that becomes a path, an offset or a size.
func (r *Request) check() error {
	if len(r.Offers) > maxAttempts {
		return fmt.Errorf("%w: the request has %d attempts, at most %d are allowed", model.ErrInvalid, len(r.Offers), maxAttempts)
	}
	data := 0
	for i := range r.Offers {
		o := &r.Offers[i]
		if !o.Name.valid() || len(o.Files) > maxFiles {
			return fmt.Errorf("%w: attempt %.200q has an invalid name or more than %d files", model.ErrInvalid, o.Name, maxFiles)
		}
		for _, f := range o.Files {
			parsed, ok := proc.ParseOutputFile(f.Name)
			if !ok || parsed.Start > maxOffset || f.Size < 0 || f.Size > model.MaxOutputLimit || f.Offset < 0 || f.Offset > f.Size-int64(len(f.Data)) {
				return fmt.Errorf("%w: file %.64q of attempt %s has an invalid name or size", model.ErrInvalid, f.Name, o.Name)
			}
		}
		data += o.carried()
	}
	if data > maxData {
		return fmt.Errorf("%w: the request has %d bytes of output, at most %d are allowed", model.ErrInvalid, data, maxData)
	}
	return nil
}
