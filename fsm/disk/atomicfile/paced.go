package atomicfile

import (
	"io"
	"os"
)

// paceBytes is how much a paced writer leaves unflushed.
const paceBytes = 8 << 20

type pacedWriter struct {
	file      *os.File
	unflushed int
}

// NewPacedWriter returns a writer for a large file that flushes it to disk every few megabytes. Flushing gigabytes at
// once would delay the writes of the Raft log on the same disk by seconds.
func NewPacedWriter(f *os.File) io.Writer { return &pacedWriter{file: f} }

func (w *pacedWriter) Write(p []byte) (int, error) {
	n, err := w.file.Write(p)
	w.unflushed += n
	if err == nil && w.unflushed >= paceBytes {
		w.unflushed, err = 0, w.file.Sync()
	}
	return n, err
}
