package render

import (
	"fmt"
	"io"
	"sync"
	"time"
)

// progressEvery is the interval between redraws, and the delay of the first. A quick operation thus shows nothing.
const progressEvery = 250 * time.Millisecond

// Progress shows the state and the duration of a long operation on one line of a terminal, which it updates in place.
// It writes nothing to a file or a pipe. Its methods are safe for concurrent use.
type Progress struct {
	out     io.Writer
	started time.Time
	stop    func()

	mu   sync.Mutex
	text string
	// drawn is set while the line is visible, and midLine while other output has left a line unfinished.
	drawn, midLine bool
}

// StartProgress starts to show progress on out. The caller must call Stop.
func StartProgress(out io.Writer, text string) *Progress {
	p := &Progress{out: out, started: time.Now(), text: text, stop: func() {}}
	if !ScreenOf(out).Terminal() {
		return p
	}
	stopping, stopped := make(chan struct{}), make(chan struct{})
	p.stop = sync.OnceFunc(func() { close(stopping); <-stopped })
	go func() {
		defer close(stopped)
		for {
			select {
			case <-stopping:
				return
			case <-time.After(progressEvery):
				p.draw()
			}
		}
	}()
	return p
}

// Set replaces the description of the operation's state.
func (p *Progress) Set(format string, args ...any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.text = fmt.Sprintf(format, args...)
}

// Stop removes the line. It may be called more than once.
func (p *Progress) Stop() {
	p.stop()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.erase()
}

func (p *Progress) draw() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.midLine {
		return
	}
	line := fmt.Sprintf("[%s] %s", Span(time.Since(p.started).Truncate(time.Second)), Clean(p.text))
	// The last column stays empty, because a line that wraps cannot be erased.
	_, _ = io.WriteString(p.out, "\r"+eraseLine+Cut(line, ScreenOf(p.out).Width-1))
	p.drawn = true
}

func (p *Progress) erase() {
	if p.drawn {
		_, _ = io.WriteString(p.out, "\r"+eraseLine)
		p.drawn = false
	}
}

// Around returns a writer for other output that may go to the same terminal. It removes the line before each write.
func (p *Progress) Around(w io.Writer) io.Writer { return aroundProgress{p, w} }

type aroundProgress struct {
	progress *Progress
	w        io.Writer
}

func (a aroundProgress) Write(b []byte) (int, error) {
	p := a.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.erase(); len(b) > 0 {
		p.midLine = b[len(b)-1] != '\n'
	}
	return a.w.Write(b)
}

// underlying returns the writer to which w passes its output, if w comes from [Progress.Around], and otherwise w.
func underlying(w io.Writer) io.Writer {
	if a, ok := w.(aroundProgress); ok {
		return underlying(a.w)
	}
	return w
}
