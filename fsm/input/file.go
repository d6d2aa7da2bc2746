package input

import (
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
)

// ReadFile returns at most the first limit bytes of a file. To detect a file that is too large, ask for one byte more
// than is allowed. Errors are of type [*fs.PathError].
func ReadFile(path string, limit int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, limit))
}

// WithoutPath removes the operation and the path from an error of package os, for a message that already names the file.
func WithoutPath(err error) error {
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		return failed.Err
	}
	return err
}

// WithoutURL removes the method and the URL, which may contain a secret, from an error of package http or url.
func WithoutURL(err error) error {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return failed.Err
	}
	return err
}
