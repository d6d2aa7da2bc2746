package fsm

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

// RestoreBackup replaces the state of the cluster by that of the backup that is staged. It
// must be an entry by itself.
type RestoreBackup struct {
	At     model.Time `codec:"at"`
	ID     string     `codec:"id"`
	Pieces int        `codec:"p"`
	// Pin names the key that people's connections saw in the cluster of the backup, if the key
	// file here opens it. It is empty otherwise.
	Pin string `codec:"pin,omitempty"`
	// HasArchive is set if the leader has stored all archived records of the backup's past. It requires
	// model.FeatureRestoredArchive.
	HasArchive bool `codec:"ha,omitempty"`
	model.RestoreOptions
}

// anyPin is the Pin of a trial, which precedes the leader's decision about it.
const anyPin = "*"

// restoreGap is how far the index goes beyond that of the backup. The cluster of the backup
// has gone on after it: no fence and no ID of a run that it has given since comes again.
const restoreGap = 1 << 30

// restoreIn opens an entry that restores a backup.
func restoreIn(entry []byte) (e opened, ok bool) {
	e, err := openEntry(entry)
	return e, err == nil && e.op == model.OpRestoreBackup && e.version <= commandVersion
}

// refuseRestore answers the command where it is not an entry by itself.
func refuseRestore(*change, *RestoreBackup) (any, error) {
	return nil, fmt.Errorf("%w: a restore must be an entry of its own", model.ErrInvalid)
}

// restoreBackup applies the entry. The old state stays readable until the new one is whole.
func (s *Store) restoreBackup(st *state, entry uint64, e opened) Result {
	var cmd RestoreBackup
	if err := model.Unmarshal(e.body, &cmd); err != nil {
		return s.fail(st.base+entry, fmt.Errorf("%w: restore_backup: %w", ErrMalformed, err))
	}
	v := st.view()
	var restored *restoration
	data, err := v.stagedBackup(cmd.ID, cmd.Pieces)
	if err = cmp.Or(v.checkStamp(e.stamp), err); err == nil {
		restored, err = restoredState(v, st.base+entry, &cmd, e.actor, data)
	}
	if err != nil {
		st.archive(v.index, st.base+entry, nil)
		st.index.Store(st.base + entry)
		return Result{Err: err}
	}
	next := restored.next
	next.base, next.archiver = next.index.Load()-entry, s.archiver
	next.archive(v.index, next.index.Load(), append(replacedRecords(v, next.view(), st.base+entry, cmd.At), restored.records...))
	s.state.Store(next)
	st.abandon()
	return Result{Value: new(restored.result)}
}

// TryRestore returns what restoring a backup would answer now, and changes nothing. Any
// goroutine may call it; it takes as long as the restore, and as much memory. It assumes that
// the key file opens the backup's key.
//
// Rows that contradict each other, which no rota writes, must never come to the log: there
// they would end every node. So this is where they are found.
func (s *Store) TryRestore(at model.Time, opt model.RestoreOptions, r io.Reader) (result *model.RestoreResult, err error) {
	defer func() {
		if p := recover(); p != nil {
			result, err = nil, fmt.Errorf("%w: the contents of the backup are inconsistent: %v", backup.ErrDamaged, p)
		}
	}()
	v := s.Read()
	if _, refusal := v.mayRestore(opt.Force); refusal != nil {
		return nil, withResumedJobs(refusal, v, at, r)
	}
	restored, err := restoredState(v, v.index+1, &RestoreBackup{At: at, Pin: anyPin, RestoreOptions: opt}, nil, r)
	if err != nil {
		return nil, err
	}
	return new(restored.result), nil
}

// withResumedJobs adds the jobs that a restore would resume to its refusal, so that an operator learns of them before
// forcing it.
func withResumedJobs(refusal error, v *View, at model.Time, r io.Reader) error {
	cmd := &RestoreBackup{At: at, RestoreOptions: model.RestoreOptions{NoHistory: true}} // the history would only take memory
	restored, err := buildRestored(v, v.index+1, cmd, nil, r)
	if err != nil || restored.result.ResumedTotal == 0 {
		return refusal
	}
	result := &restored.result
	advice := `to keep them from running, run "rota pause --all" before the restore`
	if len(result.KeptPauses) > 0 {
		advice = "a bulk pause holds back those that it includes, so delete or pause them after the restore, before you end it"
	}
	const named = 20
	return fmt.Errorf("%w. These jobs are paused, deleted or in shadow mode now, and would run again: %s; %s", refusal, result.ResumedNames(named), advice)
}

// restoredState makes the state that a backup becomes in the cluster of v. It is a function of
// its arguments alone, so that every node comes to the same. index is that of the entry.
func restoredState(v *View, index uint64, cmd *RestoreBackup, actor *model.Actor, r io.Reader) (*restoration, error) {
	replaced, err := v.mayRestore(cmd.Force)
	if err != nil {
		return nil, err
	}
	restored, err := buildRestored(v, index, cmd, actor, r)
	if err == nil {
		restored.result.Replaced = replaced
		restored.countDropped()
	}
	return restored, err
}

// isDroppedBy reports whether an accepted run has not ended, and the state next that is restored at the given time lacks it. A
// scheduled time that is still to come is decided again.
func isDroppedBy(next *View, r *model.Run, at model.Time) bool {
	return !r.State.Ended() && r.ScheduledAt <= at && next.Run(r.ID) == nil
}

// countDropped adds the work that only the replaced state knows to the result.
func (s *restoration) countDropped() {
	next := s.next.view()
	for r := range s.own.AllRuns("") {
		if isDroppedBy(next, r, s.cmd.At) {
			s.result.Cancelled++
		}
	}
	for key := range s.own.JobsWithQueuedBackfills() {
		for b := range s.own.QueuedBackfills(key) {
			if known := next.Backfill(key, b.Time); known == nil || known.RequestedAt != b.RequestedAt {
				s.result.Unqueued++
			}
		}
	}
}

// buildRestored is restoredState without the check that the cluster may be replaced.
func buildRestored(v *View, index uint64, cmd *RestoreBackup, actor *model.Actor, r io.Reader) (*restoration, error) {
	s := &restoration{own: v, cmd: cmd, next: newState(), named: map[string]bool{}, shared: sharedStrings{}}
	b, err := readBackup(r, s.take)
	if err != nil {
		return nil, err
	}
	if own := v.Settings().Format; b.Header.Format > own {
		return nil, fmt.Errorf("%w: the backup has log format %d, this cluster writes %d", model.ErrFormat, b.Header.Format, own)
	}
	s.next.db.Compact()
	s.next.finishLoading()
	s.result.BackupHeader = b.Header
	s.noteUndone(b.Header.CreatedAt)
	next := max(index, b.Header.Index) + restoreGap
	s.change = s.next.change(next)
	s.change.actor, s.change.atomic = actor, true
	s.finish()
	s.records = s.next.commit(next)
	s.next.ring.restartAfter(next)
	return s, nil
}

// mayRestore refuses what would lose something without being asked to, and returns how many
// jobs there are.
func (v *View) mayRestore(force bool) (jobs int, err error) {
	var names []string
	for j := range v.Jobs(model.JobKey{}) {
		if jobs++; len(names) < 5 {
			names = append(names, j.Key().String())
		}
	}
	if jobs > len(names) {
		names = append(names, "…")
	}
	if jobs > 0 && !force {
		return jobs, fmt.Errorf("%w: the cluster has %d jobs, which a restore would replace together with all their runs and their history (%s): if you intend that, "+
			"drain every node first (rota node drain NAME --force --wait), then restore with --force",
			model.ErrConflict, jobs, strings.Join(names, ", "))
	}
	// What runs would be killed, but only once its node has applied the restore: until then a
	// restored job could start elsewhere beside it.
	for s := range v.Held() {
		return jobs, fmt.Errorf("%w: nodes still have work of this cluster, such as run %s of job %s: "+
			"drain every node first (rota node drain NAME --force --wait), and make them ready again after the restore",
			model.ErrConflict, s.RunID, s.JobKey())
	}
	return jobs, nil
}
