package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// table is the number of a table within this program. Snapshots have numbers of their own, see rowTypes.
type table uint8

func (t table) String() string { return layoutOf[t].Name }

// Tables of the store, with their keys.
const (
	tableJobs     table = iota // namespace, name: what a person applied, less its content
	tableVersions              // job, number: the content of one version, which never changes
	tableCursors               // job, schedule: its next fire time, and the last decided one
	tableFires                 // job, time: the ledger, with outcome and reason of each fire
	tableRuns                  // ID
	tableTasks                 // run, name: a task of a run, its shards added up
	tableShards                // run, task, index: state, current attempt, the last ten earlier ones
	tableNodes                 // ID: what a node reports at each start, and what an operator sets
	tableStats                 // job: counts of outcomes, and how much history is kept
	tableSettings              // one row: the log format that may be written, and the operators' settings
	tableFollows               // job, its follower: a name of an after list, seen from the job that it names

	tableNotifications  // number: an event on its way to one receiver, or undeliverable
	tableNotifyStats    // one row: counts, and the number of the latest
	tablePools          // name: limit, what is in use, and by how many jobs it is named
	tableScaling        // index: the last decisions of the autoscaler, with their steps
	tableStaged         // number: pieces of a backup that is being restored
	tableTokens         // ID: who may use the API for what, with the SHA-256 of the secret
	tableAudit          // number: the last changes that people have made
	tableSecrets        // namespace, name: values for jobs, sealed with the key file
	tableDeleted        // namespace, name: a job that is gone, and whose history is kept
	tableBackfills      // job, time: a past time that the job was asked to run for
	tableReceivers      // namespace, name: where events go, and how the deliveries stand
	tableAlerts         // job, receiver, event, subject, group: a problem that is not over
	tableCalendars      // namespace, name: working days and days off
	tableDefaults       // namespace: what its jobs get when they are applied
	tableWatches        // job: its boot and path triggers
	tableMarks          // job, node, trigger: what the node has seen of the trigger
	tableQuarantines    // job, version, task: the nodes on which it could not start
	tableBacklog        // job, kind, run or node: work that is left to later entries
	tableSignOuts       // name: the sessions of a token or person that were ended before they expired
	tableQuotas         // namespace: limits on its jobs, runs and weight
	tableSilences       // ID: alerts that are held back for a time
	tableClusterEvents  // number: an event in the history of the cluster
	tableEventCursor    // one row: the number of the latest event, and the latest leader
	tableExecutorApps   // namespace, name: an application whose executors may register
	tableExecutors      // app, address: a registered executor
	tableJobGenerations // app: the jobIds that have changed
	tableProblems       // kind, namespace, subject: a problem that has lasted and not ended
	tableTaskSuccesses  // job, task, params: the times of its latest successes
	tableKeyPages       // namespace, number: idempotency keys

	tableCount
)

// Secondary indexes.
const (
	indexID = "id"
	// byJob lists a job's runs in the order in which they entered the log.
	byJob = "job"
	// byActive lists a job's runs that have not ended, in the order in which
	// they entered the log.
	byActive = "active"
	// byWaiting lists those of a job's runs that no person has started, that nothing has begun
	// of, and that wait for no other run (overlap allow).
	byWaiting = "waiting"
	// byEnded lists a job's runs that have ended, in the order in which they entered the log.
	byEnded = "ended"
	// byUnopened lists a job's active runs whose gate has not started, or that wait for fires to be retracted.
	byUnopened = "unopened"
	// activeCount counts a job's active runs, and backfillCount the active runs of heal and backfill among them.
	activeCount   = "active count"
	backfillCount = "backfill count"
	// namespaceCount holds what each namespace uses of its quota: its jobs, its waiting runs, or the weight of its
	// held shards. waitingCount counts the waiting runs of each job.
	namespaceCount = "namespace count"
	waitingCount   = "waiting count"
	// bySeries lists the runs that retry --latest has started, by the run that they all repeat.
	bySeries = "series"
	// byReplacing lists the runs that are to make an end of others when their
	// time comes.
	byReplacing = "replacing"
	// byInheriting lists the runs of followers that wait for the leader to choose their nodes.
	byInheriting = "inheriting"
	// byDeadline orders the runs that may time out.
	byDeadline = "deadline"
	// byNode lists the shards that a node holds, and its marks of triggers.
	byNode = "node"
	// byAwaited lists the shards by the node from which they await the result of a lost attempt.
	byAwaited = "awaited"
	// byPending lists the shards that wait for a place, in the order of the queue, queued backfills, follows
	// with a success that has no day yet, due marks, and the backlog in its order.
	byPending = "pending"
	// byDue orders the cursors by their next time, the pending notifications by that of their next
	// try, deleted jobs by when they were, jobs by the end of their pause, and waiting shards by the end of their wait.
	byDue = "due"
	// byUsesJobs lists the versions that call, wait for or notify a job.
	byUsesJobs = "uses jobs"
	// byTrouble lists the counts of the jobs that are failing, have missed a time, or have dropped the success of a task.
	byTrouble = "trouble"
	// bySlow orders the runs that are to be noted as slow.
	bySlow = "slow"
	// byKept lists the notifications that have failed or were dropped.
	byKept = "kept"
	// byLate orders the runs that are to be noted as late.
	byLate = "late"
	// byReceiver lists the notifications that wait for a receiver, byLane those among them of one job or subject.
	byReceiver = "receiver"
	byLane     = "lane"
	// byIncident lists the alerts of a receiver by their incidents.
	byIncident = "incident"
	// byScope lists the silences that have not ended, and bySilence the alerts that each silence holds back.
	byScope   = "scope"
	bySilence = "silence"
	// byName orders the tokens and the nodes by their names.
	byName = "name"
	// byServer lists the nodes that are not workers, and byRevoked the nodes whose lease is revoked.
	byServer  = "server"
	byRevoked = "revoked"
	// statusCount counts the nodes of each status.
	statusCount = "status count"
	// byDelayed lists a job's delayed runs by their time, and delayedCount counts those of each namespace.
	byDelayed    = "delayed"
	delayedCount = "delayed count"
	// byRepeat lists the versions that have a repeat trigger, and the delayed runs of that trigger.
	byRepeat = "repeat"
	// byGroup lists a job's active runs by their overlap group, and groupedCount counts them by the names of that group.
	// For alerts, see groupedAlertKey.
	byGroup      = "group"
	groupedCount = "grouped count"
	// byWorkspace lists the runs whose workspace a node must keep.
	byWorkspace = "workspace"
	// byUnevaluated lists the shards whose wait needs an evaluation by the leader, and byFollowing those whose wait
	// depends on the state of a job.
	byUnevaluated = "unevaluated"
	byFollowing   = "following"
	// reservedInNamespace, reservedBelowRun and reservedByJob add up the shards that active called runs have reserved at
	// each depth: in a namespace, below a root, and for one job below a root.
	reservedInNamespace = "reserved in namespace"
	reservedBelowRun    = "reserved below run"
	reservedByJob       = "reserved by job"
	// liveCount counts the live shards of a namespace's sharded tasks. byThrottled lists the tasks that wait for it to
	// fall, and throttledCount counts them.
	liveCount      = "live count"
	byThrottled    = "throttled"
	throttledCount = "throttled count"
	// workerCount counts the workers, under workerCountKey.
	workerCount = "worker count"
	// executorCount counts all executors, under executorCountKey, and appCount those of each app.
	executorCount = "executor count"
	appCount      = "app count"
	// byCall lists the held shards that call a handler, by app and logId. byLostCall does so for lost calls.
	byCall     = "call"
	byLostCall = "lost call"
	// bySuccessTime orders the successes of a job's tasks by their latest time, and successCount counts those of each job.
	bySuccessTime = "success time"
	successCount  = "success count"
)

var workerCountKey, executorCountKey = rowkey.Text("workers"), rowkey.Text("executors")

// layouts has the tables in the order in which they are written: the catalog needs jobs before versions.
var layouts, layoutOf, indexCount = numbered([]*storage.Layout{
	tableOf(tableJobs, "jobs",
		storage.IndexOf(indexID, func(j *model.Job) []byte { return rowkey.Job(j.Key()) }),
		storage.IndexOf(byDue, pauseEndKey),
		storage.CountOf(namespaceCount, func(j *model.Job) []byte { return rowkey.Text(j.Namespace) })),
	tableOf(tableDeleted, "deleted",
		storage.IndexOf(indexID, func(j *model.DeletedJob) []byte { return rowkey.Job(j.Key()) }),
		storage.IndexOf(byDue, func(j *model.DeletedJob) []byte { return rowkey.Timed(j.DeletedAt, rowkey.Job(j.Key())) })),
	storage.OfJob(tableOf(tableVersions, "versions",
		storage.IndexOf(indexID, func(v *model.JobVersion) []byte { return rowkey.Version(v.JobKey(), v.Version) }),
		versionIndex(byUsesJobs, func(v *model.JobVersion) bool { return v.Outline().UsesJobs }),
		versionIndex(byRepeat, func(v *model.JobVersion) bool { return v.Outline().Repeat != 0 })),
		(*model.JobVersion).JobKey, indexID),
	storage.OfJob(tableOf(tableCursors, "cursors",
		storage.IndexOf(indexID, func(c *model.Cursor) []byte { return rowkey.Cursor(c.JobKey(), c.Schedule) }),
		storage.IndexOf(byDue, func(c *model.Cursor) []byte {
			if c.Next == 0 {
				return nil
			}
			return rowkey.Timed(c.Next, rowkey.Cursor(c.JobKey(), c.Schedule))
		})),
		(*model.Cursor).JobKey, indexID),
	storage.OfJob(storage.Paged(tableOf(tableFires, "fires", storage.IndexOf(indexID, func(f *model.Fire) []byte { return rowkey.Fire(f.JobKey(), f.ScheduledAt) }))),
		(*model.Fire).JobKey, indexID),
	runsLayout(),
	tasksLayout(),
	shardsLayout(),
	tableOf(tableNodes, "nodes", nodeIndexes()...),
	tableOf(tableStats, "stats", storage.IndexOf(indexID, func(s *model.JobStats) []byte { return rowkey.Job(s.JobKey()) }), storage.IndexOf(byTrouble, troubleKey)),
	tableOf(tableSettings, "settings", storage.IndexOf(indexID, func(*model.Settings) []byte { return rowkey.Text("settings") })),
	tableOf(tablePools, "pools", storage.IndexOf(indexID, func(p *model.Pool) []byte { return rowkey.Text(p.Name) })),
	tableOf(tableScaling, "scaling", storage.IndexOf(indexID, func(e *model.ScaleEvent) []byte { return rowkey.Number(e.Index) })),
	tableOf(tableStaged, "staged", storage.IndexOf(indexID, func(p *StagedPiece) []byte { return rowkey.Number(uint64(max(p.Piece, 0))) })),
	storage.OfJob(tableOf(tableFollows, "follows", storage.IndexOf(indexID, (*Follow).key), storage.IndexOf(byPending, (*Follow).undatedKey),
		storage.IndexOf(byDue, (*Follow).gapKey)),
		(*Follow).upstreamKey, indexID),
	storage.OfJob(tableOf(tableNotifications, "notifications", notificationIndexes()...), (*model.Notification).JobKey, byJob),
	tableOf(tableNotifyStats, "notify_stats", storage.IndexOf(indexID, func(*NotifyStats) []byte { return rowkey.Text("notifications") })),
	tableOf(tableTokens, "tokens",
		storage.IndexOf(indexID, func(t *model.Token) []byte { return rowkey.Text(t.ID) }),
		storage.IndexOf(byName, func(t *model.Token) []byte { return rowkey.Texts(t.Name, t.ID, 0) })),
	tableOf(tableAudit, "audit", storage.IndexOf(indexID, func(p *auditPage) []byte { return rowkey.Number(p.Last) })),
	tableOf(tableSecrets, "secrets", storage.IndexOf(indexID, func(s *model.StoredSecret) []byte { return rowkey.Texts(s.Namespace, s.Name, 0) })),
	storage.OfJob(tableOf(tableBackfills, "backfills",
		storage.IndexOf(indexID, func(b *model.Backfill) []byte { return rowkey.Fire(b.JobKey(), b.Time) }),
		storage.IndexOf(byPending, func(b *model.Backfill) []byte {
			if !b.Queued {
				return nil
			}
			return rowkey.Fire(b.JobKey(), b.Time)
		})),
		(*model.Backfill).JobKey, indexID, byPending),
	tableOf(tableReceivers, "receivers", storage.IndexOf(indexID, func(r *model.Receiver) []byte { return rowkey.Job(r.Spec.Key()) })),
	tableOf(tableAlerts, "alerts",
		storage.IndexOf(indexID, alertKey),
		storage.IndexOf(byIncident, func(a *model.Alert) []byte { return append(incidentKey(a), alertKey(a)...) }),
		storage.IndexOf(bySilence, heldAlertKey),
		storage.IndexOf(byGroup, groupedAlertKey),
		storage.IndexOf(byDue, reminderKey)),
	tableOf(tableProblems, "problems", storage.IndexOf(indexID, func(c *model.Condition) []byte { return problemKey(c.Key()) })),
	tableOf(tableCalendars, "calendars", storage.IndexOf(indexID, func(c *model.WorkCalendar) []byte { return rowkey.Job(c.Key()) })),
	tableOf(tableDefaults, "defaults", storage.IndexOf(indexID, func(d *model.NamespaceDefaults) []byte { return rowkey.Text(d.Namespace) })),
	tableOf(tableWatches, "watches", storage.IndexOf(indexID, func(w *model.Watch) []byte { return rowkey.Job(w.JobKey()) })),
	tableOf(tableMarks, "marks", markIndexes()...),
	tableOf(tableQuarantines, "quarantines", storage.IndexOf(indexID, func(q *model.Quarantine) []byte { return quarantineKey(q.JobKey(), q.Version, q.Task) })),
	tableOf(tableBacklog, "backlog", storage.IndexOf(indexID, (*BacklogItem).key), storage.IndexOf(byPending, (*BacklogItem).orderKey)),
	tableOf(tableSignOuts, "sign_outs", storage.IndexOf(indexID, func(s *signOut) []byte { return signOutKey(s.Name) })),
	tableOf(tableQuotas, "quotas", storage.IndexOf(indexID, func(q *model.Quota) []byte { return rowkey.Text(q.Namespace) })),
	tableOf(tableSilences, "silences",
		storage.IndexOf(indexID, func(s *model.Silence) []byte { return rowkey.Text(s.ID) }),
		storage.IndexOf(byScope, activeSilenceKey)),
	tableOf(tableClusterEvents, "cluster_events", clusterEventIndexes()...),
	tableOf(tableEventCursor, "event_cursor", storage.IndexOf(indexID, func(*eventCursor) []byte { return eventCursorKey })),
	tableOf(tableExecutorApps, "executor_apps", storage.IndexOf(indexID, func(a *model.ExecutorApp) []byte { return rowkey.Job(a.Key()) })),
	tableOf(tableExecutors, "executors",
		storage.IndexOf(indexID, func(e *model.Executor) []byte { return executorKey(e.Key(), e.Address) }),
		storage.CountOf(executorCount, func(*model.Executor) []byte { return executorCountKey }),
		storage.CountOf(appCount, func(e *model.Executor) []byte { return rowkey.Job(e.Key()) })),
	tableOf(tableJobGenerations, "job_generations", storage.IndexOf(indexID, func(g *model.JobGenerations) []byte { return rowkey.Job(g.App) })),
	taskSuccessesLayout(),
	tableOf(tableKeyPages, "key_pages", storage.IndexOf(indexID, func(p *model.KeyPage) []byte { return keyPageKey(p.Namespace, p.Number) })),
})

func tableOf(t table, name string, indexes ...*storage.Index) *storage.Layout {
	return storage.TableOf(storage.Table(t), name, indexes...)
}

// numbered gives the indexes of all tables their numbers, and returns the tables by their own too.
func numbered(tables []*storage.Layout) (_ []*storage.Layout, byTable [tableCount]*storage.Layout, indexes int) {
	for _, l := range tables {
		byTable[l.Table] = l
	}
	return tables, byTable, storage.NumberIndexes(tables)
}

// primaryOf returns the number of a table's primary index.
func primaryOf(t table) memstore.Index { return layoutOf[t].Indexes[0].Number }

// versionIndex returns an index of the versions for which listed is true.
func versionIndex(name string, listed func(*model.JobVersion) bool) *storage.Index {
	return storage.IndexOf(name, func(v *model.JobVersion) []byte {
		if !listed(v) {
			return nil
		}
		return rowkey.Version(v.JobKey(), v.Version)
	})
}

func runsLayout() *storage.Layout {
	l := tableOf(tableRuns, "runs", slices.Concat(runIndexes(), runCounts(), reservationCounts(), delayedRunIndexes(), overlapGroupIndexes(), workspaceIndexes())...)
	l = storage.OfJob(l, (*model.Run).JobKey, byJob, byActive, byWaiting, byEnded, byUnopened, byDelayed, byRepeat, byGroup)
	return storage.WithSameKey(l, func(a, b *model.Run) bool { return a.ID == b.ID })
}

func tasksLayout() *storage.Layout {
	primary := storage.IndexOf(indexID, func(t *model.RunTask) []byte { return rowkey.Task(t.RunID, t.Name) })
	l := tableOf(tableTasks, "tasks", append([]*storage.Index{primary}, throttledTaskIndexes()...)...)
	l = storage.OfRun(l, func(t *model.RunTask) string { return t.RunID }, indexID)
	return storage.WithSameKey(l, func(a, b *model.RunTask) bool { return a.RunID == b.RunID && a.Name == b.Name })
}

func shardsLayout() *storage.Layout {
	l := tableOf(tableShards, "shards", slices.Concat(shardIndexes(), waitIndexes(), callIndexes())...)
	l = storage.OfRun(l, func(s *model.Shard) string { return s.RunID }, indexID)
	return storage.WithSameKey(l, func(a, b *model.Shard) bool { return a.Index == b.Index && a.RunID == b.RunID && a.Task == b.Task })
}

func nodeIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(indexID, func(n *model.Node) []byte { return rowkey.Text(n.ID) }),
		storage.IndexOf(byName, func(n *model.Node) []byte { return rowkey.Texts(n.Name, n.ID, 0) }),
		storage.IndexOf(byServer, func(n *model.Node) []byte {
			if n.Worker {
				return nil
			}
			return rowkey.Text(n.ID)
		}),
		storage.IndexOf(byRevoked, func(n *model.Node) []byte {
			if n.Revoked == nil {
				return nil
			}
			return rowkey.Text(n.ID)
		}),
		storage.CountOf(workerCount, func(n *model.Node) []byte {
			if !n.Worker {
				return nil
			}
			return workerCountKey
		}),
		storage.CountOf(statusCount, func(n *model.Node) []byte { return rowkey.Text(string(n.Status)) }),
	}
}

func runIndexes() []*storage.Index {
	ofJob := storage.IndexOf(byJob, func(r *model.Run) []byte { return rowkey.Entered(r.JobKey(), r.CreateIndex, r.ID) })
	return []*storage.Index{
		storage.IndexOf(indexID, func(r *model.Run) []byte { return rowkey.Text(r.ID) }),
		ofJob,
		storage.SubsetOf(byActive, ofJob, (*model.Run).IsActive),
		storage.SubsetOf(byEnded, ofJob, func(r *model.Run) bool { return r.State.Ended() }),
		storage.SubsetOf(byUnopened, ofJob, func(r *model.Run) bool { return r.IsActive() && (!r.Opened || len(r.WaitsFor) > 0) }),
		storage.SubsetOf(byWaiting, ofJob, func(r *model.Run) bool {
			return r.State == model.RunPending && !r.OverlapPolicy().Exclusive && !r.ByHand() && !r.Delayed()
		}),
		storage.IndexOf(bySeries, func(r *model.Run) []byte {
			if r.Series == "" {
				return nil
			}
			return rowkey.Texts(r.Series, r.ID, 0)
		}),
		storage.IndexOf(byReplacing, func(r *model.Run) []byte {
			if !r.OverlapPolicy().Replaces || r.Opened || r.Held || r.State.Ended() || len(r.Condition) == 0 {
				return nil
			}
			return rowkey.Text(r.ID)
		}),
		storage.IndexOf(byInheriting, func(r *model.Run) []byte {
			if !r.InheritsNodes || !r.TakesNewVersions() {
				return nil
			}
			return rowkey.Text(r.ID)
		}),
		storage.IndexOf(byDeadline, func(r *model.Run) []byte {
			if r.NextDeadline() == 0 {
				return nil
			}
			return rowkey.Timed(r.NextDeadline(), r.ID)
		}),
		storage.IndexOf(bySlow, func(r *model.Run) []byte {
			if r.SlowAt == 0 || r.Slow || r.State.Ended() {
				return nil
			}
			return rowkey.Timed(r.SlowAt, r.ID)
		}),
		storage.IndexOf(byLate, func(r *model.Run) []byte {
			if !r.MayBeLate() {
				return nil
			}
			return rowkey.Timed(r.LateAt, r.ID)
		}),
	}
}

// runCounts let Apply count some runs of a job or namespace without visiting them.
func runCounts() []*storage.Index {
	return []*storage.Index{
		storage.CountOf(activeCount, func(r *model.Run) []byte {
			if !r.IsActive() {
				return nil
			}
			return rowkey.Job(r.JobKey())
		}),
		storage.CountOf(backfillCount, func(r *model.Run) []byte {
			if !r.IsActive() || r.For == 0 && !r.Healing {
				return nil
			}
			return rowkey.Job(r.JobKey())
		}),
		storage.CountOf(waitingCount, func(r *model.Run) []byte {
			if !countsAsWaiting(r) {
				return nil
			}
			return rowkey.Job(r.JobKey())
		}),
		storage.CountOf(namespaceCount, func(r *model.Run) []byte {
			if !countsAsWaiting(r) {
				return nil
			}
			return rowkey.Text(r.Namespace)
		}),
	}
}

func shardIndexes() []*storage.Index {
	return []*storage.Index{
		storage.IndexOf(indexID, func(s *model.Shard) []byte { return rowkey.Shard(s.RunID, s.Task, s.Index) }),
		storage.IndexOf(byNode, func(s *model.Shard) []byte {
			if !s.State.Held() {
				return nil
			}
			return rowkey.Held(s.Current.Node, rowkey.Shard(s.RunID, s.Task, s.Index))
		}),
		storage.IndexOf(byAwaited, awaitedKey),
		storage.IndexOf(byPending, func(s *model.Shard) []byte {
			if !s.AwaitsPlacement() {
				return nil
			}
			return rowkey.Timed(s.Line, rowkey.Shard(s.RunID, s.Task, s.Index))
		}),
		storage.SumOf(namespaceCount, func(s *model.Shard) []byte {
			if !s.State.Held() {
				return nil
			}
			return rowkey.Text(s.Namespace)
		}, func(s *model.Shard) int { return s.Weight }),
		liveShardCount(),
	}
}

// notificationIndexes orders all notifications by their numbers. Those that wait for a notify block are also
// ordered by job, by number and by the time of their next try; those that wait for a receiver by that.
func notificationIndexes() []*storage.Index {
	pending := func(forReceiver bool, key storage.KeyFunc[model.Notification]) storage.KeyFunc[model.Notification] {
		return func(n *model.Notification) []byte {
			if n.Status != model.NotificationPending || (n.Receiver != "") != forReceiver {
				return nil
			}
			return key(n)
		}
	}
	return []*storage.Index{
		storage.IndexOf(indexID, func(n *model.Notification) []byte { return rowkey.Number(n.Seq) }),
		storage.IndexOf(byPending, pending(false, func(n *model.Notification) []byte { return rowkey.Number(n.Seq) })),
		storage.IndexOf(byJob, pending(false, func(n *model.Notification) []byte { return rowkey.Entered(n.JobKey(), n.Seq, "") })),
		storage.IndexOf(byDue, pending(false, func(n *model.Notification) []byte { return rowkey.Timed(n.NextAt, rowkey.Number(n.Seq)) })),
		storage.IndexOf(byReceiver, pending(true, func(n *model.Notification) []byte { return rowkey.Entered(n.ReceiverKey(), n.Seq, "") })),
		storage.IndexOf(byLane, pending(true, func(n *model.Notification) []byte { return rowkey.AppendNumber(laneKey(n), n.Seq) })),
		storage.IndexOf(byKept, func(n *model.Notification) []byte {
			if n.Status == model.NotificationPending {
				return nil
			}
			return rowkey.Number(n.Seq)
		}),
	}
}
