package pipeline

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// pipedAnswer is an answer to a client at the other end of a pipe, which holds nothing.
type pipedAnswer struct{ net.Conn }

func (pipedAnswer) Header() http.Header { return http.Header{} }
func (pipedAnswer) WriteHeader(int)     {}

// answerTo writes size bytes to a client that takes 64 KiB per pause, and returns how
// many it got and how long it took.
func answerTo(u *unsent, size int, pause time.Duration) (int, time.Duration) {
	server, client := net.Pipe()
	gone := make(chan struct{})
	go func() {
		defer close(gone)
		defer client.Close()
		for {
			<-time.After(pause)
			if _, err := io.CopyN(io.Discard, client, 64<<10); err != nil {
				return
			}
		}
	}()
	began := time.Now()
	n, _ := newStallWriter(pipedAnswer{server}, limits.ReadStall, u).Write(make([]byte, size))
	took := time.Since(began)
	server.Close()
	<-gone
	return n, took
}

// TestWhoReadsGetsAll: of large answers, more than may wait together, none is broken off
// whose client reads.
func TestWhoReadsGetsAll(t *testing.T) {
	for name, size := range map[string]int{"many": maxUnsent / 4, "each too large": maxUnsent + 1} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				answers := newUnsent(maxUnsent)
				var clients sync.WaitGroup
				for range 6 {
					clients.Go(func() {
						if n, _ := answerTo(answers, size, 20*time.Millisecond); n != size {
							t.Errorf("%d bytes of %d", n, size)
						}
					})
					<-time.After(100 * time.Millisecond)
				}
				if !answers.crowded.Load() {
					t.Error("there was room for all")
				}
				clients.Wait()
				if answers.total != 0 || answers.crowded.Load() || len(answers.answers) != 0 {
					t.Errorf("%d bytes are left", answers.total)
				}
			})
		})
	}
}

// TestCrowdedStall: who stands still is let go sooner where others need the room, which
// large pages wait for.
func TestCrowdedStall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := &Pipeline{unsent: newUnsent(maxUnsent), Limits: &limits.Limits{Large: limits.NewSlots(1)}}
		page := httptest.NewRequest("GET", "/v1/runs?per_page=10000", nil)
		turn := func() time.Duration {
			began := time.Now()
			release, err := a.admitPage(page, block{})
			if err != nil {
				t.Fatal(err)
			}
			release()
			return time.Since(began)
		}
		var clients sync.WaitGroup
		stall := func(size int, want time.Duration) {
			clients.Go(func() {
				if n, took := answerTo(a.unsent, size, time.Hour); n != 0 || took != want {
					t.Errorf("%d bytes, broken off after %s, want %s", n, took, want)
				}
			})
			synctest.Wait()
		}
		stall(maxUnsent, limits.ReadStall)
		if took := turn(); took != 0 {
			t.Errorf("a page waited %s without need", took)
		}
		clients.Wait()

		stall(maxUnsent, crowdedStall) // with what comes next
		<-time.After(crowdedStall / 2)
		stall(maxUnsent/2, limits.ReadStall) // there is room once the first is gone
		stall(stallPiece, limits.ReadStall)  // takes none
		if took := turn(); took != crowdedStall/2 {
			t.Errorf("a page waited %s for room", took)
		}
		clients.Wait()
	})
}
