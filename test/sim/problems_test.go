package sim

import (
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

func examplePipelines(t *testing.T) []model.JobSpec {
	files, _ := filepath.Glob("../../docs/examples/pipelines/*.hcl")
	sources, err := jobspec.ReadFiles(files, nil)
	content, diags := jobspec.Decode(sources, jobspec.Options{Include: jobspec.ReadBelow})
	if err != nil || diags.HasErrors() || len(content.Jobs) < 10 {
		t.Fatalf("%d jobs: %v, %v", len(content.Jobs), err, diags)
	}
	return content.Jobs
}

// A rolling upgrade, the example pipelines, a pause, a drain and a rolling restart are all intended.
//
//rota:suite long
func TestNoFalseAlarms(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		formats := map[string]int{"n1": model.Format - 1, "n2": model.Format - 1, "n3": model.Format - 1}
		a := newAlerted(t, Options{Formats: formats, Work: func(req proc.StartRequest) Outcome {
			out := scripted(req)
			if variable(req, "ROTA_JOB") == "import-prices" { // its file does not arrive
				out.ExitCode = 1
			}
			return out
		}})
		restartAll := func() {
			for _, n := range a.Nodes() {
				n.Stop()
				delete(formats, n.Name)
				a.Run(5 * time.Second)
				n.Start()
				a.Wait("all are back", time.Minute, a.settled)
			}
		}
		restartAll()
		a.Wait("the newest format", time.Minute, func() bool { return a.settings().Format == model.Format })
		a.Apply(examplePipelines(t)...)
		a.startManual("import-prices", "polls")
		a.Propose(model.OpStartRun, func(now model.Time) any {
			return fsm.StartRun{At: now, ID: "asks", Job: jobNamed("deploy"), Params: map[string]string{"version": "1.4.2"}}
		})
		a.expect(45*time.Second, 0, "waits for approval")
		a.Propose(model.OpSetPaused, func(now model.Time) any { return fsm.SetPaused{At: now, Job: jobNamed("test-suite"), Paused: true} })
		restartAll()
		drained := a.followers()[0]
		a.drain(drained, 0)
		a.expect(time.Minute, 0)
		a.Propose(model.OpSetNodeStatus, func(now model.Time) any {
			return fsm.SetNodeStatus{At: now, ID: drained.agent.ID(), Status: model.NodeMaintenance}
		})
		drained.Stop()
		a.expect(7*time.Minute, 0)
		if f := a.finding(a.Leader(), api.CheckRuns); f.Status != api.HealthInfo || len(f.Problems) != 2 {
			t.Errorf("the poll and the approval must be information: %+v", f)
		}
	})
}

func TestAProblemOutlivesItsLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		a.Apply(manualJob("train", func(t *model.Task) { t.Constraints = []model.Constraint{{Attribute: "label.gpu", Value: "yes"}} }))
		a.expect(45*time.Second, 1, "no node meets the requirements of job train")
		since := a.finding(a.Leader(), api.CheckNeeds).Problems[0].Since
		old := a.Leader()
		old.Kill()
		a.Run(10 * time.Second)
		old.Start()
		a.expect(time.Minute, 1)
		if now := a.finding(old, api.CheckNeeds).Problems[0].Since; since == 0 || now != since {
			t.Errorf("the problem began at %s, and now at %s", since, now)
		}
		a.Apply(manualJob("train", func(*model.Task) {}))
		a.expect(50*time.Second, 0, "train no longer has the problem")
	})
}

//rota:suite long
func TestACrashLoopIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		n := a.followers()[0]
		for range 6 {
			n.Crash()
			n.Start()
			a.Run(14 * time.Second)
		}
		a.expect(0, 1, "the agent of node "+n.Name+" has crashed")
		a.expect(6*time.Minute, 0, "node "+n.Name+" no longer has the problem")
	})
}
