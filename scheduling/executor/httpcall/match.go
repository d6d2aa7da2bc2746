package httpcall

import (
	"bufio"
	"context"
	"io"
	"regexp"
)

// matchChunk is the number of bytes that are matched between two checks of the context.
const matchChunk = 512

// copyAndMatch copies a whole body, and reports whether a valid pattern matches a part of it. Its memory does not
// depend on the size of the body.
func copyAndMatch(ctx context.Context, to io.Writer, body io.Reader, pattern string) (size int64, matched bool, err error) {
	if pattern == "" {
		size, err = io.Copy(to, body)
		return size, true, err
	}
	source := &matchSource{stopped: ctx.Err, body: bufio.NewReader(io.TeeReader(body, to))}
	matched = regexp.MustCompile(pattern).MatchReader(bufio.NewReaderSize(source, matchChunk))
	_, err = io.Copy(io.Discard, source)
	return source.size, matched, err
}

// matchSource counts the bytes of a body. It repeats the first error, because package regexp treats any error as the
// end of the text.
type matchSource struct {
	stopped func() error
	body    io.Reader
	size    int64
	err     error
}

func (s *matchSource) Read(p []byte) (n int, err error) {
	if s.err == nil {
		s.err = s.stopped()
	}
	if s.err == nil {
		n, s.err = s.body.Read(p)
		s.size += int64(n)
	}
	return n, s.err
}
