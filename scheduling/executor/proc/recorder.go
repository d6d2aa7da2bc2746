package proc

import "cmp"

// Recorders makes a [Recorder] for each attempt whose output does not come from a process of this node.
type Recorders struct{ room *room }

// NewRecorders returns a Recorders whose output leaves space free for the Raft log on the file system of root.
func NewRecorders(root string) *Recorders { return &Recorders{room: &room{path: root}} }

// Recorder stores output in the same form, and within the same limits, as the output of a process. It is not safe for
// concurrent use.
type Recorder struct{ out *output }

// New returns a recorder for an output directory that is empty or does not exist. A limit of 0 means the default. The
// secrets are masked before anything is stored.
func (r *Recorders) New(dir string, limit int64, secrets []string) *Recorder {
	out := newOutput(dir, max(cmp.Or(limit, DefaultOutputLimit), MinOutputLimit), r.room)
	out.masking = newMasking(&StartRequest{Secrets: secrets})
	return &Recorder{out}
}

// Hide makes the recorder store a notice instead of the output. Call it before the first write.
func (r *Recorder) Hide() { r.out.masking = newMasking(&StartRequest{Sensitive: true}) }

// Pack makes the recorder keep short output in a single file instead of a directory. Call it before the first write.
func (r *Recorder) Pack() { r.out.beginPack() }

// Write appends text to standard output. A failure to store it is reported by MissingOutputReason and Finish.
func (r *Recorder) Write(text string) { r.WriteBytes([]byte(text)) }

// WriteBytes is like Write. It does not keep p.
func (r *Recorder) WriteBytes(p []byte) { r.out.write(&r.out.out, p) }

// MissingOutputReason returns why some of the text could not be stored, or "" if all of it was.
func (r *Recorder) MissingOutputReason() string {
	if why := r.out.unstored.Load(); why != nil {
		return *why
	}
	return ""
}

// Finish closes the files, and sets the fields of a result that describe the output.
func (r *Recorder) Finish(result *Result) { r.out.finish(result) }
