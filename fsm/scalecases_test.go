package fsm

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Reasons why an entry may exceed its budget.
const (
	allOrNothing = "the request is applied completely or not at all"
	oneMoment    = "all times change at the same index"
	oneRun       = "the shards of one run change together"
	boundedInput = "the size of the input or a small limit bounds the writes"
)

// scaleCases has at least one row for each command.
func scaleCases() []scaleCase {
	return slices.Concat(jobCases(), runCases(), attemptCases(), nodeCases(), alertCases(), clusterCases(), pipelineCases())
}

// fixed returns a command that does not depend on the state.
func fixed(command any) func(*scaledLab) any { return func(*scaledLab) any { return command } }

// later is a time after that of every state.
const later = start + 7200*second

func jobCases() []scaleCase {
	deleteJob, resume := fixed(DeleteJob{At: later, Job: key("a")}), fixed(SetPaused{At: later, Job: key("a")})
	prune := func(s *scaledLab) any {
		if v := s.store.Read(); !v.Prunable(v.Stats(key("a")), s.now) {
			return nil
		}
		return PruneHistory{At: s.now, Jobs: []model.JobKey{key("a")}}
	}
	return []scaleCase{
		{op: model.OpPutJobs, name: "new jobs", state: allJobs, indivisible: allOrNothing, command: func(s *scaledLab) any {
			return s.jobs(s.of(requestJobs), func(i int, job *model.JobSpec) { scheduled(i, job); job.Name += "x" })
		}},
		{op: model.OpPutJobs, name: "new graph", state: noJobs, indivisible: allOrNothing, command: func(s *scaledLab) any { return s.jobs(s.of(requestJobs), dependent) }},
		{op: model.OpPutJobs, name: "unchanged graph", state: jobGraph, command: func(s *scaledLab) any { return s.jobs(s.of(requestJobs), dependent) }},
		{op: model.OpPutJobs, name: "largest job", state: noJobs, command: func(s *scaledLab) any {
			return s.jobs(1, func(_ int, job *model.JobSpec) { *job = s.largestJob() })
		}},
		{op: model.OpPutJobs, name: "waiting runs", state: waitingRuns, command: func(s *scaledLab) any {
			return s.jobs(1, func(_ int, job *model.JobSpec) { job.Name = "a" })
		}},
		{op: model.OpPutJobs, name: "dense job", state: noJobs, command: func(s *scaledLab) any {
			return s.jobs(1, func(_ int, job *model.JobSpec) { *job = s.denseJob() })
		}},
		{op: model.OpPutJobs, name: "deleted job with a ledger ahead of the clock", indivisible: allOrNothing,
			state: longLedger.then(func(s *scaledLab) { s.must(model.OpDeleteJob, DeleteJob{At: later, Job: key("a")}) }),
			command: func(s *scaledLab) any {
				s.now = start
				return s.jobs(1, func(_ int, job *model.JobSpec) { job.Name = "a" })
			}},
		{op: model.OpApplyFile, name: "pools", state: armedRuns, indivisible: allOrNothing, command: func(s *scaledLab) any { return model.ApplyFile{Pools: s.pools()} }},
		{op: model.OpApplyDeclared, name: "calendars", state: noJobs, indivisible: allOrNothing, command: func(s *scaledLab) any { return s.declaring(s.calendars()) }},
		{op: model.OpApplyDeclared, name: "changed calendars", indivisible: allOrNothing,
			state: allJobs.then(func(s *scaledLab) { s.must(model.OpApplyDeclared, s.declaring(s.calendars())) }),
			command: func(s *scaledLab) any {
				return s.declaring(listOf(s.of(model.MaxCalendars), func(i int) model.WorkCalendar { return calendar(numberedName("c", i)) }))
			}},
		{op: model.OpDeleteCalendar, name: "many jobs", command: fixed(DeleteCalendar{Calendar: key("c")}),
			state: allJobs.then(func(s *scaledLab) { s.must(model.OpApplyDeclared, s.declaring([]model.WorkCalendar{calendar("c")})) })},
		{op: model.OpDeleteJob, name: "waiting runs", state: waitingRuns, command: deleteJob},
		{op: model.OpDeleteJob, name: "armed runs", state: armedRuns, command: deleteJob},
		{op: model.OpDeleteJob, name: "largest run", state: largestRun, command: deleteJob},
		{op: model.OpDeleteJob, name: "history", state: longHistory, command: deleteJob},
		{op: model.OpDeleteJob, name: "backfills", state: queuedBackfills, command: deleteJob},
		{op: model.OpDeleteJob, name: "followers", state: manyFollowersWait.then(func(s *scaledLab) { s.endAll(model.AttemptFailed) }), command: deleteJob},
		{op: model.OpDeleteJob, name: "ledger", state: longLedger, command: deleteJob},
		{op: model.OpSetPaused, name: "waiting runs", state: waitingRuns, command: fixed(SetPaused{At: later, Job: key("a"), Paused: true})},
		{op: model.OpSetPaused, name: "resume waiting runs", state: waitingRuns.then(func(s *scaledLab) { s.pause("a", true) }), command: resume},
		{op: model.OpSetPaused, name: "armed shards of a notified run", command: fixed(SetPaused{At: later, Job: key("a"), Paused: true}), state: largestJob.then(func(s *scaledLab) {
			s.must(model.OpStartRun, StartRun{At: s.now, ID: "r", Job: key("a"), Notified: true})
			s.finishBacklog()
			s.armAll("n1")
		})},
		{op: model.OpSetPaused, name: "resume backfills", state: queuedBackfills, command: resume},
		{op: model.OpSetPaused, name: "large fires", command: fixed(SetPaused{At: later, Job: key("a"), Paused: true}), state: noJobs.then(func(s *scaledLab) {
			job := spec("a", 1, s.manyTasks(1)...)
			job.Schedules[0].Overlap = model.OverlapQueue
			s.put(job)
			for range 10 {
				s.fired("a", nil)
			}
		})},
		{op: model.OpPauseMany, name: "armed fires", command: fixed(PauseMany{At: later, Paused: true}), state: noJobs.then(func(s *scaledLab) {
			s.putJobs(s.of(requestJobs), scheduled)
			for cmd := s.decisions(itemsPerCommand); cmd != nil; cmd = s.decisions(itemsPerCommand) {
				s.must(model.OpDecideFires, cmd)
			}
		})},
		{op: model.OpPauseMany, name: "binding", state: waitingRuns, command: fixed(PauseMany{At: later, Paused: true, Binding: true})},
		{op: model.OpReleaseJob, name: "one", state: noJobs.then(func(s *scaledLab) { s.putShadow(s.largestJob()) }), command: fixed(ReleaseJob{At: later, Job: key("a")})},
		{op: model.OpPruneHistory, name: "runs", state: longHistory, command: prune, repeat: true},
		{op: model.OpPruneHistory, name: "series of retries", command: prune, repeat: true, state: longSeries.then(func(s *scaledLab) {
			s.must(model.OpStartRun, StartRun{At: s.now, ID: "x", Job: key("a"), RetryOf: numberedName("r", 0)})
			s.endAll(model.AttemptSucceeded)
		})},
		{op: model.OpEraseHistory, name: "runs", command: fixed(EraseHistory{At: later, Job: key("a")}), state: longHistory.then(func(s *scaledLab) {
			s.must(model.OpNameCluster, NameCluster{Cluster: "c"})
		})},
		{op: model.OpPruneHistory, name: "ledger", state: longLedger, command: prune, repeat: true},
		{op: model.OpPruneHistory, name: "largest run", state: failedRun, command: fixed(PruneHistory{At: later.Add(30 * model.Day), Jobs: []model.JobKey{key("a")}})},
		{op: model.OpQueueBackfills, name: "full queue", state: queuedBackfills, indivisible: boundedInput, command: func(s *scaledLab) any {
			return s.backfillTimes(model.MaxBackfills, s.of(itemsPerCommand))
		}},
		{op: model.OpQueueBackfills, name: "waiting runs", state: waitingRuns, command: func(s *scaledLab) any { return s.backfillTimes(0, s.of(itemsPerCommand)) }},
		{op: model.OpCancelBackfills, name: "full queue", state: queuedBackfills, command: fixed(CancelBackfills{Job: key("a")})},
	}
}

func runCases() []scaleCase {
	run := numberedName("r", 0)
	cancel := fixed(CancelRun{At: later, ID: run})
	oneTask := noJobs.then(func(s *scaledLab) {
		s.put(overlapping(sharded("t", model.Shards{Count: s.of(model.MaxShards)})))
		s.startRuns(1)
	})
	// allNodes has a per_node task with a pending shard for each of the most nodes that it can have.
	allNodes := noJobs.then(func(s *scaledLab) {
		nodes := listOf(s.of(model.MaxShards), func(i int) string { return numberedName("n", i) })
		for _, id := range nodes {
			s.node(id, 1)
		}
		s.put(overlapping(sharded("t", model.Shards{PerNode: true})))
		s.startRuns(1)
		s.must(model.OpCutTasks, CutTasks{At: s.now, Cuts: []Cut{{AttemptRef: model.AttemptRef{RunID: run, Task: "t"}, Nodes: nodes}}})
		s.finishBacklog()
	})
	changeJob := func(s *scaledLab) {
		job := *s.store.Read().currentSpec(key("a"))
		job.Description = "changed"
		s.put(job)
	}
	updateWaiting := func(s *scaledLab) any {
		cmd := waitingUpdates(s.store.Read(), s.now)
		cmd.Updates = cmd.Updates[:min(len(cmd.Updates), 200)]
		if len(cmd.Updates) == 0 {
			return nil
		}
		return cmd
	}
	oneAtATime := SetParallel{At: later, ID: run, Task: "t", Max: 1}
	return []scaleCase{
		{op: model.OpCancelRun, name: "all nodes", state: allNodes, command: cancel},
		{op: model.OpSetParallel, name: "lower on all nodes", state: allNodes, indivisible: oneRun, command: fixed(oneAtATime)},
		{op: model.OpSetParallel, name: "raise on all nodes", indivisible: oneRun, command: fixed(SetParallel{At: later, ID: run, Task: "t"}),
			state: allNodes.then(func(s *scaledLab) { s.must(model.OpSetParallel, oneAtATime) })},
		{op: model.OpStartRun, name: "largest run", state: largestJob, command: fixed(StartRun{At: later, ID: "x", Job: key("a")})},
		{op: model.OpStartRun, name: "waiting runs", state: waitingRuns, command: fixed(StartRun{At: later, ID: "x", Job: key("a")})},
		{op: model.OpStartRun, name: "series of retries", state: longSeries, command: fixed(StartRun{At: later, ID: "x", Job: key("a"), RetryOf: run})},
		{op: model.OpCancelRun, name: "dense run", state: denseRun, command: cancel},
		{op: model.OpRetryRun, name: "dense run", state: denseRun.then(func(s *scaledLab) { s.endAll(model.AttemptFailed) }), command: fixed(RetryRun{At: later, ID: run, Number: 1})},
		{op: model.OpCancelRun, name: "largest run", state: largestRun, command: cancel},
		{op: model.OpAbortRun, name: "largest run", state: largestRun, command: cancel},
		{op: model.OpCancelRun, name: "running run", state: runningRun, command: cancel},
		{op: model.OpTimeoutRuns, name: "running run", state: runningRun, command: fixed(TimeoutRuns{At: later, IDs: []string{run}})},
		{op: model.OpTimeoutRuns, name: "many runs", state: watchedRuns.then((*scaledLab).startAll), command: func(s *scaledLab) any { return TimeoutRuns{At: later, IDs: s.runIDs()} }},
		{op: model.OpRetryRun, name: "largest run", state: failedRun, command: fixed(RetryRun{At: later, ID: run, Number: 1})},
		{op: model.OpRetryShards, name: "largest task", state: oneTask.then(func(s *scaledLab) { s.endAll(model.AttemptFailed) }), indivisible: oneRun,
			command: func(s *scaledLab) any { return RetryShards{At: later, ID: run, Task: "t", Seen: s.index} }},
		{op: model.OpSetParallel, name: "largest task", state: oneTask, indivisible: boundedInput, command: fixed(oneAtATime)},
		{op: model.OpUpdateWaitingRuns, name: "waiting runs", repeat: true, state: waitingRuns.then(changeJob), command: updateWaiting},
		{op: model.OpUpdateWaitingRuns, name: "armed runs", state: armedRuns.then(changeJob), command: updateWaiting},
		{op: model.OpUpdateRun, name: "largest run", indivisible: oneRun, command: fixed(UpdateRun{At: later, ID: run, Version: 2}), state: noJobs.then(func(s *scaledLab) {
			job := overlapping(s.manyTasks(1)...)
			job.Tasks[0].Shards = &model.Shards{Count: s.of(MaxUpdatedShards - model.MaxTasks)}
			s.put(job)
			s.startRuns(1)
			job.Description = "changed"
			s.put(job)
		})},
		{op: model.OpReplaceRuns, name: "large runs", repeat: true, state: noJobs.then(func(s *scaledLab) {
			job := overlapping(s.manyTasks(1)...)
			s.put(job)
			s.startRuns(5)
			job.RunOverlap = model.OverlapReplace
			s.put(job)
			s.took(s.start("a", "x"))
		}), command: func(s *scaledLab) any {
			if v := s.store.Read(); v.ConditionMet(v.Run("x")) {
				return nil
			}
			return ReplaceRuns{At: later, By: "x"}
		}},
		{op: model.OpNoteWaits, name: "many runs", state: waitingRuns, command: func(s *scaledLab) any {
			return NoteWaits{Waits: listOf(s.of(itemsPerCommand), func(i int) Wait { return Wait{numberedName("r", i), model.Cause{Kind: model.CauseCapacity}} })}
		}},
		{op: model.OpDecideFires, name: "many jobs", state: allJobs, command: func(s *scaledLab) any { return s.decisions(s.of(itemsPerCommand)) }},
		{op: model.OpDecideFires, name: "large jobs", command: func(s *scaledLab) any { return s.decisions(itemsPerCommand) }, repeat: true, state: noJobs.then(func(s *scaledLab) {
			s.putJobs(5, func(i int, job *model.JobSpec) { scheduled(i, job); job.Tasks = s.manyTasks(1) })
		})},
		{op: model.OpDecideFires, name: "waiting runs", state: waitingRuns.then(func(s *scaledLab) { s.put(spec("a", 1)) }), repeat: true, command: func(s *scaledLab) any {
			v := s.store.Read()
			first, left := v.cursor(key("a"), 0).Next, 10-count(v.Fires(key("a")))
			if left == 0 {
				return nil
			}
			return DecideFires{At: s.now, Decisions: listOf(left, func(i int) FireDecision {
				return FireDecision{Job: key("a"), Version: 2, Instant: first + model.Time(i), Next: first + model.Time(i+1)}
			})}
		}},
		{op: model.OpNoteTrigger, name: "largest run", command: func(s *scaledLab) any { return s.event("a", "n1", inbox, 0) },
			state: noJobs.then(func(s *scaledLab) { s.put(watching("a", model.OverlapAllow, s.largestJob().Tasks...)) })},
		{op: model.OpRecordMissedTimes, name: "most", command: missedTimes, state: noJobs.then(func(s *scaledLab) {
			s.put(spec("a", 0))
			s.put(follower("b", "a"))
			s.must(model.OpDeleteJob, DeleteJob{At: s.now, Job: key("b")})
			s.put(follower("b", "a"))
		})},
		{op: model.OpForgetKeys, name: "most", command: fixed(ForgetKeys{At: later.Add(2 * model.Day), Namespace: "default", Keep: model.Day}),
			indivisible: "a namespace has fewer pages than the budget has rows",
			state:       noJobs.then(func(s *scaledLab) { s.fillKeys(s.of(model.MaxKeys)) })},
		{op: model.OpDateSuccesses, name: "followers", repeat: true, command: undatedSuccesses, state: noJobs.then(func(s *scaledLab) {
			s.put(overlapping())
			s.putJobs(s.of(manyFollowers/10), func(_ int, job *model.JobSpec) { job.After, job.AfterWhen = []string{"a"}, model.AfterSameDay })
			s.startRuns(20)
			s.endAll(model.AttemptSucceeded)
		})},
		{op: model.OpContinueBacklog, name: "empty", state: waitingRuns, command: fixed(ContinueBacklog{At: later})}, // the other cases fill it
	}
}

func missedTimes(s *scaledLab) any {
	cmd := RecordMissedTimes{At: s.now, Job: key("b"), Version: 2, Upstream: "a", GapUntil: First(s.store.Read().FollowerGaps()).GapUntil, Closes: true}
	for i := range model.Time(s.of(200)) {
		cmd.Times = append(cmd.Times, MissedTime{Success: Success{RunID: "r", For: 1 + i, At: s.now}})
	}
	return cmd
}

func undatedSuccesses(s *scaledLab) any {
	cmd := DateSuccesses{At: s.now}
	for f := range s.store.Read().Undated() {
		if cmd.Dates = append(cmd.Dates, Date{Job: f.JobKey(), Upstream: f.Upstream, For: f.Days[0].For, Day: "2027-01-01"}); len(cmd.Dates) == itemsPerCommand {
			break
		}
	}
	if len(cmd.Dates) == 0 {
		return nil
	}
	return cmd
}

func attemptCases() []scaleCase {
	// ends reports what the node holds, with the longest output and a measured usage.
	ends := func(outcome string) func(s *scaledLab) any {
		return func(s *scaledLab) any {
			cmd := s.reportsOf("n1", itemsPerCommand, outcome)
			for i := range cmd.Reports {
				cmd.Reports[i].Tail, cmd.Reports[i].Used = bytes.Repeat([]byte("x"), model.MaxTail), &model.Use{MilliCores: 1}
			}
			if len(cmd.Reports) == 0 {
				return nil
			}
			return cmd
		}
	}
	succeed, fail := ends(model.AttemptSucceeded), ends(model.AttemptFailed)
	// graph is a run whose first task is armed, and whose other tasks depend on the task that dependency names.
	graph := func(shards int, dependency func(i int) int) *scaleState {
		return noJobs.then(func(s *scaledLab) {
			tasks := s.manyTasks(shards)
			for i := 1; i < len(tasks); i++ {
				tasks[i].DependsOn = []string{tasks[dependency(i)].Name}
			}
			s.put(overlapping(tasks...))
			s.startRuns(1)
			s.armAll("n1")
		})
	}
	return []scaleCase{
		{op: model.OpArmShards, name: "largest run", state: largestRun, command: func(s *scaledLab) any { return s.placements("n1", s.of(itemsPerCommand)) }},
		{op: model.OpReportAttempts, name: "waiting runs", state: armedRuns, command: succeed, repeat: true},
		{op: model.OpReportAttempts, name: "oldest runs wait", command: succeed, repeat: true, state: waitingRuns.then(func(s *scaledLab) {
			pending := s.placements("n1", MaxActiveRuns).Placements
			for some := range slices.Chunk(pending[len(pending)/2:], itemsPerCommand) {
				s.must(model.OpArmShards, ArmShards{At: s.now, Placements: some})
			}
		})},
		{op: model.OpReportAttempts, name: "backfills", command: succeed, repeat: true, state: armedRuns.then(func(s *scaledLab) {
			s.must(model.OpQueueBackfills, s.backfillTimes(0, itemsPerCommand))
		})},
		{op: model.OpReportAttempts, name: "running run", state: runningRun, command: fail, repeat: true},
		{op: model.OpReportAttempts, name: "followers", state: manyFollowersWait, command: succeed},
		{op: model.OpReportAttempts, name: "fan", state: graph(model.MaxRunShards/model.MaxTasks, func(int) int { return 0 }), command: succeed, repeat: true},
		{op: model.OpReportAttempts, name: "chain fails", state: graph(1, func(i int) int { return i - 1 }), command: fail},
		{op: model.OpReportAttempts, name: "skipped chain", state: skippedChain, command: skipFirstTask},
		{op: model.OpReportAttempts, name: "skipped chain after a timeout", state: skippedChain.then(timeOutRun), indivisible: oneRun, command: skipFirstTask},
		{op: model.OpReportAttempts, name: "dense run", state: denseRun, command: succeed, repeat: true},
		{op: model.OpReportAttempts, name: "dense run fails", state: denseRun, command: fail, repeat: true},
		{op: model.OpReportAttempts, name: "late results", state: lostRun(model.MaxRunShards / model.MaxTasks), command: lateResults},
		{op: model.OpReportAttempts, name: "late result before a chain", state: lostRun(0), indivisible: oneRun, command: lateResults},
		{op: model.OpReportAttempts, name: "least_loaded", command: succeed, repeat: true, state: noJobs.then(func(s *scaledLab) {
			job := overlapping(s.manyTasks(1)...)
			job.Strategy = model.PlaceLeastLoaded
			s.put(job)
			s.startRuns(1)
			s.armAll("n1")
		})},
		{op: model.OpReportAttempts, name: "shorter history", command: succeed, state: longHistory.then(func(s *scaledLab) {
			job := overlapping()
			job.History.Runs = 1
			s.put(job)
			s.took(s.start("a", "x"))
			s.armAll("n1")
		})},
		{op: model.OpReportAttempts, name: "receivers", state: watchedRuns.then((*scaledLab).startAll), command: fail, repeat: true},
		{op: model.OpClaimAttempts, name: "many jobs", state: noJobs.then(func(s *scaledLab) {
			n := *s.store.Read().Node("n1")
			n.Format = model.Format
			s.must(model.OpRegisterNode, RegisterNode{At: s.now, Node: n})
			s.putJobs(s.of(requestJobs), scheduled)
			for cmd := s.decisions(itemsPerCommand); cmd != nil; cmd = s.decisions(itemsPerCommand) {
				s.must(model.OpDecideFires, cmd)
			}
		}), command: func(s *scaledLab) any {
			var cmd ClaimAttempts
			for _, ref := range s.heldAttempts() {
				cmd.Claims = append(cmd.Claims, Claim{ref, "n1", 1})
			}
			return cmd
		}},
		{op: model.OpDisplaceShards, name: "lost node", state: runningRun, repeat: true, command: func(s *scaledLab) any {
			if items := s.heldAttempts(); len(items) > 0 {
				return DisplaceShards{At: s.now, Kind: DisplaceLose, Items: items[:min(len(items), itemsPerCommand)]}
			}
			return nil
		}},
		{op: model.OpEvictShards, name: "running run", state: runningRun, command: func(s *scaledLab) any {
			return EvictShards{Items: s.heldAttempts()[:s.of(itemsPerCommand)]}
		}},
		{op: model.OpCutTasks, name: "many nodes", repeat: true, command: perNodeCuts, state: fullTables.then(func(s *scaledLab) {
			s.put(overlapping(sharded("t", model.Shards{PerNode: true})))
			s.startRuns(20)
		})},
	}
}

// lostRun is a run of the most tasks that has failed because its node was lost. Each task has that many shards; with
// zero, the tasks form a chain.
func lostRun(shards int) *scaleState {
	return noJobs.then(func(s *scaledLab) {
		tasks := s.manyTasks(shards)
		for i := range tasks {
			if tasks[i].OnNodeLoss = model.OnLossFail; shards == 0 && i > 0 {
				tasks[i].DependsOn = []string{tasks[i-1].Name}
			}
		}
		s.put(overlapping(tasks...))
		s.startRuns(1)
		s.startAll()
		for items := s.heldAttempts(); len(items) > 0; items = s.heldAttempts() {
			s.must(model.OpDisplaceShards, DisplaceShards{At: s.now, Kind: DisplaceLose, Items: items[:min(len(items), itemsPerCommand)]})
			s.finishBacklog()
		}
	})
}

// lateResults reports the success of the attempts that lostRun has lost.
func lateResults(s *scaledLab) any {
	cmd := ReportAttempts{At: s.now, Node: "n1", Incarnation: 1}
	for shard := range s.store.Read().Shards(numberedName("r", 0)) {
		if shard.State == model.ShardFailed && len(cmd.Reports) < itemsPerCommand {
			cmd.Reports = append(cmd.Reports, AttemptReport{AttemptRef: shard.Ref(), Kind: ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		}
	}
	return cmd
}

func perNodeCuts(s *scaledLab) any {
	cmd := CutTasks{At: s.now}
	for shard := range s.store.Read().Pending() {
		if shard.Uncut {
			cmd.Cuts = append(cmd.Cuts, Cut{AttemptRef: shard.Ref(), Nodes: s.nodeIDs()})
		}
	}
	if len(cmd.Cuts) == 0 {
		return nil
	}
	return cmd
}

func (s *scaledLab) nodeIDs() []string {
	return listOf(s.of(model.MaxNodes), func(i int) string { return numberedName("n", i) })
}

func nodeCases() []scaleCase {
	faulty := armedRuns.then(func(s *scaledLab) {
		s.node("n2", 1)
		s.failOn("n1", model.FaultOfNode)
	})
	fault := func(s *scaledLab) uint64 { return s.store.Read().Node("n1").Fault.Index }
	scaling := func(s *scaledLab) any {
		return StartScaling{Event: model.ScaleEvent{Kind: model.ScaleUp, Steps: make([]model.ScaleStep, s.of(model.MaxNodes))}}
	}
	return []scaleCase{
		{op: model.OpRegisterNode, name: "triggers wait", state: manyWatchers, command: fixed(RegisterNode{At: later, Node: model.Node{ID: "n1", Name: "n1", Incarnation: 2}})},
		{op: model.OpSetNodeStatus, name: "triggers wait", state: manyWatchers, command: fixed(SetNodeStatus{At: later, ID: "n1", Status: model.NodeReady})},
		{op: model.OpDrainNode, name: "armed runs", state: armedRuns, command: fixed(DrainNode{At: later, ID: "n1", Status: model.NodeDraining})},
		{op: model.OpMarkFaulty, name: "armed runs", state: faulty, command: func(s *scaledLab) any {
			return MarkFaulty{At: later, ID: "n1", Fault: fault(s), ProbeError: "no room", Worked: []model.StartRecord{{Node: "n2"}}}
		}},
		{op: model.OpClearFault, name: "armed runs", state: faulty, command: func(s *scaledLab) any { return ClearFault{At: later, ID: "n1", Fault: fault(s)} }},
		{op: model.OpConfirmDead, name: "armed runs", state: armedRuns, command: fixed(ConfirmDead{At: later, ID: "n1", Life: 1})},
		{op: model.OpRevokeLeases, name: "all nodes", state: fullTables, command: func(s *scaledLab) any {
			return RevokeLeases{Nodes: listOf(s.of(model.MaxNodes), func(i int) SilentNode { return SilentNode{ID: numberedName("n", i)} })}
		}},
		{op: model.OpForgetNodes, name: "all nodes", command: func(s *scaledLab) any { return ForgetNodes{IDs: s.nodeIDs()} }, state: noJobs.then(func(s *scaledLab) {
			for _, id := range s.nodeIDs() {
				s.node(id, 1)
				s.must(model.OpSetNodeStatus, SetNodeStatus{At: s.now, ID: id, Status: model.NodeLeft})
			}
		})},
		{op: model.OpStartScaling, name: "all nodes", state: noJobs, command: scaling},
		{op: model.OpAdvanceScaling, name: "all nodes", state: noJobs.then(func(s *scaledLab) { s.must(model.OpStartScaling, scaling(s)) }), command: func(s *scaledLab) any {
			return AdvanceScaling{Index: s.index, From: model.ScalePending, To: model.ScaleStep{State: model.ScaleDone}}
		}},
	}
}

func alertCases() []scaleCase {
	return []scaleCase{
		{op: model.OpApplyReceivers, name: "all changed", state: fullTables, indivisible: allOrNothing, command: func(s *scaledLab) any {
			return model.ApplyReceivers{Receivers: s.receivers("https://hooks.example/2")}
		}},
		{op: model.OpDismissFailures, name: "groups", state: failingGroups, command: fixed(DismissFailures{At: later, Job: key("a")})},
		{op: model.OpDeleteJob, name: "failing groups", state: failingGroups, command: fixed(DeleteJob{At: later, Job: key("a")})},
		{op: model.OpDeleteReceiver, name: "full queue", state: failingJobs, indivisible: boundedInput, command: fixed(DeleteReceiver{Receiver: key("hook")})},
		{op: model.OpRecordMessages, name: "full queue", state: failingJobs, indivisible: boundedInput, command: func(s *scaledLab) any {
			m := Message{Receiver: key("hook"), Try: 1}
			for n := range s.store.Read().NotificationsFor(m.Receiver) {
				m.Seqs = append(m.Seqs, n.Seq)
			}
			return RecordMessages{At: s.now, Messages: []Message{m}}
		}},
		{op: model.OpRecordDeliveries, name: "full queue", state: failingJobs, indivisible: boundedInput, command: func(s *scaledLab) any {
			due := slices.Collect(s.store.Read().DueNotifications())
			return RecordDeliveries{At: s.now, Deliveries: listOf(s.of(itemsPerCommand), func(i int) Delivery { return Delivery{Seq: due[i].Seq, Try: 1, Error: "refused"} })}
		}},
		{op: model.OpNoteSlowRuns, name: "receivers", state: watchedRuns.then((*scaledLab).startAll), command: func(s *scaledLab) any { return NoteSlowRuns{At: later, IDs: s.runIDs()} }},
		{op: model.OpNoteLateRuns, name: "receivers", state: watchedRuns, command: func(s *scaledLab) any { return NoteLateRuns{At: later, IDs: s.runIDs()} }},
		{op: model.OpNoteConditions, name: "receivers", state: fullTables, command: fixed(NoteConditions{At: later, Raised: listOf(itemsPerCommand/2, func(i int) model.Condition {
			return model.Condition{Event: model.EventNodeLost, Subject: fmt.Sprint("n", i)}
		})})},
		{op: model.OpPutSilence, name: "full queue", state: failingJobs, command: fixed(silenceFailing)},
		{op: model.OpExpireSilence, name: "held alerts", state: silencedJobs, command: fixed(ExpireSilence{later, silenceFailing.ID})},
		{op: model.OpAdvanceSilence, name: "held alerts", state: silencedJobs, command: fixed(AdvanceSilence{later.Add(model.Day), silenceFailing.ID})},
		{op: model.OpDeleteExecutorApp, name: "executors", state: registeredExecutors, indivisible: boundedInput, command: fixed(DeleteExecutorApp{later, key("app")})},
		{op: model.OpChangeExecutors, name: "removals", state: registeredExecutors, command: func(s *scaledLab) any {
			return ChangeExecutors{At: later, Changes: listOf(s.of(model.MaxAppExecutors), func(i int) ExecutorRegistration {
				return ExecutorRegistration{App: key("app"), Address: executorAddress(i), Remove: true}
			})}
		}},
		{op: model.OpRecordCallbacks, name: "broadcast", state: runningBroadcast, command: func(s *scaledLab) any {
			cmd := RecordCallbacks{At: later}
			for shard := range s.view().Calls(key("app")) {
				cmd.Callbacks = append(cmd.Callbacks, Callback{App: key("app"), LogID: shard.Current.Call.LogID, Code: 200})
			}
			return cmd
		}},
		{op: model.OpHandOverCalls, name: "broadcast", state: runningBroadcast, command: func(s *scaledLab) any {
			cmd := HandOverCalls{At: later, From: "n1"}
			for _, ref := range s.heldAttempts() {
				cmd.Items = append(cmd.Items, Placement{AttemptRef: ref, Node: "n2", Incarnation: 1})
			}
			return cmd
		}},
		{op: model.OpRepeatAlerts, name: "open alerts", state: remindedJobs, command: fixed(RepeatAlerts{later.Add(model.Day), key("hook")})},
		{op: model.OpNoteOutage, name: "receivers", state: fullTables, command: fixed(NoteOutage{model.Outage{From: start, Until: later}})},
	}
}

func clusterCases() []scaleCase {
	setClock := func(by model.Duration) func(s *scaledLab) any {
		return func(s *scaledLab) any { return SetClock{At: s.now, Correction: by, Repeat: by < 0} }
	}
	release := func(s *scaledLab) any { return releaseOf(s.view(), start-100*second) }
	restore := func(s *scaledLab) any {
		return RestoreBackup{At: s.now, ID: "r", Pieces: s.store.Read().lastStaged().Piece + 1}
	}
	batchOf := func(op model.Opcode, command func(i int) any) func(s *scaledLab) any {
		return func(s *scaledLab) any {
			return Batch{listOf(max(s.of(commandsPerBatch), 10), func(i int) []byte { return s.encode(op, command(i)) })}
		}
	}
	inRegion := noJobs.then(func(s *scaledLab) {
		s.must(model.OpPutSettings, PutSettings{Settings: model.ClusterSettings{LeaderRegion: "a"}})
	})
	stagedJobs := allJobs.then((*scaledLab).stage)
	return []scaleCase{
		{op: model.OpSetClock, name: "back, many jobs", state: allJobs, indivisible: oneMoment, command: setClock(-model.Duration(3595 * second))},
		{op: model.OpSetClock, name: "back, ledger", state: ledgerOf(MaxRepeatedOutcomes), indivisible: oneMoment, command: setClock(-model.Duration(3600 * second))},
		{op: model.OpSetClock, name: "waiting runs", state: waitingRuns, indivisible: oneMoment, command: setClock(model.Day)},
		{op: model.OpSetClock, name: "running run", state: runningRun, indivisible: oneMoment, command: setClock(model.Day)},
		{op: model.OpReleaseTimes, name: "many jobs", state: allJobs, command: release},
		{op: model.OpReleaseTimes, name: "ledger", state: ledgerOf(MaxRepeatedOutcomes), command: release},
		{op: model.OpRestoreBackup, name: "many jobs", state: stagedJobs, indivisible: allOrNothing, command: restore},
		{op: model.OpRestoreBackup, name: "waiting runs", state: waitingRuns.then((*scaledLab).stage), indivisible: allOrNothing, command: restore},
		{op: model.OpRestoreBackup, name: "largest run", state: largestRun.then((*scaledLab).stage), indivisible: allOrNothing, command: restore},
		{op: model.OpRestoreBackup, name: "full tables", state: fullTables.then((*scaledLab).stage), indivisible: allOrNothing, command: restore},
		{op: model.OpRaiseFormat, name: "failing jobs", indivisible: allOrNothing, command: fixed(RaiseFormat{Format: model.Format}), state: failingJobs.then(func(s *scaledLab) {
			s.putRow(tableSettings, &model.Settings{Format: model.Format - 1})
		})},
		{op: model.OpStageBackup, name: "one piece", state: stagedJobs, command: fixed(StageBackup{ID: "x", Data: make([]byte, MaxStagedPiece)})},
		{op: model.OpBatch, name: "small runs", state: allJobs, command: batchOf(model.OpStartRun, func(i int) any {
			return StartRun{At: later, ID: numberedName("x", i), Job: key(numberedName("j", i%100))}
		})},
		{op: model.OpBatch, name: "largest runs", state: largestJob, command: batchOf(model.OpStartRun, func(i int) any {
			return StartRun{At: later, ID: numberedName("x", i), Job: key("a")}
		})},
		{op: model.OpBatch, name: "scans", state: fullTables, command: batchOf(model.OpPutSecret, func(int) any {
			return PutSecret{Namespace: model.DefaultNamespace, Name: "x", Sealed: []byte("x")}
		})},
		{op: model.OpPutToken, name: "full", state: fullTables, command: fixed(PutToken{At: later, Token: scaleToken(model.MaxTokens)})},
		{op: model.OpEndSessions, name: "full", state: signedOut, command: fixed(EndSessions{Name: "x"})},
		{op: model.OpEndSessions, name: "expired", state: signedOut, command: fixed(EndSessions{At: later.Add(2 * model.MaxSessionLifetime), Name: "x"})},
		{op: model.OpNoteTokenUse, name: "full", state: fullTables, command: func(s *scaledLab) any {
			return NoteTokenUse{At: later, IDs: listOf(s.of(MaxTokenUses), func(i int) string { return scaleToken(i).ID })}
		}},
		{op: model.OpRegisterWorker, name: "full", state: fullTables.then(func(s *scaledLab) { s.joinToken("farm") }), command: fixed(enrollment(later, "w", "farm"))},
		{op: model.OpPutQuota, name: "waiting runs", state: waitingRuns, command: fixed(PutQuota{later, model.DefaultNamespace, model.QuotaLimits{MaxWeight: new(1)}})},
		{op: model.OpDeleteQuota, name: "one", state: noJobs.then(func(s *scaledLab) { s.quota(model.QuotaLimits{MaxJobs: new(1)}) }), command: fixed(DeleteQuota{model.DefaultNamespace})},
		{op: model.OpDeleteToken, name: "full", state: fullTables, command: fixed(DeleteToken{At: later, Name: numberedName("t", 0)})},
		{op: model.OpPutSecret, name: "full", state: fullTables, command: fixed(PutSecret{Namespace: model.DefaultNamespace, Name: "x", Sealed: make([]byte, model.MaxSecretBytes)})},
		{op: model.OpDeleteSecret, name: "full", state: fullTables, command: fixed(DeleteSecret{Namespace: model.DefaultNamespace, Name: numberedName("s", 0)})},
		{op: model.OpDeletePool, name: "full", state: fullTables, command: fixed(DeletePool{Name: numberedName("p", 0)})},
		{op: model.OpSecureCluster, name: "all nodes", state: fullTables, command: fixed(SecureCluster{At: later})},
		{op: model.OpPutSettings, name: "latencies", state: noJobs, command: func(s *scaledLab) any {
			return PutSettings{Settings: model.ClusterSettings{RegionLatency: listOf(s.of(model.MaxRegionLatencies), func(i int) model.RegionLatency {
				return model.RegionLatency{Regions: [2]string{"a", numberedName("r", i)}, RTT: model.Duration(second)}
			})}}
		}},
		{op: model.OpNoteRefusedCall, name: "one", state: allJobs, command: fixed(NoteRefusedCall{At: later, Job: model.JobKey{Namespace: model.DefaultNamespace, Name: numberedName("j", 0)}})},
		{op: model.OpRunCommand, name: "one", state: allJobs, command: fixed(adHocCommand("c1", later, nil))},
		{op: model.OpSetNodeLabels, name: "one", state: noJobs.then(func(s *scaledLab) {
			s.joinToken("farm")
			s.must(model.OpRegisterWorker, enrollment(s.now, "w", "farm"))
		}), command: fixed(SetNodeLabels{ID: "w", Set: map[string]string{"role": "web"}})},
		// The remaining commands write the settings at most, whatever the size of the state.
		{op: model.OpSetValueKeys, name: "all", state: noJobs, command: fixed(SetValueKeys{Keys: make([]model.ValueKey, model.MaxValueKeys)})},
		{op: model.OpKeepPublicKey, name: "one", state: noJobs, command: fixed(KeepPublicKey{Pin: "pin"})},
		{op: model.OpNameCluster, name: "one", state: noJobs, command: fixed(NameCluster{Cluster: "c"})},
		{op: model.OpCheckState, name: "many jobs", state: allJobs, command: fixed(CheckState{})},
		{op: model.OpSetRaftTimings, name: "one", state: noJobs, command: fixed(SetRaftTimings{
			Timings: model.MeasuredTimings{RaftTimings: model.RaftTimingsFor(0, 0), Since: later},
		})},
		{op: model.OpNoteElection, name: "one", state: noJobs, command: fixed(NoteElection{model.Election{Term: 1}})},
		{op: model.OpNoteLeader, name: "one", state: noJobs, command: fixed(NoteLeader{At: later, Term: 1, Name: "n1"})},
		{op: model.OpNoteClockRestart, name: "one", state: noJobs, command: fixed(NoteClockRestart{})},
		{op: model.OpNoteSlowDisk, name: "one", state: noJobs, command: fixed(NoteSlowDisk{model.SlowDisk{Node: "n1", From: later}})},
		{op: model.OpPauseHandover, name: "one", state: inRegion, command: fixed(PauseHandover{Region: "a"})},
	}
}

func pipelineCases() []scaleCase {
	run := numberedName("r", 0)
	waiting := func(change func(*model.Task)) *scaleState {
		return noJobs.then(func(s *scaledLab) {
			job := overlapping(s.manyTasks(1)...)
			for i := range job.Tasks {
				change(&job.Tasks[i])
			}
			s.put(spec("called", 0))
			s.put(job)
			s.startRuns(1)
			s.endAll(model.AttemptSucceeded)
		})
	}
	decideAll := func(action WaitAction) func(*scaledLab) any {
		return func(s *scaledLab) any {
			cmd := DecideWaits{At: later}
			for shard := range s.store.Read().Shards(run) {
				if shard.Wait != nil && len(cmd.Decisions) < itemsPerCommand {
					cmd.Decisions = append(cmd.Decisions, DecisionOn(shard, action, ""))
				}
			}
			if len(cmd.Decisions) == 0 {
				return nil
			}
			return cmd
		}
	}
	approvals := waiting(func(t *model.Task) { *t = approval(t.Name) })
	conditions := waiting(func(t *model.Task) {
		t.When, t.Shards = "true", &model.Shards{Count: model.MaxRunShards / model.MaxTasks}
	})
	return []scaleCase{
		{op: model.OpDecideWaits, name: "conditions", state: conditions, repeat: true, command: decideAll(WaitRelease)},
		{op: model.OpDecideWaits, name: "timeouts", state: approvals, repeat: true, command: decideAll(WaitExpire)},
		{op: model.OpCancelRun, name: "approvals", state: approvals, command: fixed(CancelRun{At: later, ID: run})},
		{op: model.OpDecideApproval, name: "largest run", state: approvals, command: func(s *scaledLab) any {
			shard := First(s.store.Read().TimedWaits())
			return DecideApproval{At: start, ID: run, Task: shard.Task, Attempt: shard.Current.Number, Approve: true}
		}},
		{op: model.OpDecideQueuedTime, name: "largest run", command: func(s *scaledLab) any { return queueDecision(s.view(), key("a"), s.now) },
			state: largestJob.then(func(s *scaledLab) {
				job := s.largestJob()
				job.MakeUp = model.MakeUpNextRun
				s.put(job)
				s.must(model.OpQueueBackfills, s.backfillTimes(0, 1))
				s.endAll(model.AttemptFailed)
				s.queueHeal("a", &model.Answer{}, 1)
			})},
		{op: model.OpRetryRunWithOptions, name: "largest run", command: fixed(RetryRunWithOptions{RetryRun: RetryRun{At: later, ID: run, Number: 1}, Version: 2}),
			state: failedRun.then(func(s *scaledLab) {
				job := s.largestJob()
				job.Description = "changed"
				s.put(job)
			})},
	}
}
