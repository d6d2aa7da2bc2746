package sim

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A job waits in the way that its word wait=KIND names. The wait concerns its first task, or its last one if the job
// has the word "last". With the word "workspace", its tasks share one.
const (
	waitTrue     = "true"     // a condition that is met
	waitFalse    = "false"    // a condition that skips the task
	waitPoll     = "poll"     // some first attempts say "not yet"
	waitCall     = "call"     // an added task calls the job callee
	waitRun      = "run"      // an added task waits for the probe's run of the same time
	waitApproval = "approval" // an added task waits for the step "approve"
)

const (
	pipelineJob = "p"
	callee      = "q"
	// waitTask is the name of the added task, and waitTimeout is its timeout.
	waitTask    = "wait"
	waitTimeout = model.Duration(6 * time.Second)
	notYetCode  = 75
)

// addWait makes a job, whose tasks form a chain, wait as its words say.
func addWait(spec *model.JobSpec, opt map[string]string) error {
	_, spec.Workspace = opt["workspace"]
	_, last := opt["last"]
	task := &spec.Tasks[0]
	if last {
		task = &spec.Tasks[len(spec.Tasks)-1]
	}
	added := model.Task{Name: waitTask, Timeout: waitTimeout}
	switch kind := opt["wait"]; kind {
	case "":
		return nil
	case waitTrue, waitFalse:
		task.When = kind
		return nil
	case waitPoll:
		task.Poll = &model.Poll{Every: model.MinPollEvery, Timeout: 2 * model.MinPollEvery, NotYet: []int{notYetCode}}
		task.Args = append(slices.Clip(task.Args), "poll")
		return nil
	case waitCall:
		added.Driver, added.Other = model.DriverJob, &model.OtherJob{Job: callee}
	case waitRun:
		added.Driver, added.Other = model.DriverWait, &model.OtherJob{Job: probe}
	case waitApproval:
		added.Driver = model.DriverApproval
	default:
		return fmt.Errorf("%w: wait=%s", ErrMalformed, kind)
	}
	if last {
		added.DependsOn = []string{task.Name}
	} else {
		task.DependsOn = []string{waitTask}
	}
	spec.Tasks = append(spec.Tasks, added)
	return nil
}

// addPipeline adds a job that waits, and the actions of its users, to every other schedule. It draws from a source of its
// own, so the other steps of a seed stay the same. Consecutive seeds take turns in the ways to wait.
func (g *generator) addPipeline(seed uint64) {
	if seed%2 == 0 {
		return
	}
	kinds := []string{waitCall, waitApproval, waitPoll, waitTrue, waitRun, waitFalse, ""}
	own := *g
	own.Rand, own.jobs, own.pipeline = rand.New(rand.NewPCG(seed, 2)), []string{pipelineJob}, true
	own.wait = kinds[seed/2%uint64(len(kinds))]
	if own.wait == waitCall {
		own.add(0, "apply", "n1", callee, "work=400ms stop_after=5s grace=1s fail=10", pick(&own, "", "workspace"))
	}
	own.add(time.Duration(500+own.IntN(1500))*time.Millisecond, "apply", own.anyNode(), own.job(pipelineJob))
	for range 1 + own.IntN(3) {
		own.action(own.moment())
	}
	for range own.IntN(3) {
		own.add(own.moment(), "later", pipelineJob, own.span().String())
	}
	for i := 0; own.wait == waitApproval && i < 8; i++ {
		own.add(own.moment(), pick(&own, "approve", "approve", "reject"), pipelineJob)
	}
	g.steps = own.steps
}

// pipelineWords writes a random job that waits. Its runs are long, so it fires less often than the other jobs.
func (g *generator) pipelineWords(name string) string {
	words := []string{
		name, fmt.Sprintf("rev=%d", g.version), "wait=" + g.wait, pick(g, "", "last"), pick(g, "every=3s", "every=4s"), "misfire=skip",
		"overlap=" + pick(g, "allow", "forbid", "replace"), pick(g, "work=50ms", "work=900ms"), pick(g, "graph=1", "graph=2"), "grace=1s",
	}
	if g.wait == "" || g.chance(40) {
		words = append(words, "workspace", "graph=2", pick(g, "", "shards=2"))
	}
	if g.chance(30) {
		words = append(words, "fail=30 tries=2 backoff=1s")
	}
	return strings.Join(append(words, g.onLoss()...), " ")
}

// propose sends a command to the leader, if there is one, and does not wait for the result.
func (p *player) propose(op model.Opcode, command func(now model.Time) any) {
	leader := p.c.Leader()
	if leader == nil {
		return
	}
	agent := leader.agent
	p.clients.wg.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
		defer cancel()
		cmd := command(agent.Now())
		_, _, err := agent.Propose(ctx, op, cmd)
		p.c.Trace.Note(leader.Name, "proposed %+v: %v", cmd, err)
	})
}

// runLater is the step "later JOB SPAN", which requests a delayed run.
func runLater(p *player, args []string) error {
	return withDuration(args, 1, func(d time.Duration) {
		id := fmt.Sprintf("later-%d", time.Since(p.began).Milliseconds())
		p.propose(model.OpStartRun, func(now model.Time) any {
			return fsm.StartRun{At: now, ID: id, Job: jobNamed(args[0]), NotBefore: now.Add(model.Duration(d))}
		})
	})
}

// decideApproval makes the steps "approve JOB" and "reject JOB", which decide on the newest run that asks.
func decideApproval(approve bool) func(p *player, args []string) error {
	return func(p *player, args []string) error {
		if len(args) == 0 {
			return fmt.Errorf("%w: a job is missing", ErrMalformed)
		}
		var asks *model.Shard
		v := p.c.freshest().Read()
		for run := range v.ActiveRuns(jobNamed(args[0])) {
			if s := v.Shard(run.ID, waitTask, 0); s != nil && s.Wait.Is(model.WaitApproval) {
				asks = s
			}
		}
		if asks != nil {
			p.propose(model.OpDecideApproval, func(now model.Time) any {
				return fsm.DecideApproval{At: now, ID: asks.RunID, Task: waitTask, Attempt: asks.Current.Number, Approve: approve}
			})
		}
		return nil
	}
}
