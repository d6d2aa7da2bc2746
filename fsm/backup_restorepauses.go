package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A restore keeps the bulk pauses of its cluster, because an operator may have set one to keep the restored jobs from
// running. The pauses of single jobs belong to those jobs, and come from the backup.

// keepPauses adds the bulk pauses of this cluster to those of the backup, and pauses the restored jobs that they include.
// If both have a pause with the same scope, it gets the stricter terms of the two.
func (s *restoration) keepPauses() {
	settings := *s.change.Settings()
	settings.Pauses = slices.Clone(settings.Pauses)
	var kept []model.Pause
	for _, p := range s.own.Settings().Pauses {
		if p.Ending {
			continue
		}
		if i := indexOfScope(settings.Pauses, p.PauseScope); i >= 0 {
			p = mergePauses(settings.Pauses[i], p)
			settings.Pauses[i] = p
		} else {
			p.ID = nextPauseID(settings.Pauses)
			settings.Pauses = append(settings.Pauses, p)
		}
		kept = append(kept, p)
	}
	if len(kept) == 0 {
		return
	}
	s.change.putSettings(&settings)
	s.result.KeptPauses = kept
	for _, job := range slices.Collect(s.change.Jobs(model.JobKey{})) {
		version := s.change.Version(job.Key(), job.Version)
		if i := slices.IndexFunc(kept, func(p model.Pause) bool { return p.Has(version) }); i >= 0 {
			s.keepPaused(job, &kept[i])
		}
	}
}

// mergePauses returns a pause that is as binding and lasts as long as both a pause of the backup and this cluster's pause
// of the same scope. It has the ID of the backup's pause, to which the restored jobs refer.
func mergePauses(restored, own model.Pause) model.Pause {
	own.ID = restored.ID
	if restored.Ending {
		return own
	}
	own.Binding, own.Reason = own.Binding || restored.Binding, cmp.Or(own.Reason, restored.Reason)
	if own.Until != 0 && (restored.Until == 0 || restored.Until > own.Until) {
		own.Until = restored.Until
	}
	return own
}

// keepPaused pauses a restored job that a kept bulk pause includes. If the job was also paused by name in this cluster, it
// keeps that pause too, because it would otherwise start unannounced at the end of the bulk pause.
func (s *restoration) keepPaused(job *model.Job, bulk *model.Pause) {
	if job.Paused && job.PauseID == 0 && job.PausedUntil == 0 {
		return // the backup's own pause has no end, and must not get one
	}
	if !job.Paused {
		pauseJob(s.change, job, bulk, s.cmd.At)
	}
	if own := s.own.Job(job.Key()); own != nil && own.Paused && own.PauseID == 0 {
		byName := s.own.CurrentPause(own)
		keepPausedByName(s.change, *s.change.Job(job.Key()), &byName, byName.At)
	}
}

// noteResumed records the jobs that can run after the restore, although this cluster had stopped them. That includes jobs
// which this cluster had deleted or put in shadow mode, and which only a kept bulk pause holds back.
func (s *restoration) noteResumed() {
	for job := range s.change.Jobs(model.JobKey{}) {
		own := s.own.Job(job.Key())
		wasDeleted := own != nil && own.Deleting || own == nil && s.own.DeletedJob(job.Key()) != nil
		wasRetired := wasDeleted || own != nil && own.Shadow
		isHeld := !job.Shadow && slices.ContainsFunc(s.result.KeptPauses, func(p model.Pause) bool { return job.Paused && p.ID == job.PauseID })
		resumes := !job.Idle() && (wasRetired || own != nil && own.Paused) || isHeld && wasRetired
		if !resumes {
			continue
		}
		s.result.ResumedTotal++
		if len(s.result.Resumed) < model.MaxNamedResumed {
			s.result.Resumed = append(s.result.Resumed, job.Key())
		}
	}
}
