package replicas

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestJudgeDigests(t *testing.T) {
	for name, test := range map[string]struct {
		digests  map[string]string
		asked    int
		majority bool
		stop     string
	}{
		"all equal":               {map[string]string{"a": "1", "b": "1", "c": "1"}, 3, true, ""},
		"one is odd":              {map[string]string{"a": "1", "b": "2", "c": "1"}, 3, true, "b"},
		"two are odd, one stops":  {map[string]string{"a": "2", "b": "1", "c": "3", "d": "1", "e": "1"}, 5, true, "a"},
		"one against one":         {map[string]string{"a": "1", "b": "2"}, 2, false, ""},
		"each has its own":        {map[string]string{"a": "1", "b": "2", "c": "3"}, 3, false, ""},
		"most gave no answer":     {map[string]string{"a": "1", "b": "1", "c": "2"}, 5, false, ""},
		"half of the nodes agree": {map[string]string{"a": "1", "b": "1", "c": "2"}, 4, false, ""},
		"nobody answered":         {nil, 3, false, ""},
	} {
		v := judgeDigests(7, test.digests, test.asked)
		if v.Majority != test.majority || v.Stop != test.stop || v.Index != 7 {
			t.Errorf("%s: %+v", name, v)
		}
	}
	v := judgeDigests(7, map[string]string{"a": "2", "b": "1", "c": "1"}, 3)
	if diff := cmp.Diff([][]string{{"b", "c"}, {"a"}}, v.Groups); diff != "" {
		t.Error(diff)
	}
}

// TestQuarantine: a node whose state was found to be wrong does not start on it again.
func TestQuarantine(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "raft")
	failed := make(chan error, 1)
	c := NewComparer(Config{
		Self: model.Node{ID: "a"}, Logger: slog.New(slog.DiscardHandler), Store: fsm.NewStore(nil),
		RaftDir: dir, Fail: func(err error) { failed <- err },
	})
	if err := errors.Join(os.Mkdir(dir, 0o700), CheckQuarantine(dir)); err != nil {
		t.Fatal(err)
	}
	c.TakeVerdict(judgeDigests(7, map[string]string{"a": "2", "b": "1", "c": "1"}, 3))
	for when, err := range map[string]error{"at once": <-failed, "at the next start": CheckQuarantine(dir)} {
		if !errors.Is(err, ErrStateDiffers) || !strings.Contains(err.Error(), "move "+dir+" aside") {
			t.Errorf("%s: %v", when, err)
		}
	}
	if err := os.Rename(dir, dir+"-kept"); err != nil {
		t.Fatal(err)
	}
	if err := CheckQuarantine(dir); err != nil {
		t.Errorf("with the state moved away: %v", err)
	}
}

// TestThrottled: a long calculation takes a tenth of the time, and ends with its caller.
func TestThrottled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		began, pause := time.Now(), throttled(ctx)
		for range 10 {
			<-time.After(time.Millisecond) // the work
			if err := pause(); err != nil {
				t.Fatal(err)
			}
		}
		if took := time.Since(began); took != 100*time.Millisecond {
			t.Errorf("10 ms of work took %s", took)
		}
		cancel()
		<-time.After(time.Millisecond) // as long as the work takes, the pause is not over at once
		if err := pause(); !errors.Is(err, context.Canceled) {
			t.Errorf("after its caller has gone: %v", err)
		}
	})
}
