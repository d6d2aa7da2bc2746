package relay

import (
	"encoding/json"
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

func TestTheProgressOfAWorkerIsBounded(t *testing.T) {
	bad := model.AttemptProgress{
		Attempt:  model.AttemptRef{RunID: "run", Task: "main"},
		Progress: model.Progress{Percent: math.NaN(), Message: "\x1b[2J" + strings.Repeat("x", 10_000)},
	}
	all := slices.Repeat([]model.AttemptProgress{bad}, 1000)
	all[0].Attempt.Task = strings.Repeat("x", 10_000)
	trusted := trustedProgress(all)
	encoded, err := json.Marshal(trusted)
	if err != nil || len(trusted) != model.MaxHeartbeatProgress-1 || len(encoded) > 8<<10 || strings.Contains(string(encoded), `\u001b`) {
		t.Errorf("%d entries in %d bytes, error %v", len(trusted), len(encoded), err)
	}
}

func TestQueriesAreBoundedAndIgnoreUnexpectedResults(t *testing.T) {
	var q queries
	q.deliver(wire.ActivityResult{Number: 1})
	number, results, _ := q.add()
	q.deliver(wire.ActivityResult{Number: number, Error: "first"})
	q.deliver(wire.ActivityResult{Number: number, Error: "second"})
	if r := <-results; r.Error != "first" {
		t.Errorf("result: %+v", r)
	}
	var err error
	for range maxQueries {
		_, _, err = q.add()
	}
	q.remove(number)
	if _, _, again := q.add(); !errors.Is(err, errTooManyQueries) || again != nil {
		t.Errorf("at the limit: %v; below it: %v", err, again)
	}
}
