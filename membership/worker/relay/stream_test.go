package relay

import (
	"errors"
	"strconv"
	"testing"

	"github.com/rota-scheduler/rota/membership/worker/wire"
)

func TestStreamIsClaimedOnceByItsWorker(t *testing.T) {
	var all streams
	s := &stream{node: "w1"}
	id, err := all.request(s)
	if err != nil {
		t.Fatal(err)
	}
	if all.claim(id, "w2") != nil || all.claim("other", "w1") != nil {
		t.Error("the stream was given to another worker, or for another ID")
	}
	if all.claim(id, "w1") != s {
		t.Error("the stream was not given to its worker")
	}
	if all.claim(id, "w1") != nil {
		t.Error("the stream was given twice")
	}
}

func TestStreamsAreLimited(t *testing.T) {
	var all streams
	var last string
	for i := range maxStreams {
		node := strconv.Itoa(i / wire.MaxStreams)
		id, err := all.request(&stream{node: node})
		if err != nil {
			t.Fatal(err)
		}
		if i == wire.MaxStreams-1 {
			last = id
			if _, err := all.request(&stream{node: node}); !errors.Is(err, ErrTooManyStreams) {
				t.Errorf("above the worker's limit: %v", err)
			}
		}
	}
	if _, err := all.request(&stream{node: "new"}); !errors.Is(err, ErrTooManyStreams) {
		t.Errorf("above the server's limit: %v", err)
	}
	all.release(last, "0")
	if _, err := all.request(&stream{node: "0"}); err != nil {
		t.Errorf("after a release: %v", err)
	}
}
