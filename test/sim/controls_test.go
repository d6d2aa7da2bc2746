package sim

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// withScene plays a test on three nodes whose processes take two seconds.
func withScene(t *testing.T, play func(s *predictionScene)) {
	synctest.Test(t, func(t *testing.T) {
		s := &predictionScene{Cluster: NewCluster(t, taking(2*time.Second))}
		s.Wait("the newest format", time.Minute, func() bool { return s.settings().Format == model.Format })
		clients := newClients(s.Cluster)
		t.Cleanup(clients.close)
		s.client = clients.apis[s.followers()[0].Name]
		play(s)
	})
}

func (s *predictionScene) applyText(text string) {
	content, diags := jobspec.Decode([]jobspec.Source{{Name: "jobs.hcl", Bytes: []byte(text)}}, jobspec.Options{})
	if diags.HasErrors() {
		s.t.Fatal(diags)
	}
	s.must(s.client.Put(s.t.Context(), api.PutJobs{Jobs: content.Jobs}, false))
}

func (s *predictionScene) runsOfJob(job string) []*model.Run {
	return slices.Collect(s.freshest().Read().Runs(jobNamed(job)))
}

//rota:suite long
func TestARepeatRunsWhenItWasPredictedAlthoughTheLeaderStops(t *testing.T) {
	withScene(t, func(s *predictionScene) {
		s.applyText(`job "j" {
			trigger "repeat" { delay = "30s" }
			task "t" { command = "/load${run.last_success}" }
		}`)
		s.Run(10 * time.Second)
		job, err := s.client.Job(s.t.Context(), jobNamed("j"), 0)
		s.must(job, err)
		forecast, err := s.client.Upcoming(s.t.Context(), api.UpcomingQuery{Within: "1m"})
		s.must(forecast, err)
		s.same("next", "j", forecast.Future.Items[0].Times, []model.Time{job.Next.WholeSeconds()})
		s.Leader().Stop()
		s.Run(40 * time.Second)
		runs := s.runsOfJob("j")
		if len(runs) != 3 || !runs[2].Delayed() {
			s.t.Fatalf("want two ended runs and a pending one: %+v", runs)
		}
		s.same("the delay", "j", 30*time.Second, job.Next.Sub(runs[0].EndedAt))
		s.same("the lateness", "j", time.Duration(0), runs[1].StartedAt.Sub(job.Next).Round(time.Second))
		s.same("run.last_success", "j", runs[0].RunTime(), runs[1].LastSuccess)
	})
}

//rota:suite long
func TestTheForecastOfOverlapFollowsOverlapBy(t *testing.T) {
	withScene(t, func(s *predictionScene) {
		for customer, want := range map[string]string{"same": model.VerdictSkipped, "other": model.VerdictRuns} {
			at := model.At(time.Now().Add(20 * time.Second))
			s.applyText(fmt.Sprintf(`job %q {
				overlap_by = ["customer"]
				param "customer" { default = %[1]q }
				schedule {
					at     = %q
					params = { customer = "same" }
				}
				task "t" {
					driver  = "approval"
					timeout = "1h"
				}
			}`, customer, at.Seconds()))
			s.startManual(customer, customer)
			s.Run(5 * time.Second)
			forecast, err := s.client.Upcoming(s.t.Context(), api.UpcomingQuery{Selection: api.Selection{Job: customer}, Within: "1m"})
			s.must(forecast, err)
			s.Run(20 * time.Second)
			s.same("the verdict", customer, forecast.Future.Items[0].Verdict, want)
			s.same("the skip", customer, want == model.VerdictSkipped, s.ledgerOf(jobNamed(customer))[0].Reason == model.ReasonOverlap)
		}
	})
}

func TestHealAndRetryKeepTheParamsOfAScheduleThatHasMoved(t *testing.T) {
	withScene(t, func(s *predictionScene) {
		scheduleIn := func(d time.Duration) {
			s.applyText(fmt.Sprintf(`job "j" {
				param "mode" { default = "quick" }
				schedule {
					at     = %q
					params = { mode = "full" }
				}
				task "t" { command = "/load" }
			}`, model.At(time.Now().Add(d)).Seconds()))
		}
		from := model.At(time.Now()).Seconds()
		scheduleIn(20 * time.Second)
		s.must(s.client.PauseJob(s.t.Context(), jobNamed("j"), 0))
		s.Run(30 * time.Second)
		scheduleIn(time.Hour)
		s.must(s.client.ResumeJob(s.t.Context(), jobNamed("j")))
		s.must(s.client.Heal(s.t.Context(), api.Selection{Job: "j"}, []string{model.ReasonPaused}, api.BackfillOptions{Period: api.Period{From: from}}))
		healed := s.runsOfJob("j")[0]
		s.Propose(model.OpCancelRun, func(now model.Time) any { return fsm.CancelRun{At: now, ID: healed.ID} })
		s.Run(20 * time.Second)
		again, err := s.client.RetryLatest(s.t.Context(), healed.ID)
		s.must(again, err)
		s.same("the modes", "j", []string{"full", "full"}, []string{healed.Params["mode"], again.Params["mode"]})
	})
}

//rota:suite long
func TestARunThatIsCalledForANodeFollowsAbsentNodes(t *testing.T) {
	for policy, want := range map[string]model.RunState{model.AbsentFail: model.RunFailed, model.AbsentWait: model.RunSucceeded} {
		withScene(t, func(s *predictionScene) {
			s.applyText(fmt.Sprintf(`job "steps" {
				task "t" { command = "/upgrade" }
			}
			job "roll" {
				task "hosts" {
					driver = "job"
					job    = "steps"
					shards {
						per_node     = true
						absent_nodes = %q
					}
				}
			}`, policy))
			absent := s.followers()[1]
			absent.Stop()
			s.startManual("roll", "r")
			s.Run(time.Minute)
			absent.Start()
			s.Run(20 * time.Second)
			s.wantState("r", want)
		})
	}
}

func TestAnUpdatedRunDoesNotCallItsJobForAnExcludedNode(t *testing.T) {
	withScene(t, func(s *predictionScene) {
		exclude := func(node string) {
			s.applyText(fmt.Sprintf(`job "steps" {
				task "t" { command = "/upgrade" }
			}
			job "roll" {
				constraint {
					attribute = "name"
					operator  = "!="
					value     = %q
				}
				task "hosts" {
					driver = "job"
					job    = "steps"
					shards {
						per_node     = true
						max_parallel = 1
						max_failures = 0
					}
				}
			}`, node))
		}
		exclude("none")
		s.startManual("roll", "r")
		s.Run(time.Second)
		exclude("n2")
		s.Propose(model.OpUpdateRun, func(now model.Time) any { return fsm.UpdateRun{At: now, ID: "r", Version: 2} })
		s.Run(10 * time.Second)
		s.wantState("r", model.RunSucceeded)
		var nodes []string
		for _, run := range s.runsOfJob("steps") {
			nodes = append(nodes, run.Nodes...)
		}
		s.same("the nodes", "steps", []string{"n1", "n3"}, nodes)
	})
}
