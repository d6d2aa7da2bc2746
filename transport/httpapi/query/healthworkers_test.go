package query

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestLostWorkersAreSummarised(t *testing.T) {
	h := Health{View: fsmtest.New(t).Store.Read(), Now: 100e9, Leader: "n1", Peers: []Peer{{ID: "n1", Name: "n1", Voter: true}}, Nodes: []api.Node{
		{Node: model.Node{ID: "n1", Name: "n1", Status: model.NodeReady}, Health: string(model.HealthOK), Measured: &api.NodeLoad{}},
	}}
	add := func(region string, status model.NodeStatus, count int) {
		for range count {
			h.Nodes = append(h.Nodes, api.Node{Node: model.Node{Name: fmt.Sprint("w", len(h.Nodes)), Worker: true, Region: region, Status: status}})
		}
	}
	add("x", model.NodeSuspect, 500)
	add("y", model.NodeDown, 1)
	add("y", model.NodeReady, 9)
	got := h.Check()
	const summary = "501 nodes are unhealthy; 500 of 500 workers in region x are unreachable: w1, w2, w3 and 497 more"
	if problems := got.Findings[0].Problems; got.Summary != summary || got.Quorum.Reachable != 1 || got.Quorum.Voters != 1 ||
		len(problems) != 2 || problems[1].Text != "1 of 10 workers in region y is unreachable: w501" {
		t.Errorf("health: %+v", got)
	}
	if found, _ := h.Conditions(); len(found) != 2 || found[0].Subject != "workers/x" || found[1].Subject != "w501" {
		t.Errorf("conditions: %+v", found)
	}
}

// workerFaults has a function that gives a worker the problem, for each event.
var workerFaults = map[string]func(*api.Node){
	model.EventNodeLost: func(n *api.Node) { n.Status, n.Measured = model.NodeDown, nil },
	model.EventClockOff: func(n *api.Node) { n.Measured.ClockOffset = 5e9 },
	model.EventDiskFull: func(n *api.Node) { n.Measured.DiskNearlyFull = true },
	model.EventNodeFaulty: func(n *api.Node) {
		n.Status, n.SetStatus, n.Fault = model.NodeFaulty, model.NodeFaulty, &model.NodeFault{Reason: "cannot start /srv/payroll"}
	},
}

// healthWith returns a cluster in which six of fifteen servers and all workers have a fault.
func healthWith(s *fsmtest.State, fault func(*api.Node), regions, workersEach int) *Health {
	h := &Health{View: s.Store.Read(), Now: 100e9}
	add := func(n model.Node) *api.Node {
		n.Status = model.NodeReady
		h.Nodes = append(h.Nodes, api.Node{Node: n, SetStatus: n.Status, Measured: &api.NodeLoad{}})
		return &h.Nodes[len(h.Nodes)-1]
	}
	for i := range 15 {
		if n := add(model.Node{Name: fmt.Sprint("n", i)}); i < 6 {
			fault(n)
		}
	}
	for i := range regions * workersEach {
		fault(add(model.Node{Name: fmt.Sprint("w", i), Worker: true, Region: fmt.Sprint("r", i%regions)}))
	}
	return h
}

func subjectsOf(h *Health, event string) string {
	var subjects []string
	found, _ := h.Conditions()
	for _, c := range found {
		if c.Event == event {
			subjects = append(subjects, c.Subject)
		}
	}
	return strings.Join(subjects, " ")
}

func TestAlertsAboutWorkersAreBounded(t *testing.T) {
	const servers = "n0 n1 n2 n3 n4 n5 "
	for event, fault := range workerFaults {
		for _, tc := range []struct {
			regions, workersEach int
			want, text           string
		}{
			{1, 5, "w0 w1 w2 w3 w4", "node w4 "},
			{2, 1000, "workers/r0 workers/r1", "^1000 of 1000 workers in region r1 [a-z ]+: w1, w3, w5 and 997 more$"},
			{400, 5, "workers/*", "^2000 of 2000 workers in 400 regions [a-z ]+: w0, w1, w10 and 1997 more$"},
			{200, 10, "workers/*", "in 200 regions"},
		} {
			h := healthWith(fsmtest.New(t), fault, tc.regions, tc.workersEach)
			if got := subjectsOf(h, event); got != servers+tc.want {
				t.Errorf("%s for %d workers in each of %d regions: got the subjects %.100q, want %q", event, tc.workersEach, tc.regions, got, servers+tc.want)
			}
			if found, _ := h.Conditions(); !regexp.MustCompile(tc.text).MatchString(found[len(found)-1].Text) {
				t.Errorf("%s: the text %q does not match %q", event, found[len(found)-1].Text, tc.text)
			}
		}
	}
}

func TestOpenAlertsOutlastTheGrowthOfAProblem(t *testing.T) {
	for event, fault := range workerFaults {
		s := fsmtest.New(t)
		s.Do(model.OpApplyReceivers, model.ApplyReceivers{File: model.ApplyFile{PutJobs: model.PutJobs{At: 1}}, Receivers: []model.ReceiverSpec{{
			Namespace: model.DefaultNamespace, Name: "hook", Kind: model.ReceiverWebhook, URL: "http://127.0.0.1:1", On: model.ClusterEvents(),
		}}})
		s.Do(model.OpNoteConditions, fsm.NoteConditions{At: 2, Raised: []model.Condition{{Event: event, Subject: "w7"}, {Event: event, Subject: "workers/r3"}}})
		const want = "n0 n1 n2 n3 n4 n5 workers/r3 w7 workers/*"
		if got := subjectsOf(healthWith(s, fault, 200, 10), event); got != want {
			t.Errorf("%s: got the subjects %.100q, want %q", event, got, want)
		}
	}
}
