package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

// restore stages a backup in pieces and restores it.
func (l *lab) restore(data []byte, opt model.RestoreOptions) (*model.RestoreResult, error) {
	l.t.Helper()
	tried, tryErr := l.store.TryRestore(l.now, opt, bytes.NewReader(data))
	pieces := 0
	for piece := range slices.Chunk(data, 1000) {
		l.must(model.OpStageBackup, StageBackup{ID: "r", Piece: pieces, Data: piece})
		pieces++
	}
	cmd := RestoreBackup{At: l.now, ID: "r", Pieces: pieces, RestoreOptions: opt}
	if tryErr == nil {
		cmd.Pin = tried.Backup.Pin
	}
	r := l.apply(model.OpRestoreBackup, cmd)
	result, _ := r.Value.(*model.RestoreResult)
	if diff := cmp.Diff(tried, result); diff != "" || !strings.HasPrefix(fmt.Sprint(tryErr), fmt.Sprint(r.Err)) {
		l.t.Errorf("trying says %v, restoring %v:\n%s", tryErr, r.Err, diff)
	}
	if len(l.faults) > 0 {
		l.t.Fatal(l.faults)
	}
	checkInvariants(l.t, l.view())
	return result, tryErr
}

func (l *lab) mustRestore(data []byte, opt model.RestoreOptions) *model.RestoreResult {
	l.t.Helper()
	r, err := l.restore(data, opt)
	if err != nil {
		l.t.Fatal(err)
	}
	return r
}

// founded is a new cluster of one node, an hour after its backups.
func founded(t testing.TB) *lab {
	l := newLab(t)
	l.now += 3600 * second
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "new-identity", Name: "n1", Incarnation: 7, Capacity: 100}})
	return l
}

// TestRestoreOldFormats: what every released program has written comes back, on all
// nodes alike.
func TestRestoreOldFormats(t *testing.T) {
	oldest := 1
	if testing.Short() {
		oldest = lastRecordedFormat - 1
	}
	for format := oldest; format <= lastRecordedFormat; format++ {
		t.Run(fmt.Sprintf("format %d", format), func(t *testing.T) {
			_, _, entries := readOldLog(t, format)
			old := emptyLab(t)
			for _, e := range entries {
				old.store.Apply(e)
			}
			data := old.backedUp()
			for _, opt := range []model.RestoreOptions{{}, {CatchUp: true}, {NoHistory: true}, {NoHistory: true, CatchUp: true}} {
				l := founded(t)
				r := l.mustRestore(data, opt)
				v := l.view()
				if r.Jobs == 0 || r.Jobs != count(v.Jobs(model.JobKey{})) || (r.Runs > 0) == opt.NoHistory || v.Settings().Format != model.Format {
					t.Errorf("%+v: restored %+v, the log format is %d", opt, r, v.Settings().Format)
				}
			}
		})
	}
}

// TestRestoreRandomStates restores what random logs have led to: nothing of it runs, and
// each fire has its outcome.
func TestRestoreRandomStates(t *testing.T) {
	a := newAuthor(newLab(t), 11)
	for i := range 900 {
		op, command := a.step()
		a.apply(op, command)
		if i%150 != 149 {
			continue
		}
		for _, opt := range []model.RestoreOptions{{}, {CatchUp: true}, {NoHistory: true}} {
			l := founded(t)
			l.mustRestore(a.backedUp(), opt)
			v := l.view()
			if n := count(v.AllActiveRuns()) + count(v.Held()) + count(v.Pending()) + count(v.DueNotifications()); n > 0 {
				t.Errorf("step %d, %+v: %d runs, attempts or notifications are under way", i, opt, n)
			}
			for f := range scan[model.Fire](v, tableFires, indexID, nil) {
				if f.Outcome == "" {
					t.Errorf("step %d, %+v: fire %s of %s has no outcome", i, opt, f.ScheduledAt, f.Job)
				}
			}
			for p := range v.Pools() {
				if p.Used != 0 {
					t.Errorf("step %d, %+v: pool %s is in use", i, opt, p.Name)
				}
			}
		}
	}
}

// lived is a cluster with one job of each kind of fate at the time of its backup.
func lived(t testing.TB) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.node("n2", 1)
	l.node("idle", 1)
	l.must(model.OpPutSettings, PutSettings{At: l.now, By: "ann", Settings: model.ClusterSettings{RemoveDeadAfter: model.DefaultRemoveDeadAfter * 2}})
	for _, name := range []string{"done", "running", "ahead"} {
		l.put(telling(spec(name, 1)))
	}
	l.pause("done", false)
	done, running := l.fired("done", on("n1")), l.fired("running", on("n2"))
	l.now += 10 * second // both are due now; what follows is not
	l.took(l.report(l.gate(done), ReportEnded, model.AttemptSucceeded))
	l.took(l.report(l.gate(running), ReportStarted, ""))
	for range 2 {
		l.fired("ahead", on("n1"))
		l.now += 4 * second
	}
	l.pause("done", true)
	return l
}

func TestRestoreKeepsAndEnds(t *testing.T) {
	old := lived(t)
	before := old.view()
	l := founded(t)
	own := *l.view().Settings()
	r := l.mustRestore(old.backedUp(), model.RestoreOptions{})
	v := l.view()
	if r.Jobs != 3 || r.Ended != 2 || r.Dropped == 0 {
		t.Errorf("result %+v", r)
	}
	for job := range before.Jobs(model.JobKey{}) {
		want := *job
		want.RestoredAt = l.now
		if diff := cmp.Diff(&want, v.Job(job.Key())); diff != "" {
			t.Errorf("job %s:\n%s", job.Name, diff)
		}
		if diff := cmp.Diff(before.Version(job.Key(), 1), v.Version(job.Key(), 1), samePacked); diff != "" {
			t.Errorf("version of %s:\n%s", job.Name, diff)
		}
	}
	for run := range before.Runs(key("done")) { // an idempotency key is the ID of its run
		if diff := cmp.Diff(run, v.Run(run.ID)); diff != "" {
			t.Errorf("run of done:\n%s", diff)
		}
	}
	for run := range v.Runs(key("running")) {
		if run.State != model.RunCancelled || !strings.Contains(run.Reason, "backup of 1970-01-01T") || run.EndedAt != l.now {
			t.Errorf("the run that was active: %+v", run)
		}
	}
	for f := range v.Fires(key("ahead")) {
		// The first was due when the backup was made, so it may have started.
		want := map[bool]string{true: "ran", false: "skipped"}[f.ScheduledAt <= r.CreatedAt]
		if f.Outcome != want || f.Reason != model.ReasonRestored {
			t.Errorf("fire %s: %s, %s; want %s", f.ScheduledAt, f.Outcome, f.Reason, want)
		}
	}
	for n := range v.Notifications(0) {
		if n.Status != model.NotificationDropped || !strings.Contains(n.LastError, "backup") {
			t.Errorf("notification %+v", n)
		}
	}
	if s := v.Settings(); s.SetBy != "ann" || s.Format != own.Format || s.ClusterSettings.RemoveDeadAfter != 2*model.DefaultRemoveDeadAfter {
		t.Errorf("settings %+v", s)
	}
	names := map[string]model.NodeStatus{}
	for n := range v.Nodes() {
		names[n.Name] = n.Status
	}
	if diff := cmp.Diff(map[string]model.NodeStatus{"n1": model.NodeReady, "n1.n1": model.NodeLeft, "n2.n2": model.NodeLeft}, names); diff != "" {
		t.Errorf("nodes:\n%s", diff)
	}
}

// TestRetryRestored: what a restore has cancelled can be retried.
func TestRetryRestored(t *testing.T) {
	l := founded(t)
	l.mustRestore(lived(t).backedUp(), model.RestoreOptions{})
	for run := range l.view().Runs(key("running")) {
		l.must(model.OpRetryRun, RetryRun{At: l.now, ID: run.ID, Number: 1})
		l.took(l.one(model.OpArmShards, ArmShards{At: l.now, Placements: []Placement{{AttemptRef: l.gate(run).Ref(), Node: "new-identity", Incarnation: 7}}}))
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		if state := l.view().Run(run.ID).State; state != model.RunSucceeded {
			t.Errorf("run %s is %s", run.ID, state)
		}
	}
	checkInvariants(t, l.view())
}

// TestRestoredSettings: whatever the row of the cluster has beside what operators set, now
// or later, is the new cluster's own.
func TestRestoredSettings(t *testing.T) {
	own, backup := filled(new(model.Settings)).(*model.Settings), &model.Settings{Format: 1, SetBy: "ann", SetAt: 5}
	got := restoredSettings(own, backup, 7, 9)
	if diff := cmp.Diff(own, got, cmpopts.IgnoreFields(model.Settings{}, "ClusterSettings", "SetBy", "SetAt", "ModifyIndex", "Clock")); diff != "" {
		t.Errorf("(-own +restored):\n%s", diff)
	}
	if diff := cmp.Diff(backup.ClusterSettings, got.ClusterSettings); diff != "" || got.SetBy != "ann" || got.SetAt != 5 || got.ModifyIndex != 9 {
		t.Errorf("what was set: %+v", got)
	}
	if got.Clock.Correction != own.Clock.Correction || got.Clock.Changes != own.Clock.Changes {
		t.Errorf("the clock is %+v, was %+v", got.Clock, own.Clock)
	}
}

// TestRestoreTokens: tokens name the key of their cluster, so they come back with that or not at all. The
// result counts those that work, as one may have been revoked since the backup.
func TestRestoreTokens(t *testing.T) {
	old := newLab(t)
	old.must(model.OpKeepPublicKey, KeepPublicKey{Pin: "old", Sealed: []byte("sealed")})
	for _, name := range []string{"ci", "gone"} {
		old.must(model.OpPutToken, PutToken{old.now, newToken(name, model.RoleViewer)})
	}
	old.must(model.OpDeleteToken, DeleteToken{At: old.now, By: "ann", Name: "gone"})
	backup := old.backedUp()
	old.must(model.OpDeleteToken, DeleteToken{At: old.now, By: "ann", Name: "ci"})
	for name, tt := range map[string]struct {
		own     []string
		revoked bool
		pin     string
		dropped int
	}{
		"new cluster":                  {nil, false, "old", 0},
		"cluster that had tokens":      {[]string{"ann"}, true, "old", 0},
		"cluster with tokens in use":   {[]string{"ann"}, false, "new", 1},
		"one of them of the same name": {[]string{"ci"}, false, "new", 1},
	} {
		t.Run(name, func(t *testing.T) {
			l := founded(t)
			l.must(model.OpKeepPublicKey, KeepPublicKey{Pin: "new", Sealed: []byte("own")})
			for _, token := range tt.own {
				row := newToken(token, model.RoleAdmin)
				row.ID = "here-" + token
				l.must(model.OpPutToken, PutToken{l.now, row})
				if tt.revoked {
					l.must(model.OpDeleteToken, DeleteToken{At: l.now, Name: token})
				}
			}
			r := l.mustRestore(backup, model.RestoreOptions{})
			v := l.view()
			if s := v.Settings(); s.Pin != tt.pin || r.Tokens != tt.dropped || r.RestoredTokens != 1-tt.dropped || (v.Token("id-ci") == nil) != (tt.dropped > 0) {
				t.Errorf("the cluster shows key %s, %d tokens dropped, %d restored, token %+v", s.Pin, r.Tokens, r.RestoredTokens, v.Token("id-ci"))
			}
		})
	}
}

// TestRestoreCatchUp: with it, the schedules stand where the backup was made.
func TestRestoreCatchUp(t *testing.T) {
	old := lived(t)
	for _, noHistory := range []bool{false, true} {
		l := founded(t)
		r := l.mustRestore(old.backedUp(), model.RestoreOptions{CatchUp: true, NoHistory: noHistory})
		cur := l.view().cursor(key("ahead"), 0)
		if cur.Next <= r.CreatedAt || cur.Next > r.CreatedAt+10*second || cur.Decided >= cur.Next {
			t.Errorf("backup of %s, cursor %+v", r.CreatedAt, cur)
		}
		if l.view().Job(key("ahead")).SkippedByRestore(cur.Next) {
			t.Error("what is to be made up for is skipped")
		}
		if run := l.fired("ahead", nil); run.ScheduledAt != cur.Next {
			t.Errorf("run %+v", run)
		}
	}
}

// TestRestoreAtOnce: what was committed ahead when the backup was made, and is still to come,
// comes.
func TestRestoreAtOnce(t *testing.T) {
	old := lived(t)
	l := founded(t)
	l.now = old.now + 1
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	if cur := l.view().cursor(key("ahead"), 0); cur.Next <= l.now || cur.Next > l.now+10*second || l.view().Fire(key("ahead"), cur.Next) != nil {
		t.Errorf("at %s the cursor is %+v", l.now, cur)
	}
}

func TestRestoreBackupRefuses(t *testing.T) {
	data := lived(t).backedUp()
	l := founded(t)
	l.put(spec("precious", 1))
	_, err := l.restore(data, model.RestoreOptions{})
	if !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "1 jobs") || !strings.Contains(err.Error(), "precious") ||
		!strings.Contains(err.Error(), "--force") || !strings.Contains(err.Error(), "rota node drain") {
		t.Errorf("a cluster with jobs: %v", err)
	}
	gate := l.gate(l.fired("precious", &Placement{Node: "new-identity", Incarnation: 7}))
	if _, err = l.restore(data, model.RestoreOptions{Force: true}); !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "drain") {
		t.Errorf("a cluster at work: %v", err)
	}
	l.took(l.report(gate, ReportEnded, model.AttemptSucceeded))
	if _, err = l.restore(data[:len(data)-1], model.RestoreOptions{Force: true}); !errors.Is(err, backup.ErrTruncated) {
		t.Errorf("half a backup: %v", err)
	}
	if l.view().Job(key("precious")) == nil {
		t.Fatal("a restore that was refused has changed something")
	}
	if r := l.mustRestore(data, model.RestoreOptions{Force: true}); r.Replaced != 1 || l.view().Job(key("precious")) != nil {
		t.Errorf("forced: %+v", r)
	}
	for _, missing := range []RestoreBackup{{ID: "r"}, {ID: "r", Pieces: 3}, {ID: "other", Pieces: 1}} {
		if r := l.apply(model.OpRestoreBackup, missing); !errors.Is(r.Err, model.ErrStale) {
			t.Errorf("%+v: %v", missing, r.Err)
		}
	}
	if answers := l.entry(Encode(model.OpBatch, Batch{[][]byte{Encode(model.OpRestoreBackup, RestoreBackup{})}})).(BatchResult); !errors.Is(answers[0].Err, model.ErrInvalid) {
		t.Errorf("among others: %v", answers[0].Err)
	}
}

func TestStageBackup(t *testing.T) {
	l := newLab(t)
	piece := func(id string, n int, data string) error {
		return l.apply(model.OpStageBackup, StageBackup{ID: id, Piece: n, Data: []byte(data)}).Err
	}
	l.took(piece("a", 0, "x"))
	l.took(piece("a", 1, "y"))
	l.took(piece("a", 1, "y")) // sent again
	for _, err := range []error{piece("a", 1, "z"), piece("a", 3, "z"), piece("b", 2, "z")} {
		if !errors.Is(err, model.ErrStale) {
			t.Errorf("a piece that does not follow: %v", err)
		}
	}
	l.took(piece("b", 0, "z"))
	if last := l.view().lastStaged(); last.ID != "b" || last.End != 1 || count(l.view().staged()) != 1 {
		t.Errorf("staged %+v", last)
	}
	l.took(piece("", 0, ""))
	if l.view().Staging() {
		t.Error("something is left")
	}
}

// TestIndexesAfterRestore: what comes after a restore is newer than anything that the
// cluster of the backup has seen, on replicas from the log and from snapshots alike.
func TestIndexesAfterRestore(t *testing.T) {
	old := busy(t)
	l := founded(t)
	replaced, entry := l.store.Replaced(), l.index
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	select {
	case <-replaced:
	default:
		t.Error("nobody was told that the state was replaced")
	}
	if l.store.Index() <= old.index+restoreGap/2 || l.store.IndexOf(l.index) != l.store.Index() || l.store.IndexOf(entry) >= l.store.Index() {
		t.Errorf("entry %d has index %d, the backup had %d", l.index, l.store.Index(), old.index)
	}
	snap, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	follower := restored(t, snapshotBytes(t, snap))
	follower.index = l.index
	for _, replica := range []*lab{l, follower} {
		replica.now = l.now
		replica.put(spec("newest", 1))
	}
	if l.hash() != follower.hash() || l.store.Index() != follower.store.Index() {
		t.Errorf("index %d and %d, or another state", l.store.Index(), follower.store.Index())
	}
	if job := l.view().Job(key("newest")); job.CreateIndex != l.store.Index() {
		t.Errorf("job %+v at index %d", job, l.store.Index())
	}
}

func TestARestoreUndoesTheLossOfADelayedRun(t *testing.T) {
	l := founded(t)
	l.put(spec("a", 0))
	older := l.backedUp()
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "delayed", Job: key("a"), NotBefore: l.now.Add(model.Day)})
	newer := l.backedUp()
	l.mustRestore(older, model.RestoreOptions{Force: true, CatchUp: true})
	l.mustRestore(newer, model.RestoreOptions{Force: true, CatchUp: true})
	if !l.view().Run("delayed").Delayed() {
		t.Errorf("the run is %+v", l.view().Run("delayed"))
	}
}

func TestARestoreRevivesNoCancelledRun(t *testing.T) {
	l := founded(t)
	job := spec("a", 0)
	job.History.Runs = 1
	l.put(job)
	l.put(spec("deleted", 0))
	jobs := map[string]string{"gone": "a", "cancelled": "a", "kept": "a", "lost": "deleted"}
	for _, id := range []string{"gone", "cancelled", "kept", "lost"} {
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key(jobs[id]), NotBefore: l.now.Add(model.Day)})
	}
	data := l.backedUp()
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "gone"})
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "cancelled"})
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("deleted")})
	if l.view().Run("gone") != nil {
		t.Fatal("the first cancelled run is still in memory")
	}
	l.mustRestore(data, model.RestoreOptions{Force: true})
	var delayed []string
	for r := range l.view().AllDelayedRuns() {
		delayed = append(delayed, r.ID)
	}
	if fmt.Sprint(delayed) != "[kept lost]" {
		t.Errorf("the delayed runs are %v", delayed)
	}
}
