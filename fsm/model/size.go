package model

import (
	"fmt"
	"sync"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// sizeCounter is an encoder that counts its output instead of keeping it.
type sizeCounter struct {
	encoder     *codec.Encoder
	size, limit int
}

var sizeCounters = sync.Pool{New: func() any { return &sizeCounter{encoder: codec.NewEncoder(nil, Msgpack)} }}

func (c *sizeCounter) add(n int) (int, error) {
	c.size += n
	if c.size > c.limit {
		return 0, ErrTooLarge
	}
	return n, nil
}

func (c *sizeCounter) Write(p []byte) (int, error)       { return c.add(len(p)) }
func (c *sizeCounter) WriteString(s string) (int, error) { return c.add(len(s)) }

func (c *sizeCounter) WriteByte(byte) error {
	_, err := c.add(1)
	return err
}

// SizeUpTo returns the length of what Marshal would return. If that exceeds the limit, it returns some larger number than
// the limit instead. Use it for input whose size is unchecked: many tasks can share one string, so a small value can have
// an encoding of gigabytes.
func SizeUpTo(v any, limit int) int {
	c := sizeCounters.Get().(*sizeCounter)
	defer sizeCounters.Put(c)
	c.size, c.limit = 0, limit
	c.encoder.Reset(c)
	if err := c.encoder.Encode(v); err != nil && c.size <= limit {
		panic(fmt.Sprintf("fsm: encoding %T: %v", v, err)) // as in Marshal
	}
	return c.size
}

// JobTooLarge returns the error for a job that exceeds MaxSpecBytes.
func JobTooLarge() *FieldError {
	return &FieldError{Path: "job", Summary: "Job too large", Message: fmt.Sprintf(
		"a job may take at most %d bytes when it is stored, and this one takes more. Each task has its own copy of the env, "+
			"shell and template that it inherits: split the job, or move large values into a file block", MaxSpecBytes)}
}
