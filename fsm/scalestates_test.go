package fsm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Sizes for which there is no limit, or whose limit is outside this package.
const (
	manyJobs      = 100_000
	manyFollowers = 20_000
	// requestJobs is the most jobs that the API accepts in one request.
	requestJobs = 10_000
	// itemsPerCommand is the most placements, decisions or reports that a node puts into one command.
	itemsPerCommand = 1000
	// commandsPerBatch is the proposer's limit.
	commandsPerBatch = 512
)

func numberedName(prefix string, i int) string { return fmt.Sprintf("%s%06d", prefix, i) }

// listOf returns the n values that item makes.
func listOf[T any](n int, item func(i int) T) []T {
	list := make([]T, n)
	for i := range list {
		list[i] = item(i)
	}
	return list
}

// jobs returns a command with n jobs named j000000 and so on, each of which edit may change.
func (s *scaledLab) jobs(n int, edit func(i int, job *model.JobSpec)) model.PutJobs {
	return model.PutJobs{At: s.now, Jobs: listOf(n, func(i int) model.PutJob {
		job := spec(numberedName("j", i), 0)
		edit(i, &job)
		return model.PutJob{Spec: job, Next: listOf(len(job.Schedules), func(int) model.Time { return s.now + 10*second })}
	})}
}

func (s *scaledLab) putJobs(n int, edit func(i int, job *model.JobSpec)) {
	for some := range slices.Chunk(s.jobs(n, edit).Jobs, requestJobs) {
		s.must(model.OpPutJobs, model.PutJobs{At: s.now, Jobs: some})
	}
}

func scheduled(_ int, job *model.JobSpec) { job.Schedules = spec("", 1).Schedules }

// dependent makes a job follow the ten jobs before it.
func dependent(i int, job *model.JobSpec) {
	for j := max(0, i-10); j < i; j++ {
		job.After = append(job.After, numberedName("j", j))
	}
}

// overlapping returns a job named "a" whose runs may overlap.
func overlapping(tasks ...model.Task) model.JobSpec {
	job := spec("a", 0, tasks...)
	job.RunOverlap = model.OverlapAllow
	return job
}

// manyTasks returns the most tasks of a job, with the most shards of a run between them.
func (s *scaledLab) manyTasks(shards int) []model.Task {
	return listOf(s.of(model.MaxTasks), func(i int) model.Task {
		t := task(numberedName("t", i))
		if shards > 1 {
			t.Shards = &model.Shards{Count: shards}
		}
		return t
	})
}

func (s *scaledLab) largestJob() model.JobSpec {
	job := overlapping(s.manyTasks(model.MaxRunShards / model.MaxTasks)...)
	job.Timeout = model.Duration(second)
	return job
}

// denseJob has layerTasks tasks, and further tasks that each depend on all of those.
func (s *scaledLab) denseJob() model.JobSpec {
	const layerTasks, dependentTasks = 25, 4000
	tasks := listOf(layerTasks+s.of(dependentTasks), func(i int) model.Task { return task(numberedName("t", i)) })
	for i := layerTasks; i < len(tasks); i++ {
		tasks[i].DependsOn = listOf(layerTasks, func(j int) string { return tasks[j].Name })
	}
	return overlapping(tasks...)
}

func (s *scaledLab) startRuns(n int) {
	for i := range n {
		s.took(s.start("a", numberedName("r", i)))
	}
	s.finishBacklog()
}

// endAll runs everything that is pending or held, until nothing is left.
func (s *scaledLab) endAll(outcome string) {
	for s.armAll("n1"); s.store.Read().HoldsAny("n1"); s.armAll("n1") {
		s.must(model.OpReportAttempts, s.reportsOf("n1", itemsPerCommand, outcome))
		s.finishBacklog()
	}
}

// startAll arms all pending shards and reports their starts.
func (s *scaledLab) startAll() {
	s.armAll("n1")
	reports := s.reportsOf("n1", model.MaxRunShards, "").Reports
	for i := range reports {
		reports[i].Kind = ReportStarted
	}
	for some := range slices.Chunk(reports, 100) {
		s.must(model.OpReportAttempts, ReportAttempts{At: s.now, Node: "n1", Incarnation: 1, Reports: some})
	}
}

// decisions returns the next fires of up to n jobs, or nil if each has fired.
func (s *scaledLab) decisions(n int) any {
	cmd := DecideFires{At: s.now}
	for cur := range s.store.Read().Due() {
		if len(cmd.Decisions) == n {
			break
		}
		cmd.Decisions = append(cmd.Decisions, FireDecision{Job: cur.JobKey(), Version: cur.Version, Instant: cur.Next, Arm: on("n1")})
	}
	if len(cmd.Decisions) == 0 {
		return nil
	}
	return cmd
}

// heldAttempts returns the attempts that node n1 holds.
func (s *scaledLab) heldAttempts() (refs []model.AttemptRef) {
	for shard := range s.store.Read().HeldBy("n1") {
		refs = append(refs, shard.Ref())
	}
	return refs
}

func (s *scaledLab) runIDs() []string {
	return listOf(s.of(itemsPerCommand), func(i int) string { return numberedName("r", i) })
}

func (s *scaledLab) backfillTimes(first, n int) QueueBackfills {
	times := listOf(n, func(i int) BackfillTime { return BackfillTime{Time: model.Time(1 + first + i)} })
	return QueueBackfills{At: s.now, Trigger: model.TriggerBackfill, Parallel: model.MaxParallel, Jobs: []BackfillJob{{Job: key("a"), Times: times}}}
}

func (s *scaledLab) receivers(url string) []model.ReceiverSpec {
	return listOf(s.of(model.MaxReceivers), func(i int) model.ReceiverSpec {
		r := model.ReceiverSpec{Name: numberedName("r", i), Kind: model.ReceiverWebhook, URL: model.Secret(url)}
		r.Complete(numberedName("ns", i/model.MaxNamespaceReceivers))
		return r
	})
}

func (s *scaledLab) calendars() []model.WorkCalendar {
	return listOf(s.of(model.MaxCalendars), func(i int) model.WorkCalendar {
		return calendar(numberedName("c", i), listOf(300, func(day int) string { return fmt.Sprint(2027+day/12, fmt.Sprintf("-%02d-01", 1+day%12)) })...)
	})
}

func (s *scaledLab) pools() []model.PutPool {
	return listOf(s.of(model.MaxPools), func(i int) model.PutPool { return model.PutPool{Name: numberedName("p", i), Limit: 1} })
}

func scaleToken(i int) model.Token {
	name := numberedName("t", i)
	return model.Token{ID: name, Name: name, Role: model.RoleViewer, Digest: model.TokenDigest(name)}
}

// stage moves to a new cluster, and puts a backup of the old one into its log.
func (s *scaledLab) stage() {
	backup, piece := s.backedUp(), 0
	s.lab = newLab(s.t)
	for data := range slices.Chunk(backup, MaxStagedPiece) {
		s.must(model.OpStageBackup, StageBackup{ID: "r", Piece: piece, Data: data})
		piece++
	}
}

// then returns a state that continues another.
func (base *scaleState) then(more func(s *scaledLab)) *scaleState {
	return &scaleState{func(s *scaledLab) {
		base.build(s)
		s.finishBacklog()
		more(s)
	}}
}

// ledgerOf returns a state in which one job has that many outcomes.
func ledgerOf(outcomes int) *scaleState {
	return noJobs.then(func(s *scaledLab) {
		job := spec("a", 1)
		job.History.Outcomes = model.Duration(second)
		s.put(job)
		first := s.view().cursor(key("a"), 0).Next
		for some := range slices.Chunk(listOf(s.of(outcomes), func(i int) FireDecision {
			return FireDecision{Job: key("a"), Version: 1, Instant: first + model.Time(i), Next: first + model.Time(i+1), Skip: model.ReasonBlackout}
		}), itemsPerCommand) {
			s.must(model.OpDecideFires, DecideFires{At: s.now, Decisions: some})
		}
	})
}

// The states of scaleCases. Each has the node n1. A single job is named "a", and its runs r000000 and so on.
var (
	noJobs      = &scaleState{func(*scaledLab) {}}
	allJobs     = &scaleState{func(s *scaledLab) { s.putJobs(s.of(manyJobs), scheduled) }}
	jobGraph    = &scaleState{func(s *scaledLab) { s.putJobs(s.of(requestJobs), dependent) }}
	largestJob  = &scaleState{func(s *scaledLab) { s.put(s.largestJob()) }}
	largestRun  = largestJob.then(func(s *scaledLab) { s.startRuns(1) })
	runningRun  = largestRun.then((*scaledLab).startAll)
	failedRun   = largestRun.then(func(s *scaledLab) { s.endAll(model.AttemptFailed) })
	waitingRuns = &scaleState{func(s *scaledLab) {
		job := overlapping()
		job.History.Runs = s.of(model.MaxHistoryRuns)
		s.put(job)
		s.startRuns(s.of(MaxActiveRuns) - 1)
	}}
	armedRuns    = waitingRuns.then(func(s *scaledLab) { s.armAll("n1") })
	manyWatchers = &scaleState{func(s *scaledLab) {
		s.putJobs(s.of(model.MaxWatchedJobs), func(_ int, job *model.JobSpec) { *job = watching(job.Name, model.OverlapAllow) })
		s.must(model.OpSetNodeStatus, SetNodeStatus{At: s.now, ID: "n1", Status: model.NodeLeft})
		for i := range s.of(model.MaxWatchedJobs) {
			cmd := s.event(numberedName("j", i), "n1", inbox, 0)
			s.now -= second
			s.must(model.OpNoteTrigger, cmd)
		}
	}}
	longHistory = &scaleState{func(s *scaledLab) {
		job := overlapping()
		job.History = model.History{Runs: model.MaxHistoryRuns, Age: model.Duration(second)}
		s.put(job)
		s.startRuns(s.of(model.MaxHistoryRuns))
		s.endAll(model.AttemptSucceeded)
	}}
	longLedger = ledgerOf(model.MaxOutcomes)
	// failingGroups has the most groups of one job, each with an open incident.
	failingGroups = &scaleState{func(s *scaledLab) {
		s.putReceivers(pager())
		s.put(byCustomer(model.OverlapForbid, "customer"))
		for i := range s.of(model.MaxTroubledGroups) {
			s.took(s.startFor(fmt.Sprint(i)))
			s.endAll(model.AttemptFailed)
		}
	}}
	// longSeries has the most runs of a history, each of which has repeated the one before it and failed.
	longSeries = &scaleState{func(s *scaledLab) {
		job := overlapping()
		job.History = model.History{Runs: model.MaxHistoryRuns, Age: model.Duration(second)}
		s.put(job)
		previous := ""
		for i := range s.of(model.MaxHistoryRuns) - 1 {
			s.must(model.OpStartRun, StartRun{At: s.now, ID: numberedName("r", i), Job: key("a"), RetryOf: previous})
			s.endAll(model.AttemptFailed)
			previous = numberedName("r", i)
		}
	}}
	// denseRun has an armed run of two layers of tasks, with as many dependencies between them as fit into a job.
	denseRun = &scaleState{func(s *scaledLab) {
		s.put(s.denseJob())
		s.startRuns(1)
		s.armAll("n1")
	}}
	manyFollowersWait = &scaleState{func(s *scaledLab) {
		s.put(overlapping())
		s.putJobs(s.of(manyFollowers), func(_ int, job *model.JobSpec) { job.After = []string{"a"} })
		s.startRuns(1)
		s.armAll("n1")
	}}
	queuedBackfills = &scaleState{func(s *scaledLab) {
		s.put(overlapping())
		s.pause("a", true)
		s.must(model.OpQueueBackfills, s.backfillTimes(0, s.of(model.MaxBackfills-itemsPerCommand)))
	}}
	// fullTables has the most nodes, tokens, secrets, pools and receivers.
	fullTables = &scaleState{func(s *scaledLab) {
		for i := range s.of(model.MaxNodes) {
			s.node(numberedName("n", i), 1)
		}
		for i := range s.of(model.MaxTokens) - 1 {
			s.must(model.OpPutToken, PutToken{At: s.now, Token: scaleToken(i)})
			s.took(putSecret(s.lab, numberedName("s", i), strings.Repeat("x", model.MaxAllSecretBytes/model.MaxSecrets-16)))
		}
		s.must(model.OpApplyFile, model.ApplyFile{Pools: s.pools(), PutJobs: model.PutJobs{At: s.now}})
		s.putReceivers(s.receivers("https://hooks.example/1")...)
	}}
	// signedOut has the most rows of sign-outs.
	signedOut = &scaleState{func(s *scaledLab) {
		for i := range s.of(maxSignOuts) {
			s.must(model.OpEndSessions, EndSessions{At: s.now, Name: numberedName("u", i)})
		}
	}}
	// failingJobs has a receiver with the most alerts and notifications, and the most notifications of notify blocks.
	failingJobs = &scaleState{func(s *scaledLab) {
		s.putReceivers(receiver("hook", model.ReceiverWebhook))
		s.putJobs(s.of(MaxOpenAlerts), func(i int, job *model.JobSpec) {
			job.Labels = map[string]string{"team": "data"}
			job.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: []string{model.EventFailure}, URL: "http://127.0.0.1/hook"}}
		})
		for i := range s.of(MaxOpenAlerts) {
			s.took(s.start(numberedName("j", i), numberedName("r", i)))
		}
		s.endAll(model.AttemptFailed)
	}}
	// silencedJobs has those alerts held by a silence, and remindedJobs has them with a repeat interval.
	silenceFailing = PutSilence{At: start, ID: "s", Scope: model.SilenceScope{Namespace: model.DefaultNamespace, Labels: []string{"team"}}, For: model.Day}
	silencedJobs   = failingJobs.then(func(s *scaledLab) {
		s.must(model.OpPutSilence, silenceFailing)
		for s.view().Silence(silenceFailing.ID).Withdrawing {
			s.must(model.OpAdvanceSilence, AdvanceSilence{s.now, silenceFailing.ID})
		}
	})
	// registeredExecutors has an app with the most executors, and runningBroadcast a running attempt on each of them.
	registeredExecutors = &scaleState{func(s *scaledLab) { s.declareApp("app", s.of(model.MaxAppExecutors)) }}
	runningBroadcast    = registeredExecutors.then(func(s *scaledLab) {
		s.node("n2", 1)
		s.put(spec("a", 0, broadcastTask("all")))
		s.took(s.start("a", "r"))
		for range 2 { // the gate, and then the other shards
			s.armAll("n1")
			for _, shard := range slices.Collect(s.view().Calls(key("app"))) {
				if shard.State == model.ShardArmed {
					s.sent(shard, shard.Executor)
				}
			}
			s.finishBacklog()
		}
	})
	remindedJobs = failingJobs.then(func(s *scaledLab) {
		r := receiver("hook", model.ReceiverWebhook)
		r.RepeatInterval = model.MinRepeatInterval
		s.putReceivers(r)
	})
	// watchedRuns has runs that are slow and late, of a job with the most receivers.
	watchedRuns = &scaleState{func(s *scaledLab) {
		s.putReceivers(listOf(s.of(model.MaxNamespaceReceivers), func(i int) model.ReceiverSpec {
			return receiver(numberedName("r", i), model.ReceiverWebhook, model.EventSlow, model.EventLate, model.EventFailure)
		})...)
		job := overlapping()
		job.ExpectedDuration, job.Timeout = model.Duration(second), model.Duration(second)
		s.put(job)
		s.startRuns(s.of(itemsPerCommand))
	}}
)
