package relay

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// Claim takes a tenth of an interval.
func (s *scene) Claim(_ context.Context, claims []fsm.Claim) error {
	s.locked(func() { s.claims = append(s.claims, claims) })
	<-time.After(interval / 10)
	return nil
}

// armAhead arms the next fire of a new job on a worker.
func (s *scene) armAhead(job string, c *client) model.AttemptRef {
	spec, due := fsmtest.Spec(job), now.Add(model.Duration(5*time.Second))
	spec.Schedules = []model.Schedule{{Every: model.Duration(time.Hour)}}
	s.Do(model.OpPutJobs, model.PutJobs{At: now, Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{due}}}})
	s.Do(model.OpDecideFires, fsm.DecideFires{At: now, Decisions: []fsm.FireDecision{{
		Job: spec.Key(), Version: 1, Instant: due, Next: due.Add(model.Duration(time.Hour)), Arm: &fsm.Placement{Node: c.id, Incarnation: 1},
	}}})
	v := s.Store.Read()
	return v.Shard(v.Fire(spec.Key(), due).RunID, spec.Tasks[0].Name, 0).Ref()
}

func (c *client) claim(attempts ...model.AttemptRef) {
	c.Send(wire.KindRequest, wire.Request{Operation: wire.OpClaim, Body: must(json.Marshal(attempts))})
}

func TestAWorkerClaimsOnlyItsOwnAttempts(t *testing.T) {
	play(t, func(s *scene) {
		a, b := s.connect("a"), s.connect("b")
		own, foreign := s.armAhead("own", a), s.armAhead("foreign", b)
		a.claim(own, foreign, own, model.AttemptRef{RunID: "unknown"})
		pass(interval)
		s.locked(func() {
			if diff := cmp.Diff([][]fsm.Claim{{{AttemptRef: own, Node: a.id, Incarnation: 1}}}, s.claims); diff != "" {
				t.Error(diff)
			}
		})
	})
}

func TestClaimsOfSeveralWorkersShareACall(t *testing.T) {
	play(t, func(s *scene) {
		const workers = 10
		attempts := map[*client]model.AttemptRef{}
		for i := range workers {
			c := s.connect(fmt.Sprint("w", i))
			attempts[c] = s.armAhead(fmt.Sprint("job", i), c)
		}
		for c, ref := range attempts {
			c.claim(ref)
		}
		for c := range attempts {
			if got := take[wire.Response](c, wire.KindResponse); len(got) != 1 || got[0].Error != "" {
				t.Errorf("the responses are %+v", got)
			}
		}
		s.locked(func() {
			total := 0
			for _, call := range s.claims {
				total += len(call)
			}
			if len(s.claims) > 2 || total != workers {
				t.Errorf("%d claims were forwarded in %d calls", total, len(s.claims))
			}
		})
	})
}
