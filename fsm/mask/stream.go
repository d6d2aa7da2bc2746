package mask

import "sync"

// Stream masks a text that arrives in pieces. The result is the same as that of [Set.Text] for the whole text, wherever
// the pieces were cut. A Stream is not safe for concurrent use.
type Stream struct {
	set *Set
	// held is the end of the input so far, which may be the beginning of a secret.
	held []byte
	// covered is how many bytes of held are already represented by a marker.
	covered int
	// open is true if the output ends with a marker, which a directly following secret shares.
	open  bool
	found bool
}

// Stream returns a new stream. The set must not be nil.
func (s *Set) Stream() *Stream { return &Stream{set: s} }

// buffers are held only during a call, so that idle streams take no memory.
var buffers = sync.Pool{New: func() any { return new([]byte) }}

// Write masks the next piece, and calls emit at most once with the bytes that are certain. It holds back fewer than
// [MaxPattern] bytes. emit must not keep its argument.
func (s *Stream) Write(piece []byte, emit func([]byte)) {
	if len(s.held) > 0 {
		joined := buffers.Get().(*[]byte)
		defer buffers.Put(joined)
		*joined = append(append((*joined)[:0], s.held...), piece...)
		piece = *joined
	}
	s.release(piece, len(piece)-s.set.index().unfinished(piece), emit)
}

// Flush emits the bytes that were held back. Call it at the end of the text.
func (s *Stream) Flush(emit func([]byte)) {
	if len(s.held) > 0 {
		s.release(s.held, len(s.held), emit)
	}
}

// Found reports whether the stream has masked anything.
func (s *Stream) Found() bool { return s.found }

// release emits text up to cut, and holds back the rest.
func (s *Stream) release(text []byte, cut int, emit func([]byte)) {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	out, done := (*buffer)[:0], s.covered
	for start, end := range s.set.index().matches(text) {
		if start >= cut {
			break
		}
		if start > done || !s.open {
			out = append(append(out, text[done:start]...), Marker...)
		}
		done, s.open, s.found = max(done, end), true, true
	}
	rest := text[done:max(done, cut)]
	s.open = s.open && len(rest) == 0
	if len(out) > 0 { // otherwise nothing is copied
		*buffer = append(out, rest...)
		rest = *buffer
	}
	if len(rest) > 0 {
		emit(rest)
	}
	s.held, s.covered = append(s.held[:0], text[cut:]...), max(done-cut, 0)
}
