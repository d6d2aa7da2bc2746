package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A restore keeps the bulk pauses of its cluster, because an operator may have set one to keep the restored jobs from
// running. The pauses of single jobs belong to those jobs, and come from the backup.

// keepPauses adds the bulk pauses of this cluster to those of the backup, and pauses the restored jobs that they include.
// If both have a pause with the same scope, it gets the terms that it has in this cluster.
func (s *restoration) keepPauses() {
	settings := *s.Settings()
	settings.Pauses = slices.Clone(settings.Pauses)
	var kept []model.Pause
	for _, p := range s.own.Settings().Pauses {
		if p.Ending {
			continue
		}
		if i := indexOfScope(settings.Pauses, p.PauseScope); i >= 0 {
			p.ID = settings.Pauses[i].ID // the jobs of the backup refer to it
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
	s.putSettings(&settings)
	s.result.KeptPauses = kept
	for _, job := range slices.Collect(s.Jobs(model.JobKey{})) {
		version := s.Version(job.Key(), job.Version)
		if i := slices.IndexFunc(kept, func(p model.Pause) bool { return p.Has(version) }); i >= 0 {
			s.keepPaused(job, &kept[i])
		}
	}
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
		keepPausedByName(s.change, *s.Job(job.Key()), &byName, byName.At)
	}
}

// noteResumed records the jobs that can run after the restore, although this cluster had stopped them.
func (s *restoration) noteResumed() {
	for job := range s.Jobs(model.JobKey{}) {
		own := s.own.Job(job.Key())
		wasStopped := own != nil && (own.Idle() || own.Deleting) || own == nil && s.own.DeletedJob(job.Key()) != nil
		if job.Idle() || !wasStopped {
			continue
		}
		s.result.ResumedTotal++
		if len(s.result.Resumed) < model.MaxNamedResumed {
			s.result.Resumed = append(s.result.Resumed, job.Key())
		}
	}
}
