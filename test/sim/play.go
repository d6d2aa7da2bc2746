package sim

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/transport/api"
)

// probe is a job that every schedule has from its beginning to its end, and that
// nothing is done to.
const probe = "probe"

// How long things may take once the last fault has ended.
const (
	recoverWithin = 10 * time.Second
	probedFor     = 4 * time.Second
	probeLate     = 500 * time.Millisecond
	endWithin     = 2 * time.Minute
)

// player plays one schedule.
type player struct {
	c       *Cluster
	clients *clients
	began   time.Time
	// leaders are the nodes that L1, L2, … stand for.
	leaders map[string]*Node
	// specs are the jobs that were applied, by their marks.
	specs  map[string]model.JobSpec
	hashes []check.Hash
	// failed are agents that gave up, and when.
	failed   map[*Node]time.Time
	restorer restorer
}

// Result is the result of playing a schedule.
type Result struct {
	check.Verdict
	// Effects counts what the steps have brought about.
	Effects map[Effect]int
}

// Play runs a schedule in the bubble that it is called in, ends all faults, and checks the guarantees.
func Play(t *testing.T, s Schedule) *Result {
	t.Helper()
	p := &player{leaders: map[string]*Node{}, specs: map[string]model.JobSpec{}, failed: map[*Node]time.Time{}}
	opts := Options{Capacity: 100, Work: scripted, StallTimeout: 2 * time.Second}
	if err := layOut(&opts, s); err != nil {
		t.Fatalf("%s: %v", s.Name, err)
	}
	p.c = NewCluster(t, opts)
	for _, n := range p.c.nodes[p.c.opts.Founders:] {
		n.Start()
	}
	p.c.Wait("the nodes that join are ready for work", time.Minute, p.c.settled)
	p.clients = newClients(p.c)
	defer p.clients.close()
	p.c.awaitFirstFormat()
	p.c.Apply(briefJob())
	p.c.nextSecond(0) // so that steps can aim at instants
	p.began = time.Now()
	p.applyProbe()
	for _, step := range s.Steps {
		p.until(p.began.Add(step.At))
		p.c.Trace.Note("", "STEP %s", step)
		if err := verbs[step.Verb](p, step.Args); err != nil {
			t.Fatalf("%s: %s: %v", s.Name, step, err)
		}
		p.sample()
	}
	end := p.finish()
	result := &Result{Verdict: *p.judge(end)}
	p.checkLedger()
	p.c.checkArchives(end.recovery.Healed.Add(fillWithin))
	p.c.checkFormatRaised()
	result.Violations = append(result.Violations, p.c.checkWorkspacesRemoved()...)
	result.Effects = p.c.Trace.countedEffects()
	return result
}

// applyProbe creates the probe job and waits until it exists, so that an early fault cannot interrupt the request.
func (p *player) applyProbe() {
	p.must("apply", "n1", probe, "every=1s", "overlap=allow", "misfire=skip", "work=10ms", "stop_after=5s", "grace=1s")
	p.c.Wait("the probe job", time.Minute, func() bool { return p.c.freshest().Read().Job(jobNamed(probe)) != nil })
}

// checkLedger: each skip has its cause, and the account balances.
func (p *player) checkLedger() {
	v := p.c.freshest().Read()
	for f := range v.Catalog().Fires(catalog.FireQuery{}) {
		if row := f.Row(); row.Outcome == model.OutcomeSkipped && row.Cause.String() == "" {
			p.c.t.Errorf("a skip without a cause: %+v", row)
		}
	}
	if leader := p.c.Leader(); leader != nil {
		now := newClients(p.c) // nodes may have moved
		defer now.close()
		account, err := now.apis[leader.Name].Account(context.Background(), api.Selection{}, api.Period{})
		if err != nil || account.Due == 0 || account.Unaccounted != 0 {
			p.c.t.Errorf("the account: %+v, %v", account, err)
		}
		account, err = now.apis[leader.Name].Account(context.Background(), api.Selection{Job: probe}, api.Period{})
		created := v.Job(model.JobKey{Namespace: model.DefaultNamespace, Name: probe}).CreatedAt
		if seconds := int((account.To-1)/1e9 - created/1e9); err != nil || account.Due != seconds {
			p.c.t.Errorf("the account of the probe's %d seconds: %+v, %v", seconds, account, err)
		}
	}
}

func (p *player) must(verb string, args ...string) {
	if err := verbs[verb](p, args); err != nil {
		p.c.t.Fatal(err)
	}
}

// node resolves a name; nil if it stands for nobody now.
func (p *player) node(args []string, i int) (*Node, error) {
	if len(args) <= i {
		return nil, fmt.Errorf("%w: a node is missing", ErrMalformed)
	}
	name := args[i]
	if strings.HasPrefix(name, "L") {
		if p.leaders[name] == nil {
			p.leaders[name] = p.c.Leader()
		}
		return p.leaders[name], nil
	}
	for _, n := range p.c.hosts() {
		if n.Name == name {
			return n, nil
		}
	}
	return nil, fmt.Errorf("%w: no node %q", ErrMalformed, name)
}

// via makes a call through the node that the first word names, about what the
// second does.
func (p *player) via(args []string, call func(node, what string)) error {
	n, err := p.node(args, 0)
	if err != nil {
		return err
	}
	if len(args) < 2 {
		return fmt.Errorf("%w: want a node and what it is about", ErrMalformed)
	}
	if n != nil {
		call(n.Name, args[1])
	}
	return nil
}

// newest returns the newest run of a job that fits, as the freshest replica has it.
func (p *player) newest(job string, fits func(*model.Run) bool) *model.Run {
	var found *model.Run
	for r := range p.c.freshest().Read().Runs(jobNamed(job)) {
		if fits(r) {
			found = r
		}
	}
	return found
}

// until lets time pass, and does meanwhile what a supervisor does: an agent that
// gave up is started again.
func (p *player) until(t time.Time) {
	const look = 250 * time.Millisecond
	for {
		p.tend()
		left := time.Until(t)
		if left <= 0 {
			return
		}
		p.c.Run(min(left, look))
	}
}

// restartAfter is how long a supervisor waits before it starts an agent again.
const restartAfter = time.Second

func (p *player) tend() {
	for _, n := range p.c.hosts() {
		if n.Up() {
			select {
			case err := <-n.running().Fatal():
				p.c.Trace.Note(n.Name, "the agent gives up: %v", err)
				n.Crash()
				p.failed[n] = time.Now()
			default:
			}
			continue
		}
		if at, ok := p.failed[n]; ok && time.Since(at) >= restartAfter {
			delete(p.failed, n)
			p.must("start", n.Name)
		}
	}
}

// sample takes the digest of every replica that is up.
func (p *player) sample() {
	for _, n := range p.c.nodes {
		if n.Up() {
			index, digest := n.store.Hash()
			p.hashes = append(p.hashes, check.Hash{Node: n.Name, Index: index, Digest: digest})
		}
	}
}

// finish ends every fault, gives the cluster the time that it has to recover,
// has every job but the probe and the brief job end, and returns what it has observed meanwhile.
func (p *player) finish() ending {
	p.restorer.giveUp.Store(true)
	p.c.countRaise()
	p.tend()
	p.heal()
	r := &check.Recovery{
		Healed: time.Now(), Within: recoverWithin, Probe: jobNamed(probe), Indexes: map[string]uint64{},
		// A node that has just started has not measured a claim yet, so its first one may be too late for a distant leader.
		Late: probeLate + 2*p.c.Net.longestRoundTrip(),
	}
	p.until(r.Healed.Add(recoverWithin - 2*time.Second))
	early := p.ghosts()
	p.until(r.Healed.Add(recoverWithin))
	for id := range p.ghosts() {
		if early[id] {
			r.Ghosts = append(r.Ghosts, id)
		}
	}
	p.lookAtNodes(r)
	p.until(r.Healed.Add(recoverWithin + probedFor))
	quiet := time.Now()
	// What jobs follow stops first, so that nothing makes up for a success that was lost.
	p.pauseAll(func(spec *model.JobSpec) bool { return len(spec.After) == 0 })
	followers := p.awaitFollowers()
	p.pauseAll(func(*model.JobSpec) bool { return true })
	r.Stuck = p.awaitEnds()
	p.sample()
	p.clients.wg.Wait()
	synctest.Wait() // the replicas, the log and the records must all show the same moment
	return ending{recovery: r, quiet: quiet, followers: followers}
}

func (p *player) heal() {
	p.c.Trace.Note("", "HEAL")
	p.c.Net.Heal()
	p.c.Net.endLoss()
	for _, n := range p.c.hosts() {
		n.hung.Open()
		n.ice.Open()
		n.super.Thaw()
		n.slow.Store(0)
		n.offset.Store(0)
		p.must("release-format", n.Name)
		if !n.Up() {
			n.Start()
		}
		p.clients.wg.Go(func() { p.makeReady(n.Name) })
	}
	if slices.ContainsFunc(p.c.hosts(), func(n *Node) bool { return n.wiped }) {
		p.confirmWiped()
	}
}

// makeReady ends a drain, however often that has to be asked.
func (p *player) makeReady(node string) {
	for try := range 20 {
		call := check.Call{Op: check.Ready, Node: p.c.nodes[try%len(p.c.nodes)].Name, Subject: node}
		if p.clients.ask(call) == check.Done {
			return
		}
		time.Sleep(500 * time.Millisecond)
	}
}

// lookAtNodes notes who leads and how far each replica is. The log goes on, so they
// get a second to come to where the first of them is now.
func (p *player) lookAtNodes(r *check.Recovery) {
	deadline, goal := time.Now().Add(time.Second), p.c.freshest().Index()
	for {
		r.Leaders, r.Unready = nil, nil
		clear(r.Indexes)
		equal, leader := true, p.c.Leader()
		for _, n := range p.c.nodes {
			if n.agent.IsLeader() {
				r.Leaders = append(r.Leaders, n.Name)
			}
			if n.wiped {
				continue // it joins as a new node once gossip has buried the old one, which may take longer
			}
			if leader == nil || !leader.agent.Ready(n.agent.ID()) {
				r.Unready = append(r.Unready, n.Name)
			}
			r.Indexes[n.Name] = min(n.store.Index(), goal)
			equal = equal && r.Indexes[n.Name] == goal
		}
		for _, n := range p.c.workers {
			if !n.wiped && (leader == nil || !n.Up() || !leader.agent.Ready(n.worker.ID())) {
				r.Unready = append(r.Unready, n.Name)
			}
		}
		if equal && len(r.Leaders) == 1 && len(r.Unready) == 0 || time.Now().After(deadline) {
			return
		}
		p.c.Run(5 * time.Millisecond)
	}
}

// ghosts are the attempts that run by the state and have no process.
func (p *player) ghosts() map[string]bool {
	found := map[string]bool{}
	v := p.c.freshest().Read()
	for s := range v.Held() {
		if s.State != model.ShardRunning {
			continue
		}
		node := v.Node(s.Current.Node)
		if node.Gone() {
			continue // it lost its disk and is another node now, so that only rule 19 ends what it held
		}
		// The same holds before the log knows that the node is gone.
		n := p.c.node(node.Name)
		if replaced := n.wiped && (n.isWorker || !n.Up() || n.agent.ID() != node.ID); !replaced && !n.super.alive(s.Ref().String()) {
			found[s.Ref().String()+" on "+node.Name] = true
		}
	}
	return found
}

// awaitFollowers watches the jobs that follow others once what they follow is paused, and
// returns each as it was when it was free to run, the last time that it was.
func (p *player) awaitFollowers() []check.Follower {
	free := map[model.JobKey]check.Follower{}
	for range 45 {
		p.until(time.Now().Add(230 * time.Millisecond)) // at another time of each second
		v := p.c.freshest().Read()
		for job := range v.Jobs(model.JobKey{}) {
			version := v.Version(job.Key(), job.Version)
			if after := version.Spec().After; len(after) > 0 && !job.Paused && !job.Deleting && !busy(v, job.Key()) {
				free[job.Key()] = check.Follower{Job: job.Key(), After: after, Since: version.CreatedAt, Index: v.Index()}
			}
		}
	}
	return slices.Collect(maps.Values(free))
}

// busy reports whether a run of a job has started, or may have. Fires that are only
// committed make way.
func busy(v *fsm.View, job model.JobKey) bool {
	for r := range v.ActiveRuns(job) {
		gate := v.Shard(r.ID, r.Gate, 0)
		if r.Opened || r.ScheduledAt == 0 || gate == nil || gate.Maybe || gate.State == model.ShardRetracting {
			return true
		}
	}
	return false
}

// pauseAll pauses every job but the probe and the brief job that fits, so that its runs come to their ends.
func (p *player) pauseAll(fits func(*model.JobSpec) bool) {
	v := p.c.freshest().Read()
	for job := range v.Jobs(model.JobKey{}) {
		if job.Name == probe || job.Name == brief || job.Deleting || !fits(v.Version(job.Key(), job.Version).Spec()) {
			continue
		}
		for try := range 6 {
			call := check.Call{Op: check.Pause, Job: job.Key(), Node: p.c.nodes[try%len(p.c.nodes)].Name}
			fate := p.clients.ask(call)
			if fate == check.Done || p.c.freshest().Read().Job(job.Key()) == nil {
				break
			}
		}
	}
}

// awaitEnds waits until all runs have ended, except held runs and those of the jobs probe and brief. It returns a
// description of each run that is still active at the deadline.
func (p *player) awaitEnds() []string {
	// A drain that was asked for before the last fault ended may have come after the word
	// that ended it. A task with a shard for each node waits for that node.
	for n := range p.c.freshest().Read().Nodes() {
		if n.Status == model.NodeDraining {
			p.clients.wg.Go(func() { p.makeReady(n.Name) })
		}
	}
	deadline := time.Now().Add(endWithin)
	for {
		var active []string
		v := p.c.freshest().Read()
		for r := range v.AllActiveRuns() {
			if held := r.Held && v.Job(r.JobKey()).Paused; r.Job != probe && r.Job != brief && !held {
				active = append(active, fmt.Sprintf("run %s of %s (%s)", r.ID, r.Job, r.State))
			}
		}
		if len(active) == 0 || time.Now().After(deadline) {
			return active
		}
		p.until(time.Now().Add(250 * time.Millisecond))
	}
}
