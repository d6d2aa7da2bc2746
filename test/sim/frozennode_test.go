package sim

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestRequestsForAFrozenNodeEnd sends each kind of request that one node passes to another, right after that other
// node has frozen. Its connections stay open, so only its silence can end the request.
func TestRequestsForAFrozenNodeEnd(t *testing.T) {
	const runID = "01MAVCFQWHY28BFQJ9M6HWHPX4"
	type scene struct {
		client *api.Client
		node   string
		opened io.Reader // the node's log, opened before it froze
	}
	readLogs := func(ctx context.Context, s scene) error {
		_, err := s.client.Logs(ctx, runID, api.LogQuery{})
		return err
	}
	for name, tc := range map[string]struct {
		leader  bool // the leader freezes
		request func(context.Context, scene) error
	}{
		"logs": {request: readLogs},
		"logs of many shards": {request: func(ctx context.Context, s scene) (err error) {
			for range 50 {
				err = readLogs(ctx, s)
			}
			return err
		}},
		"monitor": {request: func(ctx context.Context, s scene) error {
			_, err := s.client.Monitor(ctx, api.MonitorQuery{Node: s.node})
			return err
		}},
		"a monitor that is running": {request: func(_ context.Context, s scene) error {
			_, err := io.Copy(io.Discard, s.opened)
			return err
		}},
		"a write": {leader: true, request: func(ctx context.Context, s scene) error {
			_, err := s.client.PutSettings(ctx, api.PutSettings{})
			return err
		}},
		"a backup": {leader: true, request: func(ctx context.Context, s scene) error {
			_, err := s.client.Backup(ctx, false)
			return err
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: time.Hour} }})
				asked, frozen := c.followers()[0], c.followers()[1]
				if tc.leader {
					frozen = c.Leader()
				}
				job := manualJob("long", func(*model.Task) {})
				job.Constraints = []model.Constraint{{Attribute: "name", Operator: "=", Value: frozen.Name}}
				c.Apply(job)
				c.startManual("long", runID)
				c.Run(5 * time.Second)
				clients := newClients(c)
				defer clients.close()
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				opened, err := clients.apis[asked.Name].Monitor(ctx, api.MonitorQuery{Node: frozen.Name})
				if err != nil {
					t.Fatal(err)
				}
				defer opened.Close()

				frozen.Freeze()
				defer frozen.Thaw()
				began := time.Now()
				err = tc.request(ctx, scene{clients.apis[asked.Name], frozen.Name, opened})
				// A write that was not delivered goes to the next leader. Every other request fails.
				if took := time.Since(began); took >= 5*time.Second || err == nil && !tc.leader || err != nil && !api.Temporary(err) {
					t.Errorf("after %s: %v", took, err)
				}
			})
		})
	}
}
