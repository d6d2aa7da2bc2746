package executor

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// foreign occurs in everything that belongs to work which is never placed on the node under test.
const foreign = "foreign"

// randomCluster changes a store at random, as a leader and three nodes might. Refused commands are part of the game.
type randomCluster struct {
	*fsmtest.State
	random *rand.Rand
	now    model.Time
	runs   []string
	// lives is the current incarnation of the node under test.
	lives uint64
}

func newRandomCluster(t *testing.T, seed uint64) *randomCluster {
	c := &randomCluster{State: fsmtest.New(t), random: rand.New(rand.NewPCG(seed, 7)), now: model.Time(1000 * time.Hour), lives: 1}
	for _, id := range []string{self, elsewhere, "node-3"} {
		c.register(id, 1)
	}
	for _, spec := range randomSpecs(c.random) {
		c.put(spec)
	}
	c.putSecret("token")
	c.putSecret(foreign)
	return c
}

func oneOf[T any](random *rand.Rand, choices ...T) (choice T) {
	if len(choices) == 0 {
		return choice
	}
	return choices[random.IntN(len(choices))]
}

func randomSpecs(random *rand.Rand) []model.JobSpec {
	every := func(overlap string) []model.Schedule {
		return []model.Schedule{{Every: model.Duration(time.Second), Overlap: overlap, StartDeadline: oneOf(random, 0, model.Duration(3*time.Second))}}
	}
	all := []string{"${run.id} ${run.job} ${run.namespace} ${run.version} ${run.scheduled_at} ${run.trigger} ${run.attempt} ${node.id} ${node.region} ${node.labels.disk}"}
	return []model.JobSpec{
		{Name: "forbid", Schedules: every(model.OverlapForbid), Tasks: []model.Task{{Name: "main", Command: "x", Args: all, Weight: 60}}},
		{Name: "queue", Schedules: every(model.OverlapQueue), Tasks: []model.Task{
			{Name: "main", Command: "x", Env: map[string]string{"A": "${secrets.token}"}, Retry: model.Retry{Attempts: 3, Backoff: model.Duration(time.Second)}},
		}},
		{Name: "missing", Tasks: []model.Task{{Name: "main", Command: "x", Args: []string{"${secrets.none}"}}}},
		{Name: "graph", Schedules: every(model.OverlapQueue), Params: []model.Param{{Name: "day", Default: new("mon")}}, Tasks: []model.Task{
			{Name: "list", Driver: model.DriverShell, Command: "x ${params.day}"},
			{Name: "each", Command: "x", DependsOn: []string{"list"}, Shards: &model.Shards{ItemsFrom: "list"}, Args: []string{"${tasks.list.output}", "${shard.name}"}},
			{Name: foreign, Command: foreign, DependsOn: []string{"list"}, Args: []string{"${secrets.foreign}"}},
		}},
		{Name: "items", Tasks: []model.Task{{Name: "main", Command: "x", Args: []string{"${shard.items} ${shard.name}"}, Shards: &model.Shards{Count: 2, Items: []string{"a", "b", "c"}}}}},
		{Name: "empty", Tasks: []model.Task{{Name: "main", Command: "x", Shards: &model.Shards{Range: &[2]int64{3, 3}}}}},
		{Name: "after", After: []string{"items"}, Tasks: []model.Task{{Name: "main", Command: "x", Args: []string{"${run.upstream_id}"}}}},
		{Name: foreign, Schedules: every(model.OverlapAllow), Tasks: []model.Task{{Name: foreign, Command: foreign, Args: []string{"${secrets.foreign}"}}}},
	}
}

func (c *randomCluster) register(id string, life uint64) {
	c.Do(model.OpRegisterNode, fsm.RegisterNode{At: c.now, Node: model.Node{
		ID: id, Name: id, Incarnation: life, Capacity: 100, Region: "eu", Labels: map[string]string{"disk": fmt.Sprint("ssd", life)},
	}})
}

func (c *randomCluster) put(spec model.JobSpec) {
	spec.Namespace = model.DefaultNamespace
	next := slices.Repeat([]model.Time{c.now.Add(model.Duration(time.Second))}, len(spec.Schedules))
	c.Do(model.OpPutJobs, model.PutJobs{At: c.now, Jobs: []model.PutJob{{Spec: spec, Next: next}}})
}

// putSecret stores a secret whose sealed form is its value; see openPlainSecret.
func (c *randomCluster) putSecret(name string) {
	value := fmt.Appendf(nil, "%s-value-%020d", name, c.random.Uint64())
	c.Do(model.OpPutSecret, fsm.PutSecret{At: c.now, Namespace: model.DefaultNamespace, Name: name, Sealed: value})
}

func openPlainSecret(v *fsm.View, namespace, name string) (string, error) {
	if s := v.Secret(namespace, name); s != nil {
		return string(s.Sealed), nil
	}
	return "", errNoSecret
}

// placement chooses a node for a task.
func (c *randomCluster) placement(task string) fsm.Placement {
	if task == foreign || c.random.IntN(3) == 0 {
		return fsm.Placement{Node: oneOf(c.random, elsewhere, "node-3"), Incarnation: 1}
	}
	return fsm.Placement{Node: self, Incarnation: c.lives}
}

func (c *randomCluster) step() {
	v := c.Store.Read()
	c.now = c.now.Add(model.Duration(c.random.IntN(600)) * model.Duration(time.Millisecond))
	job, held := oneOf(c.random, slices.Collect(v.Jobs(model.JobKey{}))...), oneOf(c.random, slices.Collect(v.Held())...)
	switch n := c.random.IntN(100); {
	case n < 15:
		c.fire(v, job)
	case n < 25:
		c.startRun(job)
	case n < 50:
		c.armPending(v)
	case n < 82 && held != nil:
		c.report(held.Ref(), held.Current.Node, held.Current.Incarnation)
	case n < 90 && held != nil:
		c.Entry(model.OpDisplaceShards, fsm.DisplaceShards{At: c.now, Kind: oneOf(c.random, fsm.DisplaceLose, fsm.DisplaceLose, fsm.DisplaceMove), Items: []model.AttemptRef{held.Ref()}})
	default:
		c.intervene(job, held)
	}
}

// intervene does what operators and restarts do. held may be nil.
func (c *randomCluster) intervene(job *model.Job, held *model.Shard) {
	switch n := c.random.IntN(7); {
	case n == 0:
		c.Entry(model.OpSetPaused, fsm.SetPaused{At: c.now, Job: job.Key(), Paused: c.random.IntN(3) == 0})
	case n == 1:
		c.lives++
		c.register(self, c.lives)
	case n == 2:
		c.putSecret("token")
	case n == 3:
		spec := oneOf(c.random, randomSpecs(c.random)...)
		spec.Description = fmt.Sprint(c.now)
		c.put(spec)
	case held == nil:
	case n == 4:
		c.Entry(model.OpCancelRun, fsm.CancelRun{At: c.now, ID: held.RunID})
	case n == 5:
		c.Entry(model.OpEvictShards, fsm.EvictShards{At: c.now, Items: []model.AttemptRef{held.Ref()}})
	case len(held.Past) > 0:
		ref, past := held.Ref(), oneOf(c.random, held.Past...)
		ref.Attempt = past.Number
		c.report(ref, past.Node, past.Incarnation)
	}
}

func (c *randomCluster) fire(v *fsm.View, job *model.Job) {
	for cursor := range v.Cursors(job.Key()) {
		place := c.placement(job.Name)
		c.Entry(model.OpDecideFires, fsm.DecideFires{At: c.now, Decisions: []fsm.FireDecision{{
			Job: job.Key(), Version: cursor.Version, Instant: cursor.Next, Next: max(cursor.Next, c.now).Add(model.Duration(2 * time.Second)), Arm: &place,
		}}})
	}
}

func (c *randomCluster) startRun(job *model.Job) {
	c.runs = append(c.runs, fmt.Sprint("run", len(c.runs)))
	start := fsm.StartRun{At: c.now, ID: c.runs[len(c.runs)-1], Job: job.Key()}
	if job.Name == "graph" {
		start.Params = map[string]string{"day": "***"}
		start.Masked = &model.MaskedParams{Exact: map[string]string{"day": "in-param"}, Secrets: []string{"in-param"}}
	}
	c.Entry(model.OpStartRun, start)
}

func (c *randomCluster) armPending(v *fsm.View) {
	arm := fsm.ArmShards{At: c.now}
	for s := range v.Pending() {
		place := c.placement(s.Task)
		place.AttemptRef = s.Ref()
		arm.Placements = append(arm.Placements, place)
	}
	c.Entry(model.OpArmShards, arm)
}

func (c *randomCluster) report(ref model.AttemptRef, node string, life uint64) {
	r := fsm.AttemptReport{AttemptRef: ref, Kind: oneOf(c.random, fsm.ReportStarted, fsm.ReportEnded, fsm.ReportEnded, fsm.ReportNever), StartedAt: c.now, EndedAt: c.now}
	r.Outcome = oneOf(c.random, model.AttemptSucceeded, model.AttemptSucceeded, model.AttemptFailed)
	if node != self {
		r.Tail = []byte(foreign)
	}
	if ref.Task == "list" {
		r.Output, r.Items, r.Listed = "in-output", []string{"plain", "in-item"}, true
		r.Masked = &model.MaskedOutput{Output: "***", OutputSecrets: []string{"in-output"}, Items: []string{"plain", "***"}, ItemSecrets: []string{"in-item"}}
	}
	c.Entry(model.OpReportAttempts, fsm.ReportAttempts{At: c.now, Node: node, Incarnation: life, Reports: []fsm.AttemptReport{r}})
}
