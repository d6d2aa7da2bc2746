package fsm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// restoration turns the state of a backup into one that its new cluster can go on from:
// what belongs to the cluster itself stays as it is, and nothing is believed to run.
type restoration struct {
	change *change // of the new state, once its rows are there
	own    *View
	cmd    *RestoreBackup
	next   *state
	result model.RestoreResult
	// records are the rows of the backup that did not fit into memory.
	records []Record

	settings *model.Settings
	nodes    []*model.Node
	// named are the nodes that attempts name, undecided the fires without an outcome.
	named     map[string]bool
	undecided []*model.Fire
	tokens    []*model.Token
	audit     []*model.AuditRow
	secrets   []*model.StoredSecret
	shared    sharedStrings
}

// take puts a row of the backup into the new state, or keeps it for finish.
func (s *restoration) take(table table, obj any) error {
	switch row := obj.(type) {
	case *model.Settings:
		s.settings = row
	case *model.Node:
		s.nodes = append(s.nodes, row)
	case *model.Token:
		s.tokens = append(s.tokens, row)
	case *auditPage:
		s.audit = append(s.audit, row.Rows...)
	case *model.StoredSecret:
		s.secrets = append(s.secrets, row)
	case *BacklogItem:
		if row.Success == nil || s.cmd.CatchUp { // otherwise its followers may have run since
			s.next.load(table, obj)
		}
	case *signOut: // restoreSignOuts keeps those of this cluster
	case *model.ClusterEvent, *eventCursor: // restoreClusterEvents keeps those of this cluster
	case *model.Condition: // finish keeps the problems of this cluster, and the leader ends those that are over
	case *model.JobMark: // events since the backup may have had their runs
	case *model.Executor: // a cluster calls only executors that have registered with it
	case *model.ScaleEvent, *model.Quarantine, *StagedPiece:
		// They are about the machines of the other cluster, and about its restores.
	default:
		if s.adapt(obj); !s.cmd.NoHistory || !isHistory(table) {
			s.shared.shareIn(obj)
			s.next.load(table, obj)
		}
	}
	return nil
}

// adapt changes what a row of the backup cannot keep, and notes what finish needs of it.
func (s *restoration) adapt(obj any) {
	switch row := obj.(type) {
	case *model.Job:
		s.result.Jobs++
		if !s.cmd.CatchUp {
			row.RestoredAt = s.cmd.At
		}
	case *model.Fire:
		if row.Outcome == "" {
			s.undecided = append(s.undecided, row)
		}
	case *model.Run:
		if !row.State.Ended() {
			s.noteUndone(row.FireTime())
		}
		if w := row.Workspace; w != nil { // the directory may have changed or gone since
			w.Node = ""
		}
	case *model.Shard:
		s.note(row)
	case *model.JobStats:
		if s.cmd.NoHistory {
			row.Runs, row.Fires, row.Bytes, row.Backfills, row.Sums, row.OtherSums = 0, 0, 0, 0, nil, nil
		}
		row.TimesDue, row.DueSince = 0, 0 // runs may have succeeded since
	case *model.Backfill:
		if row.Queued {
			s.unqueue(row)
		}
	case *Follow:
		if !s.cmd.CatchUp && s.own.supports(model.FeatureRestoreDropsSuccesses) { // runs may have followed them since
			s.dropSuccesses(row)
		}
	case *model.Watch: // events since the backup may have had their runs
		row.Epoch, row.Since, row.Marks = row.Epoch+1, s.cmd.At, nil
	case *model.Pool:
		if s.cmd.NoHistory {
			row.Used = 0
		}
	case *model.Receiver:
		row.ReceiverStatus, row.Burst = model.ReceiverStatus{Jobs: row.Jobs, Pending: row.Pending, Open: row.Open, ModifyIndex: row.ModifyIndex}, model.Burst{}
		if s.cmd.NoHistory {
			row.Pending, row.Open = 0, 0
		}
	}
}

// dropSuccesses removes the successes that a follower has not followed yet, and notes them as a gap.
func (s *restoration) dropSuccesses(row *Follow) {
	if s.own.supports(model.FeatureFollowerGaps) {
		for _, dropped := range append(row.Days, Success{At: row.At, For: row.For}) {
			row.extendGap(dropped.At)
			s.noteUndone(dropped.For)
		}
	}
	row.RunID, row.At, row.For, row.Days = "", 0, 0, nil
}

// noteUndone records in the result that the work of a time may not be done. t may be 0.
func (s *restoration) noteUndone(t model.Time) {
	s.result.UndoneFrom = model.Earliest(s.result.UndoneFrom, t)
}

// unqueue cancels a request that was queued in the backup, because its time may have run since.
func (s *restoration) unqueue(b *model.Backfill) {
	b.Queued = false
	s.result.Unqueued++
	s.noteUndone(b.Time)
	if !s.own.supports(model.FeatureResumingHeals) {
		b.Result = model.RunCancelled
		if s.own.supports(model.FeatureHealUndone) {
			b.EndedAt = 0 // UndoneAs recognizes such a request by this
		}
		return
	}
	// The time stays undone, and a heal asks the archive whether it has run.
	if b.RunID == "" {
		b.Result, b.EndedAt, b.NoWork, b.Uncounted = model.RunCancelled, b.RequestedAt, true, b.IsSide()
	}
	b.Given = nil
}

func isHistory(table table) bool {
	switch table {
	case tableFires, tableRuns, tableTasks, tableShards, tableNotifications, tableNotifyStats, tableBackfills, tableAlerts:
		return true
	}
	return false
}

// note remembers the nodes that a shard names.
func (s *restoration) note(row *model.Shard) {
	if s.cmd.NoHistory {
		return
	}
	s.named[row.Current.Node] = true
	for i := range row.Past {
		s.named[row.Past[i].Node] = true
	}
}

// finish changes what cannot stay as it was in the backup.
func (s *restoration) finish() {
	settings := restoredSettings(s.own.Settings(), s.settings, s.cmd.At, s.change.index)
	if s.settings != nil {
		s.result.Backup = s.settings.Security
	}
	s.restoreTokens(settings)
	s.inheritArchive(settings)
	s.change.putSettings(settings)
	s.noteRestore()
	s.noteUnarchived()
	s.restoreNodes()
	for cond := range s.own.Problems() {
		s.change.put(tableProblems, new(*cond))
	}
	s.restoreSignOuts()
	s.restoreKeys()
	s.restoreSecrets()
	s.restoreExecutors()
	s.restoreAudit()
	s.restoreClusterEvents()
	s.restoreNotifications()
	erased := s.erasedRuns()
	s.settleFires()
	s.endRuns()
	s.discardRuns(erased)
	if s.result.CreatedAt > s.cmd.At.Add(committedAhead) {
		s.goBack()
	}
	if s.change.supports(model.FeatureOriginRules) && !model.FeatureOriginRules.InFormat(s.result.Format) {
		upgradeState(s.change)
	}
	if s.change.supports(model.FeatureRestoreKeepsPauses) { // before anything below can start a run
		s.keepPauses()
	}
	s.noteResumed()
	if !s.cmd.CatchUp { // only the archive knows which upstream runs have succeeded since the backup
		for f := range scan[Follow](&s.change.View, tableFollows, indexID, nil) {
			noteGap(s.change, f, min(s.result.CreatedAt, s.cmd.At), s.cmd.At)
		}
	}
	if s.cmd.CatchUp && s.change.supports(model.FeatureRestoreDropsSuccesses) {
		for _, key := range s.change.NotedFollowers() {
			startIfDue(s.change, key, "", s.cmd.At)
		}
	}
	syncAllRepeats(s.change, s.cmd.At)
	s.result.Runs = count(s.change.AllRuns(""))
}

// restoreNotifications drops those that waited, but for services that keep incidents: these are to agree with the
// alerts, and take an event twice without harm.
func (s *restoration) restoreNotifications() {
	for _, n := range s.change.pendingNotifications() {
		if !model.ReceiverKindOf(n.Kind).Incidents {
			dropNotification(s.change, n, "it waited when the backup was made that this cluster was restored from, and may have been delivered since")
			s.result.Dropped++
		}
	}
	for r := range s.change.Receivers() {
		retryNow(s.change, &r.Spec, s.cmd.At)
	}
	if n := count(s.change.Receivers()); n > 0 { // without history the counts are gone
		s.change.countNotifications(func(stats *NotifyStats) { stats.Receivers = n })
	}
}

// goBack has the schedules of a backup that was made by a clock further ahead go on from now, as where
// cluster time is set back.
func (s *restoration) goBack() {
	settings, was := *s.change.Settings(), s.settings.ClockOrZero()
	clock := restoredClock(settings.ClockOrZero(), was, s.cmd.At, s.change.index)
	addEra(clock, eraOf(&was, s.result.CreatedAt, s.change.index))
	settings.Clock = clock
	s.change.putSettings(&settings)
	shiftJobs(s.change, model.Duration(s.cmd.At-s.result.CreatedAt))
	shiftSilences(s.change, model.Duration(s.cmd.At-s.result.CreatedAt))
	if s.change.supports(model.FeatureRestoreShiftsAlerts) {
		shiftDeliveries(s.change, model.Duration(s.cmd.At-s.result.CreatedAt))
	}
	rewindJobs(s.change, s.cmd.At)
}

// restoredSettings is the row of a cluster after a restore. Everything that makes the
// cluster what it is, its identity and its log format among it, stays its own, whatever
// the backup says: only what operators set comes from there.
func restoredSettings(own, backup *model.Settings, at model.Time, index uint64) *model.Settings {
	s := *own
	if backup != nil {
		s.ClusterSettings, s.SetBy, s.SetAt = backup.ClusterSettings, backup.SetBy, backup.SetAt
		s.Pauses = backup.Pauses // its jobs name them
		s.ValueKeys = mergeValueKeys(backup.ValueKeys, own.ValueKeys)
	}
	if own.Clock != nil || backup != nil && backup.Clock != nil {
		s.Clock = restoredClock(own.ClockOrZero(), backup.ClockOrZero(), at, index)
	}
	s.ModifyIndex = index
	return &s
}

// restoredClock keeps what this cluster adds to its time. What was decided by an earlier clock is
// known of the backup's jobs alone, and no due time of theirs was passed over here.
func restoredClock(own, backup model.Clock, at model.Time, index uint64) *model.Clock {
	own.From, own.To, own.Index = at, at, index
	own.SetBy, own.Skip, own.Eras = "", false, backup.Eras
	return &own
}

// restoreNodes keeps the members of this cluster, and of the other one those that its runs
// name, as gone.
func (s *restoration) restoreNodes() {
	for n := range s.own.Nodes() {
		member := *n
		s.change.putNode(&member)
	}
	for e := range scan[model.ScaleEvent](s.own, tableScaling, indexID, nil) {
		s.change.put(tableScaling, e)
	}
	for _, n := range s.nodes {
		if !s.named[n.ID] || s.own.Node(n.ID) != nil {
			continue
		}
		if !strings.HasSuffix(n.Name, "."+n.ID[:min(8, len(n.ID))]) {
			retireNode(s.change, n, s.cmd.At)
			continue
		}
		n.Status, n.StatusSetAt = model.NodeLeft, cmp.Or(n.StatusSetAt, s.cmd.At)
		if n.Worker {
			n.StatusSetBy = "" // a worker that the autoscaler has stopped would keep its access
		}
		s.change.putNode(n)
	}
}

// restoreTokens keeps the tokens of this cluster as they are, so that none comes back that was
// revoked since the backup, and adds those that only the backup knows. A token names the key that
// the nodes show: in a cluster that has no tokens yet, that of the backup takes the place of its own.
func (s *restoration) restoreTokens(settings *model.Settings) {
	n, live := 0, false
	for t := range s.own.Tokens() {
		own := *t
		s.change.put(tableTokens, &own)
		live = live || own.Live(s.cmd.At)
		n++
	}
	for n := range s.own.Nodes() {
		live = live || n.Worker && !n.Removed() // a worker recognizes its servers by the same key
	}
	backup := s.result.Backup
	if !live && backup.Pin != "" && (s.cmd.Pin == backup.Pin || s.cmd.Pin == anyPin) {
		settings.Pin, settings.PublicKey = backup.Pin, backup.PublicKey
	}
	workers := s.workersByToken()
	for _, t := range s.tokens {
		switch {
		case s.change.token(t.ID) != nil:
		case t.Live(s.cmd.At) && (backup.Pin != settings.Pin || n >= model.MaxTokens || s.change.liveToken(t.Name, s.cmd.At) != nil):
			s.result.Tokens++
		case n < model.MaxTokens:
			s.addToken(t, workers[t.Name])
			n++
		}
	}
}

// addToken adds a token that only the backup knows. workers are those that had enrolled with it.
func (s *restoration) addToken(t *model.Token, workers []string) {
	switch {
	case !t.Live(s.cmd.At):
	case s.cmd.RevokeTokens:
		t.RevokedAt, t.RevokedBy = s.cmd.At, "restore"
		s.result.RevokedTokens++
	default:
		s.result.RestoredTokens++
		s.result.Revived = append(s.result.Revived, model.RevivedToken{Name: t.Name, Role: t.Role, Workers: workers})
	}
	s.change.put(tableTokens, t)
}

// workersByToken returns the names of the backup's workers by the name of their join token.
func (s *restoration) workersByToken() map[string][]string {
	workers := map[string][]string{}
	for _, n := range s.nodes {
		if n.Enrollment != nil && !n.Removed() {
			workers[n.Enrollment.Token] = append(workers[n.Enrollment.Token], n.Name)
		}
	}
	return workers
}

// restoreSecrets keeps the secrets of this cluster as they are, and adds those that only the backup
// knows: a value may have been replaced since, and the key file that the backup needs may be gone.
func (s *restoration) restoreSecrets() {
	n, size := 0, 0
	keep := func(row *model.StoredSecret) {
		s.change.put(tableSecrets, row)
		n, size = n+1, size+len(row.Sealed)
	}
	for own := range s.own.Secrets() {
		keep(new(*own))
	}
	for _, row := range s.secrets {
		if s.change.Secret(row.Namespace, row.Name) == nil && s.change.validateSecret(row) == nil && secretsFit(n+1, size+len(row.Sealed)) {
			keep(row)
		}
	}
}

// restoreExecutors keeps this cluster's registered executors and jobId generations for the apps that the backup has.
func (s *restoration) restoreExecutors() {
	for app := range s.own.ExecutorApps() {
		if generations := s.own.jobGenerations(app.Key()); generations != nil && s.change.ExecutorApp(app.Key()) != nil {
			s.change.put(tableJobGenerations, new(*generations))
		}
	}
	for e := range s.own.Executors() {
		if s.change.ExecutorApp(e.Key()) != nil {
			s.change.put(tableExecutors, new(*e))
		}
	}
}

// restoreAudit keeps who has changed what, here and in the cluster of the backup, and adds who
// restores it.
func (s *restoration) restoreAudit() {
	if s.isOwnPast() { // this cluster has the rows of the backup, in memory or in the archive
		for page := range scan[auditPage](s.own, tableAudit, indexID, nil) {
			s.change.put(tableAudit, page)
		}
	} else {
		s.mergeAuditOfBackup()
	}
	if s.change.actor != nil {
		s.change.addAudit(&model.AuditRow{Index: s.change.index, Actor: *s.change.actor, Command: "restore_backup", Subject: "backup of " + s.result.CreatedAt.String()})
	}
}

func (s *restoration) mergeAuditOfBackup() {
	own := slices.Collect(s.own.Audit())
	slices.Reverse(own)
	rows := mergeAudit(own, s.audit)
	if !s.change.supports(model.FeatureAuditClasses) {
		rows = rows[max(0, len(rows)-MaxAuditRows):]
	}
	if s.own.Settings().Archive != nil { // the new numbers must follow those in the archives of both clusters
		for _, row := range slices.Concat(own, s.audit) {
			s.change.draft.firstAuditSeq = max(s.change.draft.firstAuditSeq, row.Seq+restoreGap)
		}
	}
	for _, row := range rows {
		next := *row
		s.change.addAudit(&next)
	}
}

// settleFires gives the fires that were under way their outcome, so that none is lost. What
// was due only after the backup had not started in it. It is decided anew if it is to be made
// up for, or still to come: a backup may be restored right after it was made.
func (s *restoration) settleFires() {
	for _, f := range s.undecided {
		wanted := s.cmd.CatchUp || f.ScheduledAt > s.cmd.At
		if wanted && f.ScheduledAt > s.result.CreatedAt && s.decideAgain(f) {
			continue
		}
		run := s.change.Run(f.RunID)
		if run == nil {
			continue // without history
		}
		if s.staysHeld(run) {
			continue
		}
		if s.mayHaveStarted(run) {
			decideOutcome(s.change, run, model.OutcomeRan, model.ReasonRestored, s.cmd.At)
			continue
		}
		decideOutcome(s.change, run, model.OutcomeSkipped, model.ReasonRestored, s.cmd.At)
		if run.FollowedAt == 0 {
			s.change.deleteRun(run.ID)
		}
	}
}

// staysHeld reports whether a run is kept for the resume of a paused follower, which is to catch up.
func (s *restoration) staysHeld(r *model.Run) bool {
	return s.cmd.CatchUp && r.Held && r.Trigger == model.TriggerAfter && r.FollowedAt != 0 && len(r.WaitsFor) == 0 && !s.change.anyBegun(r.ID)
}

// decideAgain forgets a fire and its run, and has the schedule come to it once more. It
// reports whether there still is that schedule.
func (s *restoration) decideAgain(f *model.Fire) bool {
	cur := s.change.cursor(f.JobKey(), f.Schedule)
	if cur == nil || cur.Version != f.Version || f.Upstream != nil {
		return false
	}
	if !s.cmd.NoHistory {
		s.change.deleteFire(f)
		s.change.deleteRun(f.RunID)
	}
	back := *cur
	if back.Next == 0 || f.ScheduledAt < back.Next {
		back.Next, back.Local = f.ScheduledAt, 0
	}
	back.Decided = min(back.Decided, f.ScheduledAt-1)
	s.change.putCursor(&back)
	return true
}

// mayHaveStarted reports whether something of a run may have started by the time of the
// backup.
func (s *restoration) mayHaveStarted(r *model.Run) bool {
	gate := s.change.Shard(r.ID, r.Gate, 0)
	return r.Opened && !(r.Held && r.FollowedAt != 0) || gate != nil && (gate.Known || gate.Maybe || gate.State.Held() && r.NotBefore <= s.result.CreatedAt)
}

// endRuns ends what was active: nobody knows what has become of it since.
func (s *restoration) endRuns() {
	why := s.change.text(textActiveInBackup, s.result.CreatedAt)
	for r := range s.change.AllActiveRuns() {
		if !s.staysHeld(r) {
			s.endRun(r, why)
			s.result.Ended++
		}
	}
	for r := range s.change.AllDelayedRuns() {
		if r.NotBefore <= s.cmd.At && !s.cmd.CatchUp {
			s.endRun(r, "it became due after the backup of "+s.result.CreatedAt.String()+" was made, and may have run since")
			s.result.Ended++
		} else if s.hasEndedSince(r) {
			s.endRun(r, "it ended after the backup of "+s.result.CreatedAt.String()+" was made")
			s.result.Ended++
		}
	}
	for j := range s.change.Jobs(model.JobKey{}) {
		if j = withEndedCommand(s.change, j, s.cmd.At); j.Deleting {
			removeJob(s.change, j)
			s.result.Jobs--
		}
	}
}

// hasEndedSince reports whether this cluster has cancelled or finished a delayed run of the backup. A run that was lost with its job,
// or through another restore, comes back.
func (s *restoration) hasEndedSince(r *model.Run) bool {
	job := s.own.Job(r.JobKey())
	if job == nil || job.Deleting || job.CreateIndex > r.CreateIndex || isNextRepeat(r) || !s.own.supports(model.FeatureRestoredUndone) ||
		s.settings == nil || s.settings.Cluster != s.own.Settings().Cluster {
		return false
	}
	if own := s.own.Run(r.ID); own != nil {
		return own.State.Ended() || own.StartedAt != 0
	}
	// The run has left memory, unless this cluster has never seen it or an earlier restore has dropped it.
	return s.result.Index <= s.own.index && cmp.Or(s.own.Settings().Losses, &model.HistoryLosses{}).RestoredAt < r.CreatedAt
}

// endRun cancels a run and what is left of it. Nothing follows from that, neither a
// notification nor another run, as would from the end of a run that the cluster has seen.
func (s *restoration) endRun(old *model.Run, why string) {
	r := *old
	r.State, r.Reason, r.EndedAt = model.RunCancelled, why, s.cmd.At
	r.Cancelling, r.Condition, r.WaitsFor, r.Held, r.WakeAt = true, nil, nil, false, 0
	for t := range s.change.Tasks(r.ID) {
		if t.State.Ended() {
			continue
		}
		for shard := range s.change.ShardsOfTask(r.ID, t.Name) {
			if shard.State.Held() {
				lost := *shard
				lost.State, lost.Why, lost.Reason = model.ShardCancelled, "", why
				lost.Offered = nil
				dropResult(&lost.Current)
				lost.Current.Outcome, lost.Current.EndedAt = model.AttemptLost, s.cmd.At
				s.change.putShard(&lost)
			}
		}
		cancelTask(s.change, t, s.cmd.At)
		r.TasksDone++
		r.TasksFailed++
	}
	r.Bytes = s.change.bytesOf(&r)
	if s.change.supports(model.FeatureCauses) {
		r.Failure = &model.Cause{Kind: model.CauseRestored, Until: s.cmd.At, Text: why}
	}
	s.change.putRun(&r)
	keepResult(s.change, &r)
	boundRuns(s.change, r.JobKey(), &r)
}
