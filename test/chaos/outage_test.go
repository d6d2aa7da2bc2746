package chaos

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// shortestStopAfter is the time for which even the youngest task continues without contact.
	shortestStopAfter = 30 * time.Second
	// survivalMargin is how much older than an outage is long a task must be to survive it.
	survivalMargin = 15 * time.Second
	// contactAge bounds how long before a fault a node had its last contact with the leader. It equals the lease.
	contactAge = 3 * time.Second
	// longestGap is the longest pause in the records of a process that counts as uninterrupted on a busy machine.
	longestGap = 5 * time.Second
	// outageServers is the number of servers. The worker has the next index.
	outageServers = 3
)

// outage is a cluster of three servers and a worker, with default settings, whose tasks never end by themselves.
type outage struct {
	t       *testing.T
	r       *rand.Rand
	c       *cluster.Cluster
	network *cluster.Network
	// nodes are the servers and the worker, in the order of their namespaces.
	nodes   []*cluster.Node
	records *cluster.Records
	// runs are the IDs of the runs that were started.
	runs []string

	// cutOff are the nodes that lose contact with the leader, and failed is the node that loses power, if any.
	cutOff []*cluster.Node
	failed *cluster.Node
	// The outage begins at from, and is meant to end after lasting.
	from    time.Time
	lasting time.Duration
}

func (o *outage) cutAllLinks() {
	o.cutOff = o.nodes
	for i := range o.nodes {
		o.network.Isolate(i)
	}
}

// loseQuorum separates the servers from each other. The worker still reaches each of them.
func (o *outage) loseQuorum() {
	o.cutOff = o.nodes
	for i := range outageServers {
		o.network.CutPair(i, (i+1)%outageServers)
	}
}

func (o *outage) cutWorker() {
	o.cutOff = o.nodes[outageServers:]
	o.network.Isolate(outageServers)
}

// failMachine cuts the power of a random node at a random moment. Its connections are not closed.
func (o *outage) failMachine() {
	cluster.Until(o.t, time.Now().Add(time.Duration(o.r.Int64N(int64(5*time.Second)))))
	i := o.r.IntN(len(o.nodes))
	o.failed = o.nodes[i]
	o.t.Logf("%s fails; the leader is %s", o.failed.Name, o.c.Leader().Name)
	o.network.Cut(i)
	killTree(o.failed)
}

// shortOutage is the size for CI. It is just longer than shortestStopAfter.
func shortOutage(t *testing.T, r *rand.Rand) {
	playOutage(t, r, shortestStopAfter+5*time.Second, (*outage).cutAllLinks)
}

// outages returns a scenario with a subtest for each kind of outage. They run concurrently, because they are mostly idle.
func outages(lasting time.Duration) func(*testing.T, *rand.Rand) {
	return func(t *testing.T, r *rand.Rand) {
		var group sync.WaitGroup
		for _, kind := range []struct {
			name  string
			fault func(*outage)
		}{
			{"all-links", (*outage).cutAllLinks},
			{"quorum", (*outage).loseQuorum},
			{"worker", (*outage).cutWorker},
			{"machine", (*outage).failMachine},
		} {
			own := fork(r)
			group.Go(func() { t.Run(kind.name, func(t *testing.T) { playOutage(t, own, lasting, kind.fault) }) })
		}
		group.Wait()
	}
}

// playOutage starts tasks of three ages on every node, injects a fault, and judges the tasks by their own records.
func playOutage(t *testing.T, r *rand.Rand, lasting time.Duration, fault func(*outage)) {
	o := &outage{t: t, r: r, lasting: lasting, network: cluster.NewNetwork(t, outageServers+1), records: cluster.NewRecords(t)}
	o.c = cluster.Start(t, cluster.Options{Nodes: outageServers, Network: o.network, KeyFile: cluster.NewKeyFile(t)})
	worker := o.c.StartWorkerIn(outageServers, "w1", o.c.JoinToken("chaos", "--namespace", "*"))
	o.nodes = append(slices.Clone(o.c.Nodes), worker)

	o.startOnEachNode("old")
	oldEnough := time.Now().Add(lasting + survivalMargin)
	// In a long outage, these tasks are stopped after more than shortestStopAfter, and the leader must wait for that.
	cluster.Until(t, oldEnough.Add(-lasting*2/3))
	o.startOnEachNode("middle")
	cluster.Until(t, oldEnough)
	o.startOnEachNode("young")

	fault(o)
	o.from = time.Now()
	cluster.Until(t, o.from.Add(lasting))
	o.network.MendAll()
	if o.failed != nil {
		o.failed.Start()
	}
	o.c.WaitReady()
	o.c.WaitWorkers(worker)
	t.Logf("all nodes are ready %s after an outage of %s", brief(time.Since(o.from)-lasting), lasting)
	o.judge()
}

// startOnEachNode starts a task on every node. It uses affinities, because a constraint would change the task's
// stop_after and prevent its replacement.
func (o *outage) startOnEachNode(prefix string) {
	o.t.Helper()
	const tries = 5 // a node that is briefly suspect gets no work
	for _, n := range o.nodes {
		for try := 1; o.start(fmt.Sprintf("%s-%s-%d", prefix, n.Name, try), n) != n.Name; try++ {
			if try == tries {
				o.t.Fatalf("none of %d tasks was placed on %s", tries, n.Name)
			}
			o.c.WaitWorkers(o.nodes...)
		}
	}
}

// start runs a new job that prefers a node, and returns the name of the node on which its process has begun.
func (o *outage) start(name string, preferred *cluster.Node) (node string) {
	o.t.Helper()
	task := o.records.Watched("main", 24*time.Hour, 0)
	task.Affinities = []model.Affinity{{Constraint: model.Constraint{Attribute: "name", Value: preferred.Name}, Weight: 100}}
	job := model.JobSpec{Namespace: model.DefaultNamespace, Name: name, Tasks: []model.Task{task}}
	cluster.Eventually(o.t, patience, "a run of "+name, func() error {
		if _, err := o.c.Client(0).PutJobs(o.t.Context(), []model.JobSpec{job}, false); err != nil {
			return err
		}
		_, err := o.c.Client(0).RunJob(o.t.Context(), job.Key(), name)
		return err
	})
	cluster.Eventually(o.t, patience, "the start of "+name, func() error {
		begins := o.records.Begins(name)
		if len(begins) == 0 {
			return fmt.Errorf("%s has written no record", name)
		}
		node = begins[0].Node
		o.runs = append(o.runs, begins[0].Run)
		return nil
	})
	return node
}

// judge waits until every task is running again, and then checks the processes of each.
func (o *outage) judge() {
	o.t.Helper()
	// A node that had not regained contact would stop its old tasks after survivalMargin, and the leader would replace
	// them about 10 s later. CI does not wait for that.
	watch := 2 * survivalMargin
	if o.lasting < time.Minute {
		watch = 0
	}
	cluster.Until(o.t, o.from.Add(o.lasting+watch))
	since := time.Now()
	var lives map[string][]cluster.Life
	ctx, cancel := context.WithTimeout(o.t.Context(), patience)
	defer cancel()
	if err := pollSlowly(ctx, func() error {
		lives = cluster.Lives(o.records.Read())
		for _, run := range o.runs {
			if latest := lives[run][len(lives[run])-1]; latest.Last.Before(since) {
				return fmt.Errorf("%s is not running", latest.Begin.Job)
			}
		}
		return nil
	}); err != nil {
		o.t.Errorf("waiting for all tasks to run: %v", err)
	}
	for _, run := range o.runs {
		if err := o.judgeTask(lives[run]); err != nil {
			o.t.Errorf("%s %v; the outage began at %s, and its processes were %v\n%s",
				lives[run][0].Begin.Job, err, o.from.UTC().Format(time.StampMilli), lives[run], o.c.DescribeRun(run))
		}
	}
}

// judgeTask returns an error if the processes of one task are not what its node and its age call for.
func (o *outage) judgeTask(lives []cluster.Life) error {
	first := lives[0]
	age := o.from.Sub(first.Begin.At)
	cutOff := slices.ContainsFunc(o.cutOff, func(n *cluster.Node) bool { return n.Name == first.Begin.Node })
	failed := o.failed != nil && o.failed.Name == first.Begin.Node
	mustSurvive := !failed && (!cutOff || age >= o.lasting+survivalMargin)
	mustBeReplaced := failed || cutOff && age < o.lasting
	switch {
	case slices.ContainsFunc(lives, func(l cluster.Life) bool { return l.LongestGap > longestGap }):
		return errors.New("was interrupted")
	case len(lives) == 1 && mustBeReplaced:
		return errors.New("was not replaced")
	case len(lives) == 1:
		o.t.Logf("  %s, %s old, survived", first.Begin.Job, age.Round(time.Second))
		return nil
	case mustSurvive:
		return errors.New("did not survive")
	case len(lives) > 2:
		return errors.New("was replaced more than once")
	case first.Last.After(lives[1].Begin.At):
		return errors.New("overlapped its replacement")
	}
	continued := first.Last.Sub(o.from)
	o.t.Logf("  %s, %s old, ended after %s and was replaced on %s after %s", first.Begin.Job, age.Round(time.Second),
		brief(continued), lives[1].Begin.Node, brief(lives[1].Begin.At.Sub(o.from)))
	// An earlier last contact reduces both the age and the time from which stop_after counts.
	if least := max(age-contactAge, shortestStopAfter) - contactAge - time.Second; !failed && continued < least {
		return fmt.Errorf("continued for only %s, want at least %s", continued, least)
	}
	return nil
}
