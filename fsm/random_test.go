package fsm

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// author writes a random but plausible log: it looks at the state, picks a gate
// or a shard, and does to it what has been done least to shards in that state.
// Now and then it writes commands that fit nothing.
type author struct {
	*lab
	rng    *rand.Rand
	runs   int
	counts map[string]int // by "state/event"
	// rare, strange and secrets count the draws of what is drawn least, so that each of it comes up.
	rare, strange, secrets int
}

func newAuthor(l *lab, seed uint64) *author {
	a := &author{lab: l, rng: rand.New(rand.NewPCG(seed, 1)), counts: map[string]int{}}
	for _, n := range authorNodes {
		a.node(n, 1)
	}
	return a
}

var authorNodes = []string{"n1", "n2", "n3"}

// authorSpecs are the jobs of the random log; every one is changed now and then.
func authorSpec(i, change int) model.JobSpec {
	var s model.JobSpec
	switch i {
	case 0:
		s = spec("forbid", 1)
	case 1:
		s = spec("diamond", 1, task("a"), task("b", "a"), task("c", "a"), task("d", "b", "c"))
	case 2:
		s = spec("twice", 2, task("x"), task("y"), task("z", "x", "y"))
	case 3:
		s = spec("allow", 1, task("a"), task("b", "a"))
		s.Schedules[0].Overlap = model.OverlapAllow
	case 4:
		s = spec("queue", 1)
		s.Schedules[0].Overlap = model.OverlapQueue
		if change%3 > 1 {
			s.Tasks[0].Pools = []model.PoolUse{{Name: "p1", Weight: 1}, {Name: "p2", Weight: 2}}
		}
	case 5:
		s = spec("replace", 1, task("a"), task("b", "a"))
		s.Schedules[0].Overlap = model.OverlapReplace
	case 6:
		s = spec("manual", 0, task("a"), task("b"))
	case 7:
		s = spec("cut", 1, task("a"), task("done", "a"), task("failed", "a"), task("after", "failed", "a"))
		s.Tasks[0].Shards = &model.Shards{Count: 4, MaxParallel: 2 + change%2}
		s.Tasks[1].RunIf, s.Tasks[2].RunIf = model.RunIfAllDone, model.RunIfAnyFailed
		s.Timeout = model.Duration(15 * second)
		s.Tasks[0].Pools = []model.PoolUse{{Name: "p1", Weight: 1}}
		s.Priority = new(change % 101)
	case 8:
		s = spec("nodes", change%2, task("each"), task("again", "each"))
		s.Tasks[0].Shards = &model.Shards{PerNode: true}
		s.Tasks[1].Shards = &model.Shards{Count: 3, Range: &[2]int64{-5, 5}}
		s.Tasks[1].RunIf = model.RunIfAllDone
	default:
		s = spec("list", 0, task("write"), task("read", "write"), task("end", "read"))
		s.Tasks[0].Driver, s.Tasks[0].Command = model.DriverExec, "list"
		s.Tasks[1].Shards = &model.Shards{ItemsFrom: "write", Count: change % 3}
		s.Params = []model.Param{{Name: "p", Default: new("d")}}
		if change%3 > 0 {
			s.After = []string{"manual", "allow"}[:change%3]
			s.AfterWhen = []string{"", model.AfterAny, model.AfterSameDay}[change/4]
		}
	}
	if i%2 == 0 || change%3 == 0 {
		s.ExpectedDuration = model.Duration(5 * second)
		s.Notify = []model.Notify{
			{Kind: model.NotifyWebhook, On: model.EventNames, URL: "http://127.0.0.1/hook", Secret: "s"},
			{Kind: model.NotifyExec, On: []string{model.EventFailure, model.EventMissed}, Command: "tell"},
			{Kind: model.NotifyExec, On: model.TaskEvents, Command: "call", Task: s.Tasks[0].Name},
		}
	}
	if i == 3 && change%2 == 1 {
		s.LateAfter = model.Duration(2 * second)
		s.Receivers = []model.Subscription{{Name: "chat", Add: []string{model.EventSuccess}, Mute: []string{model.EventMissed}, AfterFailures: 2}}
	}
	s.History.Runs, s.History.Age = 3+change%3, model.Duration(20*second)
	s.Labels = map[string]string{"change": fmt.Sprint(change % 4), "a": "b", "c": "d"}
	if len(s.Schedules) > 0 && change%2 == 0 {
		s.Schedules[0].StartDeadline = model.Duration(30 * second)
	}
	return s
}

const authorJobs = 10

// Events that aim at one shard, and events that aim at its run or job.
var (
	shardEvents = []string{
		"arm", "started", "succeeded", "failed", "cancelled", "killed", "never", "skipped", "missed",
		"move", "lose", "evict", "leader_skip", "leader_miss", "strand", "stale_report", "stale_arm",
	}
	jobEvents = []string{"pause", "resume", "new_version", "manual", "cancel", "delete", "prune", "replace", "retry", "timeout", "slow"}
	allEvents = slices.Concat(shardEvents, jobEvents)
)

// stateOf names a shard's state as the coverage counts it.
func stateOf(v *View, s *model.Shard) string {
	name := string(s.State)
	if s.Why != "" {
		name += "_" + s.Why
	}
	switch {
	case s.State.Ended():
	case s.Known && s.State != model.ShardRunning:
		name += "_retry"
	case s.Maybe && s.State != model.ShardRunning:
		name += "_maybe"
	}
	if r := v.Run(s.RunID); s.State == model.ShardPending && r.Trigger == model.TriggerManual {
		name += "_manual"
	}
	return name
}

// step writes the next command of the log.
func (a *author) step() (model.Opcode, any) {
	a.now += model.Time(a.rng.Int64N(int64(second / 10)))
	v := a.view()
	if s := a.crowd(v); s != nil {
		return a.command(v, s, map[bool]string{true: "cancel", false: "succeeded"}[a.rng.IntN(3) == 0])
	}
	for job := range v.JobsWithQueuedBackfills() {
		if cmd := queueDecision(v, job, a.now); cmd != nil {
			return model.OpDecideQueuedTime, cmd
		}
	}
	switch n := a.rng.IntN(100); {
	case n < 12:
		return a.putJob(v)
	case n < 37:
		return a.decideDue(v)
	case n < 42:
		if a.rng.IntN(6) == 0 {
			return a.changeToken(v)
		}
		return a.nodeEvent(v)
	case n < 45:
		return a.nonsense()
	case n == 45 && a.rng.IntN(3) == 0:
		return model.OpDeletePool, DeletePool{a.now, []string{"p1", "p2", "p3"}[a.rng.IntN(3)]}
	case n < 46:
		return model.OpRaiseFormat, RaiseFormat{Format: a.rng.IntN(model.Format + 1)}
	case n < 48:
		return a.deliver(v)
	case n == 89 || n == 90:
		if report, ok := a.lateResult(v); ok {
			return model.OpReportAttempts, report
		}
	case n == 92 && a.rng.IntN(4) == 0: // TestRandomLogsWithBacklog fills the backlog
		return model.OpContinueBacklog, ContinueBacklog{a.now}
	case n == 93:
		return a.changeRun(v)
	case n == 91:
		return a.nodeFault(v)
	case n == 88:
		return a.pipelineCommand(v)
	case n == 94:
		return a.imported(v)
	case n >= 95:
		return a.alerting(v)
	case n < 50:
		if cuts := a.cuts(v); len(cuts) > 0 {
			return model.OpCutTasks, CutTasks{a.now, cuts}
		}
		return a.stranger(v)
	case n < 53:
		return a.startRun(a.anyJob())
	case n < 55:
		for r := range v.Replacing() {
			return model.OpReplaceRuns, ReplaceRuns{a.now, r.ID}
		}
	case n == 56 || n == 57:
		return a.explainOrBackfill(v)
	case n < 56:
		a.rare++
		switch a.rare % 8 {
		case 0, 3:
			return model.OpStageBackup, StageBackup{fmt.Sprint("r", a.rng.IntN(2)), a.rng.IntN(3), []byte("piece")}
		case 6:
			return a.setClock()
		case 7: // an outdated release, which must change no outcome
			release := releaseOf(v, a.now)
			release.Last, release.Seen = false, 0
			for i := range release.Jobs {
				release.Jobs[i].End--
			}
			return model.OpReleaseTimes, release
		}
		return a.scale(v)
	}
	if s, event := a.anyEvent(v); s != nil {
		return a.command(v, s, event)
	}
	return a.putJob(v)
}

// undrawn returns a command of an opcode that has no count, if some draws bring one; otherwise the given one.
func (a *author) undrawn(counts map[model.Opcode]int, op model.Opcode, command any) (model.Opcode, any) {
	now := a.now
	defer func() { a.now = now }()
	for range 50 {
		a.now = now
		if other, its := a.step(); counts[other] == 0 {
			return other, its
		}
	}
	if a.now = now; a.rng.IntN(8) == 0 { // some of its commands need several others before them
		return a.stranger(a.view())
	}
	return op, command
}

// crowd returns a held shard if there are so many live ones that the states would
// only grow wide.
func (a *author) crowd(v *View) *model.Shard {
	live := slices.Collect(v.Held())
	waiting := slices.Collect(v.Pending())
	if len(live)+len(waiting) < 24 {
		return nil
	}
	if len(live) > 0 && a.rng.IntN(2) == 0 {
		return live[a.rng.IntN(len(live))]
	}
	if len(waiting) > 0 && a.rng.IntN(2) == 0 {
		return waiting[a.rng.IntN(len(waiting))]
	}
	return nil
}

func (a *author) anyJob() model.JobKey { return authorSpecPtr(a.rng.IntN(authorJobs)).Key() }

func authorSpecPtr(i int) *model.JobSpec { s := authorSpec(i, 0); return &s }

func (a *author) putJob(v *View) (model.Opcode, any) {
	p := model.PutJobs{At: a.now}
	i := a.rng.IntN(authorJobs)
	s := authorSpec(i, a.rng.IntN(12))
	if i > 0 && v.Settings().Supports(model.FeaturePlannedRedo) {
		s.MakeUp = model.MakeUpNextRun
	}
	j := model.PutJob{Spec: s}
	for range s.Schedules {
		// Whole seconds, so that versions and schedules meet at the same instants.
		j.Next = append(j.Next, (a.now/second+1+model.Time(a.rng.IntN(3)))*second)
	}
	if job := v.Job(s.Key()); job != nil && a.rng.IntN(4) == 0 {
		j.Version = job.Version - uint64(a.rng.IntN(2))
	}
	p.Jobs = append(p.Jobs, j)
	if a.rng.IntN(10) == 0 {
		p.Jobs = append(p.Jobs, model.PutJob{Spec: authorSpec(a.rng.IntN(authorJobs), 1)})
	}
	if len(s.PoolNames()) == 0 || v.Pool("p1") != nil && a.rng.IntN(3) > 0 {
		return model.OpPutJobs, p
	}
	return model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "p1", Limit: 2 + a.rng.IntN(2)}, {Name: "p2", Limit: 2}}, PutJobs: p}
}

// decideDue decides some of the cursors, the earliest first.
func (a *author) decideDue(v *View) (model.Opcode, any) {
	d := DecideFires{At: a.now}
	for cur := range v.Due() {
		if len(d.Decisions) > a.rng.IntN(4) || cur.Next > a.now+6*second {
			break
		}
		x := FireDecision{
			Job: cur.JobKey(), Version: cur.Version, Schedule: cur.Schedule, Instant: cur.Next,
			Next: cur.Next + second*model.Time(1+a.rng.IntN(3)),
		}
		switch a.rng.IntN(12) {
		case 0:
			x.Skip = []string{model.ReasonMissed, model.ReasonBlackout, model.ReasonSuperseded}[a.rng.IntN(3)]
		case 1:
			x.Skip, x.Until, x.Count = model.ReasonMissed, x.Next-second/2, 1+a.rng.IntN(9)
		case 2:
			x.Version--
		case 3:
			x.NotBefore = a.now + second
		case 4, 5, 6, 7, 8:
			n := v.Node(authorNodes[a.rng.IntN(3)])
			x.Arm = &Placement{Node: n.ID, Incarnation: n.Incarnation, Reason: "spread"}
		}
		d.Decisions = append(d.Decisions, x)
	}
	return model.OpDecideFires, d
}

func (a *author) nodeEvent(v *View) (model.Opcode, any) {
	n := v.Node(authorNodes[a.rng.IntN(3)])
	switch a.rng.IntN(8) {
	case 0, 1:
		statuses := []model.NodeStatus{model.NodeReady, model.NodeReady, model.NodeDraining, model.NodeMaintenance, model.NodeDown, model.NodeLeft, "odd"}
		return model.OpSetNodeStatus, SetNodeStatus{a.now, n.ID, statuses[a.rng.IntN(len(statuses))], "author", n.ModifyIndex * uint64(a.rng.IntN(2))}
	case 2:
		return model.OpRevokeLeases, RevokeLeases{At: a.now, Nodes: []SilentNode{{ID: n.ID, Silent: model.Duration(a.now % second)}, {ID: "nobody", Silent: 1}}}
	case 3, 4:
		if n.Status == model.NodeReady && v.Index()%2 == 0 && v.supports(model.FeatureClusterEvents) {
			return model.OpNoteLeader, NoteLeader{At: a.now, Term: v.Index() / 100, Name: n.ID}
		}
		if n.Status == model.NodeReady && v.Index()%3 == 0 && v.supports(model.FeatureGrowingStopAfter) {
			return model.OpNoteClockRestart, NoteClockRestart{}
		}
		return model.OpSetNodeStatus, SetNodeStatus{a.now, n.ID, model.NodeReady, "author", 0}
	case 5:
		statuses := []model.NodeStatus{model.NodeDraining, model.NodeStandby, model.NodeReady}
		return model.OpDrainNode, DrainNode{a.now, n.ID, statuses[a.rng.IntN(3)], "author", a.now + second, n.Incarnation * uint64(a.rng.IntN(2))}
	}
	next := model.Node{ID: n.ID, Name: n.Name, Incarnation: n.Incarnation + uint64(a.rng.IntN(2)), Capacity: a.rng.IntN(200), Labels: map[string]string{"x": "y", "a": "b"}}
	next.Format, next.StopAfterGrows = v.Settings().Format, v.Index()%4 != 0
	if a.rng.IntN(5) == 0 {
		next.Name = authorNodes[a.rng.IntN(3)]
	}
	return model.OpRegisterNode, RegisterNode{At: a.now, Node: next, Crashed: next.Capacity%2 == 0}
}

// cuts says for which nodes the tasks that wait for it are cut; some of what it says is
// out of date.
func (a *author) cuts(v *View) (cuts []Cut) {
	for s := range v.Pending() {
		if s.Uncut || a.rng.IntN(50) == 0 {
			cut := Cut{AttemptRef: s.Ref(), Nodes: authorNodes[:1+a.rng.IntN(3)]}
			cut.Attempt -= a.rng.IntN(8) / 7
			cuts = append(cuts, cut)
		}
	}
	return cuts
}

// stranger has a fourth node come, leave and be forgotten, and now and then the state compared.
func (a *author) stranger(v *View) (model.Opcode, any) {
	switch n := v.Node("n4"); {
	case n == nil:
		return model.OpRegisterNode, RegisterNode{At: a.now, Node: model.Node{ID: "n4", Name: "n4", Incarnation: 1, Capacity: 1}}
	case !n.Gone():
		return model.OpSetNodeStatus, SetNodeStatus{a.now, n.ID, model.NodeLeft, "author", 0}
	}
	if v.Settings().Cluster == "" {
		return model.OpNameCluster, NameCluster{"author's"}
	}
	if n := v.Node("n4"); n.DeadLife == 0 {
		return model.OpConfirmDead, ConfirmDead{a.now, "n4", n.Incarnation, "author"}
	}
	a.strange++
	switch a.strange % 4 {
	case 0:
		if a.strange/4%2 == 1 && v.Settings().Supports(model.FeatureSealedValues) {
			return model.OpSetValueKeys, SetValueKeys{[]model.ValueKey{{ID: fmt.Sprint(a.strange), Sealed: []byte("sealed")}}, v.Settings().ValueKeys}
		}
		if job := First(v.Jobs(model.JobKey{})); job != nil && a.strange/8%2 == 1 && v.Settings().Supports(model.FeatureHeldCalls) {
			return model.OpNoteRefusedCall, NoteRefusedCall{At: a.now, Job: job.Key(), Reason: "the job is paused"}
		}
		return model.OpCheckState, CheckState{}
	case 1:
		if a.strange/8%2 == 1 && v.Settings().Supports(model.FeatureNodeSelections) {
			return a.useHosts(v)
		}
		return model.OpSecureCluster, SecureCluster{a.now, "author", []string{"", "key"}[a.strange/4%2]}
	case 2:
		return model.OpKeepPublicKey, KeepPublicKey{[]string{"pin", "other"}[a.strange/4%2], []byte("sealed"), v.Settings().Pin}
	}
	return model.OpForgetNodes, ForgetNodes{[]string{"n4", "nobody"}}
}

// scale changes the settings, or begins or carries on a change of size.
func (a *author) scale(v *View) (model.Opcode, any) {
	var last *model.ScaleEvent
	for e := range v.ScaleEvents() {
		last = e
	}
	switch n := a.rng.IntN(4); {
	case n == 0 && a.rng.IntN(3) == 0:
		return model.OpPauseHandover, PauseHandover{Region: "a", Pause: model.HandoverPause{Until: a.now + minute, Length: model.Duration(minute)}}
	case n == 0:
		s := model.ClusterSettings{Autoscale: model.Autoscale{Provider: model.ProviderStandby, Min: a.rng.IntN(2), Max: 3}}
		s.RegionLatency = []model.RegionLatency{{Regions: [2]string{"b", "a"}, RTT: model.Duration(second)}, {Regions: [2]string{"a", "c"}, RTT: model.Duration(1 + a.rng.IntN(9))}}
		if v.Settings().Format >= 8 {
			s.LeaderRegion = "a"
		}
		return model.OpPutSettings, PutSettings{a.now, "author", v.Settings().ModifyIndex * uint64(a.rng.IntN(2)), s}
	case last == nil || last.Ended() || n == 1:
		e := model.ScaleEvent{Kind: []string{model.ScaleUp, model.ScaleDown}[a.rng.IntN(2)], At: a.now, Load: 0.9, Steps: make([]model.ScaleStep, 1+a.rng.IntN(3))}
		return model.OpStartScaling, StartScaling{e, v.Settings().ModifyIndex}
	}
	i := a.rng.IntN(len(last.Steps))
	s := last.Steps[i]
	s.State = []string{model.ScaleDraining, model.ScaleMissing, model.ScaleDone, model.ScaleFailed}[a.rng.IntN(4)]
	return model.OpAdvanceScaling, AdvanceScaling{a.now, last.Index, i, last.Steps[i].State, last.Steps[i].Tries, s}
}

// changeToken makes a token or revokes one, or does so with a secret.
func (a *author) changeToken(v *View) (model.Opcode, any) {
	id := fmt.Sprint("t", a.rng.IntN(6))
	name := fmt.Sprint("token", a.rng.IntN(3))
	if v.index%3 == 0 {
		return a.changeSecret(v, id)
	}
	if v.index%6 == 1 {
		session := model.SessionRef{ID: id, Index: v.index / 2, ExpiresAt: a.now + second}
		return model.OpEndSessions, []EndSessions{{a.now, name, &session}, {a.now, name, nil}, {a.now, "", nil}}[v.index/6%3]
	}
	if v.index%7 == 0 {
		return a.changeQuota(v, id)
	}
	if v.index%6 == 2 && v.index%4 == 0 {
		return a.enrollWorker(v, id)
	}
	if a.rng.IntN(3) == 0 {
		return model.OpDeleteToken, DeleteToken{a.now, "author", name}
	}
	t := model.Token{ID: id, Name: name, Role: model.Roles[1+a.rng.IntN(3)], Digest: model.TokenDigest(id), ExpiresAt: (a.now + second) * model.Time(a.rng.IntN(2))}
	if t.Role == model.RoleOperator {
		t.Namespaces = []string{model.AllNamespaces, model.DefaultNamespace}[a.rng.IntN(2):]
	}
	return model.OpPutToken, PutToken{a.now, t}
}

// useHosts runs an ad hoc command, or labels a node. That is refused for a server.
func (a *author) useHosts(v *View) (model.Opcode, any) {
	if a.strange/4%2 == 0 {
		return model.OpRunCommand, adHocCommand(fmt.Sprint("c", a.strange), a.now, nil)
	}
	return model.OpSetNodeLabels, SetNodeLabels{ID: cmp.Or(v.NodeByName("worker"), v.Node("n4")).ID, Set: map[string]string{"rack": fmt.Sprint(a.strange)}}
}

// enrollWorker makes a join token, or registers a worker with it.
func (a *author) enrollWorker(v *View, id string) (model.Opcode, any) {
	token := newToken("farm", model.RoleWorker, "web")
	if v.Token(token.ID) == nil && v.index%24 == 8 {
		return model.OpPutToken, PutToken{a.now, token}
	}
	return model.OpRegisterWorker, RegisterWorker{At: a.now, ID: "worker-" + id, Token: token.ID, Worker: workerNamed("worker", 1+v.index%5)}
}

// changeQuota sets or deletes the quota of the default namespace, or notes the use of a token.
func (a *author) changeQuota(v *View, token string) (model.Opcode, any) {
	switch {
	case v.Quota(model.DefaultNamespace) != nil:
		return model.OpDeleteQuota, DeleteQuota{model.DefaultNamespace}
	case v.index%2 == 0:
		return model.OpNoteTokenUse, NoteTokenUse{a.now, []string{token}}
	}
	return model.OpPutQuota, PutQuota{a.now, model.DefaultNamespace, model.QuotaLimits{MaxWeight: new(8), MaxWaiting: new(5), MaxPriority: new(40)}}
}

// changeSecret makes a secret, seals it anew or deletes it. It draws nothing: what follows in the log
// would change.
func (a *author) changeSecret(v *View, name string) (model.Opcode, any) {
	put := PutSecret{At: a.now, By: "author", Namespace: model.DefaultNamespace, Name: name, Sealed: fmt.Append(nil, "sealed", v.index)}
	old := v.Secret(model.DefaultNamespace, name)
	switch a.secrets++; {
	case old != nil && v.index%2 == 0, a.secrets%4 == 2:
		return model.OpDeleteSecret, DeleteSecret{a.now, model.DefaultNamespace, name}
	case old != nil:
		put.Was = old.Sealed
	}
	return model.OpPutSecret, put
}

func (a *author) startRun(k model.JobKey) (model.Opcode, any) {
	a.runs++
	id := fmt.Sprintf("m%d", a.runs-a.rng.IntN(2))
	cmd := StartRun{At: a.now, ID: id, Job: k}
	if k.Name == "list" {
		cmd.Params = map[string]string{[]string{"p", "p", "p", "q"}[a.rng.IntN(4)]: "given"}
	}
	return model.OpStartRun, cmd
}

// anyEvent picks a live shard and what has been done least to shards in its
// state. Now and then it picks a shard that has ended.
func (a *author) anyEvent(v *View) (*model.Shard, string) {
	var best *model.Shard
	var event string
	least := -1
	consider := func(s *model.Shard) {
		state := stateOf(v, s)
		for _, e := range allEvents {
			if n := a.counts[state+"/"+e]*4 + a.rng.IntN(8); least < 0 || n < least {
				best, event, least = s, e, n
			}
		}
	}
	ended := a.rng.IntN(12) == 0
	for s := range scan[model.Shard](v, tableShards, indexID, nil) {
		if s.State.Ended() == ended {
			consider(s)
		}
	}
	switch {
	case best == nil:
		return nil, ""
	case best.State.Held() && a.rng.IntN(4) == 0: // so that graphs come to their ends
		event = []string{"started", "succeeded"}[a.rng.IntN(2)]
	case best.State == model.ShardPending && a.rng.IntN(3) == 0:
		event = "arm"
	}
	a.counts[stateOf(v, best)+"/"+event]++
	return best, event
}

func (a *author) command(v *View, s *model.Shard, event string) (model.Opcode, any) {
	job, ref := s.JobKey(), s.Ref()
	node := v.Node(authorNodes[a.rng.IntN(3)])
	switch event {
	case "arm", "stale_arm":
		if event == "stale_arm" {
			ref.Attempt--
		}
		return model.OpArmShards, ArmShards{a.now, []Placement{{AttemptRef: ref, Node: node.ID, Incarnation: node.Incarnation}}}
	case "move", "lose", "strand":
		if event == "move" && s.Current.Unclaimed && a.rng.IntN(2) == 0 {
			return model.OpClaimAttempts, ClaimAttempts{[]Claim{{ref, s.Current.Node, s.Current.Incarnation}}}
		}
		if event == "move" && v.supports(model.FeatureClaims) && a.rng.IntN(2) == 0 {
			event = string(DisplaceUnclaimed)
		}
		if event == "strand" && MayLeaveOut(v, s) && a.rng.IntN(2) == 0 {
			event = string(DisplaceLeaveOut)
		}
		return model.OpDisplaceShards, DisplaceShards{a.now, DisplaceKind(event), []model.AttemptRef{ref}, "silent"}
	case "evict":
		return model.OpEvictShards, EvictShards{a.now, []model.AttemptRef{ref}}
	case "leader_skip", "leader_miss":
		return model.OpDisplaceShards, DisplaceShards{a.now, DisplaceKind(strings.TrimPrefix(event, "leader_")), []model.AttemptRef{ref}, ""}
	case "pause", "resume":
		return model.OpSetPaused, SetPaused{At: a.now, Job: job, Paused: event == "pause"}
	case "new_version":
		for i := range authorJobs {
			if s := authorSpec(i, a.rng.IntN(12)); s.Key() == job {
				p := model.PutJob{Spec: s}
				for range s.Schedules {
					p.Next = append(p.Next, (a.now/second+1)*second)
				}
				return model.OpPutJobs, model.PutJobs{At: a.now, Jobs: []model.PutJob{p}}
			}
		}
	case "manual":
		return a.startRun(job)
	case "cancel":
		if v.index%4 == 0 && v.Settings().Supports(model.FeatureRunIfStopped) {
			return model.OpAbortRun, CancelRun{a.now, s.RunID}
		}
		return model.OpCancelRun, CancelRun{a.now, s.RunID}
	case "delete":
		return model.OpDeleteJob, DeleteJob{a.now, job}
	case "retry":
		// Of all ended runs: few shards that are looked at belong to one.
		var ended []*model.Run
		for r := range v.AllRuns("") {
			if r.State == model.RunFailed || r.State == model.RunCancelled {
				ended = append(ended, r)
			}
		}
		if len(ended) == 0 || a.rng.IntN(8) == 0 {
			return model.OpRetryRun, RetryRun{At: a.now, ID: s.RunID, Number: 1}
		}
		r := ended[a.rng.IntN(len(ended))]
		return model.OpRetryRun, RetryRun{At: a.now, ID: r.ID, Number: r.Retries + a.rng.IntN(3)}
	case "timeout":
		late := TimeoutRuns{At: a.now, IDs: []string{s.RunID}}
		for r := range v.Deadlines() {
			if a.rng.IntN(2) == 0 {
				late.At = max(late.At, r.Deadline)
				late.IDs = append(late.IDs, r.ID)
			}
		}
		return model.OpTimeoutRuns, late
	case "slow":
		slow := NoteSlowRuns{At: a.now, IDs: []string{s.RunID}}
		for r := range v.SlowRuns() {
			if a.rng.IntN(2) == 0 {
				slow.At = max(slow.At, r.SlowAt)
				slow.IDs = append(slow.IDs, r.ID, r.ID)
			}
		}
		return model.OpNoteSlowRuns, slow
	case "prune":
		if v.Settings().Archive != nil && a.rng.IntN(4) == 0 {
			return model.OpEraseHistory, EraseHistory{At: a.now, Job: job}
		}
		if v.Settings().Supports(model.FeatureTroubles) && a.rng.IntN(4) == 0 {
			return model.OpDismissFailures, DismissFailures{At: a.now, Job: job}
		}
		return model.OpPruneHistory, PruneHistory{At: a.now, Jobs: []model.JobKey{job}}
	case "replace":
		for r := range v.Replacing() {
			if r.JobKey() == job || a.rng.IntN(4) > 0 {
				return model.OpReplaceRuns, ReplaceRuns{a.now, r.ID}
			}
		}
		return model.OpReplaceRuns, ReplaceRuns{a.now, s.RunID}
	}
	return model.OpReportAttempts, a.reportOf(s, event)
}

func (a *author) reportOf(s *model.Shard, event string) ReportAttempts {
	r := AttemptReport{AttemptRef: s.Ref(), StartedAt: a.now - second, EndedAt: a.now, Tail: []byte("tail"), ExitResult: model.ExitResult{ExitCode: a.rng.IntN(3)}}
	switch event {
	case "succeeded", "failed", "cancelled":
		r.Kind, r.Outcome = ReportEnded, event
		if s.Task == "write" && a.rng.IntN(4) > 0 {
			r.Listed, r.Output = true, "last line"
			for i := range a.rng.IntN(7) {
				r.Items = append(r.Items, fmt.Sprint("item", i))
			}
		}
	case "stale_report":
		r.Kind = ReportNever
		r.Attempt -= 1 + a.rng.IntN(2)
	default:
		r.Kind = ReportKind(event)
	}
	c := ReportAttempts{At: a.now, Node: s.Current.Node, Incarnation: s.Current.Incarnation + uint64(a.rng.IntN(2)), Reports: []AttemptReport{r}}
	if a.rng.IntN(4) == 0 {
		c.Reports = append(c.Reports, r) // sent twice
	}
	return c
}

// explainOrBackfill notes a cause, pauses many jobs, or asks for past times of a job.
func (a *author) explainOrBackfill(v *View) (model.Opcode, any) {
	job := a.anyJob()
	switch a.rng.IntN(7) {
	case 3:
		for _, p := range v.Settings().Pauses {
			return model.OpPauseMany, PauseMany{At: a.now, Scope: p.PauseScope}
		}
		return model.OpPauseMany, PauseMany{At: a.now, Scope: model.PauseScope{Labels: []string{"change=1"}}, Paused: true}
	case 0:
		if a.rng.IntN(2) == 0 {
			return a.noteRaft(v)
		}
		return model.OpNoteOutage, NoteOutage{model.Outage{From: a.now - 3*second, Until: a.now}}
	case 1:
		var waits []Wait
		for r := range v.Runs(job) {
			waits = append(waits, Wait{r.ID, model.Cause{Kind: model.CausePool, Text: "pool"}})
		}
		return model.OpNoteWaits, NoteWaits{waits}
	case 2:
		if b := First(v.Backfills(job, 0)); b != nil && a.rng.IntN(2) == 0 { // a late command
			return model.OpDecideQueuedTime, DecideQueuedTime{At: a.now, Job: job, Time: b.Time, Drop: true}
		}
		return model.OpCancelBackfills, CancelBackfills{a.now, job}
	}
	times := []BackfillTime{{Time: model.Time(a.rng.IntN(4)) * second}}
	for f := range v.Fires(job) {
		if a.rng.IntN(4) == 0 {
			times = append(times, BackfillTime{Time: f.Last(), Row: f.ScheduledAt})
		}
	}
	trigger := []string{model.TriggerHeal, model.TriggerBackfill}[a.rng.IntN(2)]
	cmd := QueueBackfills{At: a.now, Trigger: trigger, Parallel: a.rng.IntN(3), Again: a.rng.IntN(4) == 0, Jobs: []BackfillJob{{job, times}}}
	cmd.Undone = cmd.Again && trigger == model.TriggerHeal && v.Settings().Supports(model.FeatureHealUndone)
	return model.OpQueueBackfills, cmd
}
