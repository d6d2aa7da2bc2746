package fsm

import (
	"crypto/sha256"
	"encoding/hex"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Revision returns a value that changes when the definition of an object changes, or "" if the object does not exist. It
// is the same on every server, and reveals nothing about secrets.
func (v *View) Revision(key model.ObjectKey) string {
	switch key.Kind {
	case model.KindJob:
		if job := v.Job(key.Key()); job != nil && !job.Deleting {
			return strconv.FormatUint(job.Version, 10)
		}
	case model.KindReceiver:
		if r := v.Receiver(key.Key()); r != nil {
			return strconv.FormatUint(v.definitionIndex(r), 10)
		}
	case model.KindPool:
		if pool := v.Pool(key.Name); pool != nil {
			return strconv.Itoa(pool.Limit)
		}
	case model.KindCalendar:
		if calendar := v.Calendar(key.Key()); calendar != nil {
			sum := sha256.Sum256(model.Marshal(calendar))
			return hex.EncodeToString(sum[:16])
		}
	}
	return ""
}

// definitionIndex returns a log index that changes with the definition of a receiver. In older log formats, it also
// changes with each delivery.
func (v *View) definitionIndex(r *model.Receiver) uint64 {
	if v.supports(model.FeatureRevisions) {
		return r.SpecIndex
	}
	return r.ModifyIndex
}

// checkRevisions refuses an edit if someone else has changed one of its objects.
func (v *View) checkRevisions(expected []model.Revision) error {
	if !v.supports(model.FeatureRevisions) {
		return nil
	}
	for _, r := range expected {
		if err := r.Check(v.Revision(r.ObjectKey)); err != nil {
			return err
		}
	}
	return nil
}
