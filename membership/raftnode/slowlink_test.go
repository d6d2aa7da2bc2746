package raftnode

import (
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

func TestTheDeadlineOfALargeRequestFollowsItsProgress(t *testing.T) {
	const size = 1 << 20
	for _, tc := range []struct {
		name   string
		pause  time.Duration // before each 32 KiB that the link carries
		breaks int           // after so many bytes
		want   error
		within time.Duration
	}{
		{"a slow link", time.Second, size, nil, time.Minute},
		{"a dead link", 0, 0, os.ErrDeadlineExceeded, transportTimeout},
		{"a fast link that breaks", 0, size / 2, os.ErrDeadlineExceeded, maxProgressTime},
	} {
		t.Run(tc.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				near, far := net.Pipe()
				defer near.Close()
				go func() {
					for read := 0; read < tc.breaks; read += 32 << 10 {
						time.Sleep(tc.pause)
						if _, err := io.CopyN(io.Discard, far, 32<<10); err != nil {
							return
						}
					}
				}()
				conn, began := &progressConn{Conn: near}, time.Now()
				if err := conn.SetDeadline(began.Add(transportTimeout)); err != nil {
					t.Fatal(err)
				}
				if n, err := conn.Write(make([]byte, size)); !errors.Is(err, tc.want) || n != tc.breaks || time.Since(began) > tc.within {
					t.Errorf("%d bytes after %s: %v", n, time.Since(began), err)
				}
			})
		})
	}
}
