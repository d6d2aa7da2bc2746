package placement

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

const testHorizon = model.Duration(5500 * time.Millisecond)

func seconds(n int) model.Duration { return model.Duration(time.Duration(n) * time.Second) }

// scenario is a cluster with too little room, in which everything that placement depends on changes at random.
type scenario struct {
	*fsmtest.State
	t       *testing.T
	random  *rand.Rand
	planner *Planner
	now     model.Time
	nodes   []string
	jobs    []model.JobKey
	runs    []string
	// silentSince, suspect and loads are the facts about the nodes.
	silentSince map[string]model.Time
	suspect     map[string]bool
	loads       map[string]model.NodeLoad
	// previewed is the plan that PlanAfter has made for the latest change, or nil.
	previewed *Plan
}

var (
	namespaces = []string{model.DefaultNamespace, "other"}
	testApp    = model.ExecutorApp{Namespace: model.DefaultNamespace, Name: "app", TokenSecret: "t", Networks: []string{"10.0.0.1"}}
)

func newScenario(t *testing.T, seed uint64) *scenario {
	s := &scenario{
		State: fsmtest.New(t), t: t, random: rand.New(rand.NewPCG(seed, 0)), now: noon,
		silentSince: map[string]model.Time{}, suspect: map[string]bool{}, loads: map[string]model.NodeLoad{},
	}
	s.planner = NewPlanner(PlannerConfig{Store: s.Store, Rules: NewRuleBook(), Horizon: testHorizon, Facts: s.facts, Now: func(*fsm.View) model.Time { return s.now }})
	for i := range []int{2, 3, 4, 7, 2, 3, 4, minRanked + 8}[seed%8] {
		s.nodes = append(s.nodes, fmt.Sprintf("n%02d", i))
		s.register(s.nodes[i])
	}
	s.Do(model.OpApplyDeclared, model.ApplyDeclared{Apps: []model.ExecutorApp{testApp}})
	s.Do(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 2}, {Name: "api", Limit: 3}}})
	for i := range 10 {
		s.jobs = append(s.jobs, model.JobKey{Namespace: namespaces[i%2], Name: fmt.Sprint("j", i)})
		s.putJob(s.jobs[i])
	}
	return s
}

func (s *scenario) oneIn(n int) bool { return s.random.IntN(n) == 0 }

func (s *scenario) facts() Facts {
	v := s.Store.Read()
	return Facts{
		Ready: func(id string) (uint64, bool) {
			_, silent := s.silentSince[id]
			return v.Node(id).Incarnation, !silent
		},
		Suspect: func(id string) bool { return s.suspect[id] || s.silentSince[id] != 0 },
		Load:    func(id string) (model.NodeLoad, bool) { return s.loads[id], true },
		LastContact: func(id string) time.Duration {
			if since, silent := s.silentSince[id]; silent {
				return s.now.Sub(since)
			}
			return 0
		},
	}
}

// plans returns the plan of a full pass, and that of the Planner.
func (s *scenario) plans() (want, got *Plan) {
	want, _ = fullPass(s.Store.Read(), s.facts(), s.now)
	if got, s.previewed = s.previewed, nil; got == nil {
		got = s.planner.Plan()
	}
	return want, got
}

func (s *scenario) commit(p *Plan) {
	displace := func(kind fsm.DisplaceKind, items []model.AttemptRef) {
		s.Entry(model.OpDisplaceShards, fsm.DisplaceShards{At: s.now, Kind: kind, Items: items})
	}
	displace(fsm.DisplaceSkip, p.Skip)
	displace(fsm.DisplaceMiss, p.Miss)
	for _, why := range sortedKeys(p.LeftOut) {
		displace(fsm.DisplaceLeaveOut, p.LeftOut[why])
	}
	for _, why := range sortedKeys(p.Orphaned) {
		displace(fsm.DisplaceStrand, p.Orphaned[why])
	}
	s.Entry(model.OpCutTasks, fsm.CutTasks{At: s.now, Cuts: p.Cuts})
	s.Entry(model.OpArmShards, fsm.ArmShards{At: s.now, Placements: p.Placements})
}

func sortedKeys(m map[string][]model.AttemptRef) []string { return slices.Sorted(maps.Keys(m)) }

// register adds a node, or restarts it with other attributes.
func (s *scenario) register(id string) {
	n := model.Node{
		ID: id, Name: id, Incarnation: 1, Capacity: 1 + s.random.IntN(4),
		Zone: pick(s.random, "a", "b"), Region: pick(s.random, "eu", "us"), NoJobs: s.oneIn(20),
	}
	if old := s.Store.Read().Node(id); old != nil {
		n.Incarnation = old.Incarnation + 1
	}
	s.Entry(model.OpRegisterNode, fsm.RegisterNode{At: s.now, Node: n})
}

func (s *scenario) putJob(key model.JobKey) {
	overlaps := []string{model.OverlapAllow, model.OverlapAllow, model.OverlapQueue, model.OverlapForbid}
	spec := fsmtest.Spec(key.Name, model.Schedule{Every: seconds(3), Overlap: pick(s.random, overlaps...), StartDeadline: seconds(pick(s.random, 0, 4, 3000))})
	spec.Namespace, spec.RunOverlap, spec.Priority = key.Namespace, spec.Schedules[0].Overlap, new(pick(s.random, 0, 50, 50, 100))
	spec.Workspace, spec.Labels, spec.Tasks = s.oneIn(5), map[string]string{"tier": pick(s.random, "a", "b")}, nil
	if s.oneIn(5) {
		spec.Region, spec.RegionPolicy = "eu", pick(s.random, "", model.RegionRequire)
	}
	for i := range 1 + s.random.IntN(3) {
		task := s.task(&spec, fmt.Sprint("t", i))
		if i > 0 && s.oneIn(2) {
			task.DependsOn = []string{"t0"}
		}
		spec.Tasks = append(spec.Tasks, task)
	}
	put := model.PutJobs{At: s.now, Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{s.now.Add(seconds(3))}}}}
	if result, _ := s.Entry(model.OpPutJobs, put); result.Err != nil && s.Store.Read().Job(key) == nil && len(s.runs) == 0 {
		s.putJob(key) // the attributes contradict each other
	}
}

func (s *scenario) task(spec *model.JobSpec, name string) model.Task {
	t := model.Task{Name: name, Driver: model.DriverExec, Command: "/bin/work", Weight: pick(s.random, 1, 1, 1, 2, 4)}
	t.Retry = model.Retry{Attempts: pick(s.random, 0, 3), Backoff: seconds(pick(s.random, 2, 20))}
	for _, pool := range []string{"db", "api"} {
		if s.oneIn(4) {
			t.Pools = append(t.Pools, model.PoolUse{Name: pool, Weight: pick(s.random, 1, 1, 2)})
		}
	}
	inZone := model.Constraint{Attribute: "zone", Value: pick(s.random, "a", "b")}
	switch s.random.IntN(12) {
	case 0:
		t.Constraints = []model.Constraint{inZone}
	case 1:
		t.Constraints = nameIs(pick(s.random, s.nodes...))
	case 2:
		t.Affinities = []model.Affinity{{Constraint: inZone}}
	case 3:
		t.Spreads = []model.Spread{{Attribute: "zone"}}
	case 4:
		t.MaxPerNode = 1
	case 5:
		t.Strategy = model.PlaceLeastLoaded
	case 6:
		if spec.Namespace == testApp.Namespace {
			t.Driver, t.Command, t.Handler = model.DriverXXLJob, "", &model.Handler{App: testApp.Name, Name: "h"}
		}
	}
	switch s.random.IntN(5) {
	case 0, 1:
		t.Shards = &model.Shards{Count: 2 + s.random.IntN(len(s.nodes))}
	case 2:
		if !spec.Workspace {
			t.Shards = &model.Shards{PerNode: true, AbsentNodes: pick(s.random, model.AbsentSkip, model.AbsentWait, model.AbsentFail)}
		}
	}
	return t
}

// fire commits the next scheduled time of a job. arm may be nil.
func fire(state *fsmtest.State, job model.JobKey, now model.Time, arm *fsm.Placement) {
	if cur := fsm.First(state.Store.Read().Cursors(job)); cur != nil {
		next := max(cur.Next, now).Add(seconds(3))
		state.Entry(model.OpDecideFires, fsm.DecideFires{At: now, Decisions: []fsm.FireDecision{{Job: job, Version: cur.Version, Instant: cur.Next, Next: next, Arm: arm}}})
	}
}

// change makes one random change, and returns its name. Apply may refuse it.
func (s *scenario) change() string {
	job, node := pick(s.random, s.jobs...), pick(s.random, s.nodes...)
	switch n := s.random.IntN(100); {
	case n < 14:
		s.runs = append(s.runs, fmt.Sprintf("run-%03d", s.random.IntN(1000)))
		start := fsm.StartRun{At: s.now, ID: s.runs[len(s.runs)-1], Job: job}
		if s.oneIn(8) {
			start.Selection = &model.RunSelection{NodeSelection: model.NodeSelection{Names: []string{node}}}
		}
		s.Entry(model.OpStartRun, start)
		return "a manual run"
	case n < 24:
		fire(s.State, job, s.now, nil)
		return "a fire"
	case n < 60:
		return s.report()
	case n < 74:
		// A shorter step could end within pollInterval, by which a decision about an absent node may lag.
		s.now = s.now.Add(seconds(pick(s.random, 1, 1, 1, 2, 3, 6, 11, 70, 400)))
		return "some time"
	case n < 80:
		return s.changeFacts(node)
	case n < 86:
		return s.changeNode(node)
	case n < 92:
		return s.changeRun()
	}
	return s.changeRules(job)
}

func (s *scenario) report() string {
	held := slices.Collect(s.Store.Read().Held())
	if len(held) == 0 {
		return "nothing"
	}
	shard := pick(s.random, held...)
	r := fsm.AttemptReport{AttemptRef: shard.Ref(), StartedAt: s.now, EndedAt: s.now}
	r.Kind = pick(s.random, fsm.ReportEnded, fsm.ReportEnded, fsm.ReportEnded, fsm.ReportStarted, fsm.ReportStarted, fsm.ReportNever)
	r.Outcome = pick(s.random, model.AttemptSucceeded, model.AttemptSucceeded, model.AttemptSucceeded, model.AttemptFailed, model.AttemptStartFailed)
	if r.Outcome == model.AttemptStartFailed {
		r.Error, r.Fault = "no such file", pick(s.random, model.FaultOfTask, model.FaultOfTask, model.FaultOfNode)
	}
	batch := fsm.ReportAttempts{At: s.now, Node: shard.Current.Node, Incarnation: shard.Current.Incarnation, Reports: []fsm.AttemptReport{r}}
	FindAlternatives(s.Store.Read(), s.facts().Ready, &batch)
	if s.oneIn(2) {
		command := fsm.Encode(model.OpReportAttempts, batch)
		fsm.Stamp(command, s.Store.Clock())
		plan := s.planner.PlanAfter(command)
		if s.oneIn(3) {
			return "a report that was previewed, and then lost"
		}
		s.previewed = plan
	}
	if result, _ := s.Entry(model.OpReportAttempts, batch); result.Err != nil {
		s.previewed = nil
	}
	return fmt.Sprintf("the report %s %s about %s", r.Kind, r.Outcome, r.AttemptRef)
}

func (s *scenario) changeFacts(node string) string {
	switch s.random.IntN(5) {
	case 0:
		s.silentSince[node] = cmp.Or(s.silentSince[node], s.now)
	case 1:
		clear(s.silentSince)
	case 2:
		s.suspect[node] = !s.suspect[node]
	default:
		s.loads[node] = model.NodeLoad{Cores: 4, Average: float64(s.random.IntN(5))}
	}
	// In a large cluster, it takes several rounds to poll all nodes.
	for range len(s.nodes) / pollsPerRound {
		_, _, release := s.planner.Remainder()
		release()
	}
	return "new facts about " + node
}

func (s *scenario) changeNode(node string) string {
	switch s.random.IntN(5) {
	case 0:
		s.register(node)
	case 1:
		s.Entry(model.OpDrainNode, fsm.DrainNode{At: s.now, ID: node, Status: model.NodeDraining, EvictAt: pick(s.random, 0, s.now.Add(seconds(20)))})
	case 2:
		s.Entry(model.OpSetNodeStatus, fsm.SetNodeStatus{At: s.now, ID: node, Status: model.NodeDown})
	default:
		for n := range s.Store.Read().Nodes() {
			if n.Fault != nil {
				s.Entry(model.OpClearFault, fsm.ClearFault{At: s.now, ID: n.ID, Fault: n.Fault.Index})
			}
			if n.Status != model.NodeReady {
				s.Entry(model.OpSetNodeStatus, fsm.SetNodeStatus{At: s.now, ID: n.ID, Status: model.NodeReady})
			}
		}
	}
	return "a change of " + node
}

func (s *scenario) changeRun() string {
	v := s.Store.Read()
	runs := slices.Collect(v.AllRuns(""))
	if len(runs) == 0 {
		return "nothing"
	}
	switch run := pick(s.random, runs...); {
	case run.State.Ended():
		s.Entry(model.OpRetryRun, fsm.RetryRun{At: s.now, ID: run.ID, Number: run.Retries + 1})
		return "a retry of " + run.ID
	case s.oneIn(3) && v.Job(run.JobKey()) != nil:
		s.Entry(model.OpUpdateRun, fsm.UpdateRun{At: s.now, ID: run.ID, Version: v.Job(run.JobKey()).Version})
		return "an update of " + run.ID
	default:
		s.Entry(model.OpCancelRun, fsm.CancelRun{At: s.now, ID: run.ID})
		return "the cancellation of " + run.ID
	}
}

func (s *scenario) changeRules(job model.JobKey) string {
	switch s.random.IntN(8) {
	case 0:
		s.Entry(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: pick(s.random, "db", "api"), Limit: 2 + s.random.IntN(4)}}})
		return "a pool's new limit"
	case 1:
		s.Entry(model.OpPutQuota, fsm.PutQuota{At: s.now, Namespace: job.Namespace, Limits: model.QuotaLimits{MaxWeight: new(4 + s.random.IntN(4))}})
		return "a new quota"
	case 2:
		s.Entry(model.OpDeleteQuota, fsm.DeleteQuota{Namespace: job.Namespace})
		return "the deletion of a quota"
	case 3:
		s.Entry(model.OpSetPaused, fsm.SetPaused{At: s.now, Job: job, Paused: s.oneIn(2)})
		return "a pause or its end"
	case 4:
		s.Entry(model.OpPauseMany, fsm.PauseMany{At: s.now, Scope: model.PauseScope{Labels: []string{"tier=a"}}, Paused: s.oneIn(3), Binding: true})
		return "a binding pause or its end"
	case 5:
		change := fsm.ExecutorRegistration{App: testApp.Key(), Address: "http://10.0.0.1", Remove: s.oneIn(3)}
		s.Entry(model.OpChangeExecutors, fsm.ChangeExecutors{At: s.now, Changes: []fsm.ExecutorRegistration{change}})
		return "a change of the executors"
	case 6:
		if s.oneIn(4) {
			s.Entry(model.OpDeleteJob, fsm.DeleteJob{At: s.now, Job: job})
			return "the deletion of " + job.Name
		}
	}
	s.putJob(job)
	return "a new version of " + job.Name
}
