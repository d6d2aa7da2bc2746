package sim

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

// alerted is a cluster with a chat, a pager and a heartbeat, whose services are on a host outside of it.
type alerted struct {
	*Cluster
	chat, pager, beat *sendtest.Service
	seen              int
}

func newAlerted(t *testing.T, opts Options) *alerted {
	a := &alerted{Cluster: NewCluster(t, opts)}
	format := cmp.Or(opts.Formats["n1"], model.Format)
	a.Wait("the newest format", time.Minute, func() bool { return a.settings().Format == format })
	specs := []model.ReceiverSpec{
		{Name: "chat", Kind: model.ReceiverSlack, GroupFor: model.Duration(time.Second)},
		{Name: "pager", Kind: model.ReceiverPagerDuty, GroupFor: model.Duration(5 * time.Second), RoutingKey: sendtest.Token},
		{Name: model.HeartbeatName, Kind: model.ReceiverHealthchecks, Every: model.Duration(10 * time.Second)},
	}
	services := a.addReceivers(specs...)
	a.chat, a.pager, a.beat = services[0], services[1], services[2]
	return a
}

// addReceivers applies the cluster's receivers, and returns their services.
func (c *Cluster) addReceivers(specs ...model.ReceiverSpec) (services []*sendtest.Service) {
	for i := range specs {
		service, addr := sendtest.New(specs[i].Kind, sendtest.Options{}), fmt.Sprint("10.0.1.1:", 81+i)
		l, err := c.Net.listen(addr)
		if err != nil {
			c.t.Fatal(err)
		}
		server := &http.Server{Handler: service, ReadHeaderTimeout: time.Minute}
		go func() { _ = server.Serve(l) }() // it ends by Shutdown
		c.t.Cleanup(func() { _ = server.Shutdown(context.Background()) })
		specs[i].URL = model.Secret("http://" + addr + service.Path())
		specs[i].Complete(model.DefaultNamespace)
		services = append(services, service)
	}
	c.Propose(model.OpApplyReceivers, func(now model.Time) any {
		return model.ApplyReceivers{Receivers: specs, File: model.ApplyFile{PutJobs: model.PutJobs{At: now}}}
	})
	c.Wait("every node has the receivers", time.Minute, func() bool {
		return !slices.ContainsFunc(c.nodes, func(n *Node) bool { return n.Store().Read().NotifyStats().Receivers == 0 })
	})
	return services
}

// expect lets time pass. The chat then has one new message for each part, in any order, and the pager so many incidents.
func (a *alerted) expect(d time.Duration, incidents int, parts ...string) {
	a.t.Helper()
	a.Run(d)
	texts := a.chat.Texts()[a.seen:]
	a.seen += len(texts)
	all := strings.Join(texts, "\n--\n")
	if len(texts) > len(parts) || slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(all, part) }) {
		a.t.Fatalf("the chat has %d new messages, want %q:\n%s", len(texts), parts, all)
	}
	if open := a.pager.Open(); len(open) != incidents {
		a.t.Fatalf("the pager has the incidents %q, want %d", open, incidents)
	}
}

//rota:suite long
func TestAlertsOfLostNodesAndClocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		old := a.Leader()
		old.Kill()
		a.Run(10 * time.Second)
		old.Start()
		a.expect(45*time.Second, 0) // neither an election nor a restart is an event
		old = a.Leader()
		old.Kill()
		a.expect(28*time.Second, 0)
		a.expect(15*time.Second, 1, "node "+old.Name+" is lost")
		old.Start()
		a.expect(45*time.Second, 0, "node "+old.Name+" is back")
		old.StepClock(time.Minute)
		a.expect(45*time.Second, 1, "the clock of node "+old.Name+" is 1m0s ahead")
		old.StepClock(-time.Minute)
		a.expect(45*time.Second, 0, "is right again")
		if pings := len(a.beat.Messages()); pings < 20 {
			t.Errorf("%d heartbeats in more than 230 s", pings)
		}
	})
}

//rota:suite long
func TestAlertOfNoLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{Nodes: 5})
		a.Run(20 * time.Second) // all five vote
		gone := append(a.followers()[:2], a.Leader())
		for _, n := range gone {
			n.Kill()
		}
		a.expect(28*time.Second, 0)
		pings := len(a.beat.Messages())
		a.expect(time.Minute, 1, "it reaches 2 of 5 nodes") // from one of the two
		if len(a.beat.Messages()) != pings {
			t.Error("a cluster without a leader sends its heartbeat")
		}
		for _, n := range gone {
			n.Start()
		}
		a.expect(time.Minute, 0, "the cluster had no leader from")
	})
}

//rota:suite long
func TestAlertsOfANodeThatIsCutOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		alone := a.followers()[0]
		a.isolate(alone)
		a.expect(50*time.Second, 2, "node "+alone.Name+" is lost", "it reaches 1 of 3 nodes")
		a.Net.Heal()
		a.expect(time.Minute, 0, "node "+alone.Name+" is back", "can reach a leader again")
		a.isolate(alone)
		a.expect(50*time.Second, 2, "node "+alone.Name+" is lost", "it reaches 1 of 3 nodes")
		alone.Kill() // it forgets its incident
		a.Net.Heal()
		alone.Start()
		a.expect(time.Minute, 0, "node "+alone.Name+" is back")
	})
}

func TestNoAlertFromANodeThatStartsAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		for _, n := range a.Nodes() {
			n.Kill()
		}
		a.Nodes()[0].Start()
		a.expect(time.Minute, 0)
		a.Nodes()[1].Start()
		a.Nodes()[2].Start()
		a.expect(20*time.Second, 0, "nodes were down")
	})
}
