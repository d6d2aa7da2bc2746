package apply

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// An edit differs from applying a file in three ways. It is refused if the object has changed since it was read, a
// receiver keeps its masked secrets, and a job does not get the defaults that its namespace has gained meanwhile.

// checkEdits refuses a request if one of its edits is outdated. It removes the edits of objects that are not in the
// request, because the caller's rights to those have not been checked.
func checkEdits(v *fsm.View, put *api.PutJobs) error {
	if len(put.Edits) == 0 {
		return nil
	}
	unchecked := objectsOf(put)
	var kept []model.Revision
	for _, edit := range put.Edits {
		if !slices.Contains(model.EditableKinds(), edit.Kind) || (edit.Namespace == "") != (edit.Kind == model.KindPool) {
			return respond.BadRequest("edits names %.200q: copy the kind, namespace, name and revision from the definition of the object", edit.ObjectKey.String())
		}
		if !unchecked[edit.ObjectKey] {
			continue
		}
		if err := edit.Check(revisionOf(v, edit.ObjectKey)); err != nil {
			return err
		}
		delete(unchecked, edit.ObjectKey)
		kept = append(kept, edit)
	}
	put.Edits = kept
	return nil
}

// revisionOf returns the revision that clients see. The file of a job omits the values that the job has from the defaults of
// its namespace, so an edit is also outdated once one of those has changed.
func revisionOf(v *fsm.View, key model.ObjectKey) string {
	revision := v.Revision(key)
	if key.Kind != model.KindJob || revision == "" {
		return revision
	}
	d := defaultsForEdit(v, currentVersion(v, key.Key()))
	if d == nil || d.Empty() {
		return revision
	}
	sum := sha256.Sum256(model.Marshal(d.Redacted()))
	return fmt.Sprintf("%s-%x", revision, sum[:8])
}

// objectsOf returns the editable objects of a request.
func objectsOf(put *api.PutJobs) map[model.ObjectKey]bool {
	keys := map[model.ObjectKey]bool{}
	for i := range put.Jobs {
		keys[model.NewObjectKey(model.KindJob, put.Jobs[i].Key())] = true
	}
	for i := range put.Receivers {
		keys[model.NewObjectKey(model.KindReceiver, put.Receivers[i].Key())] = true
	}
	for i := range put.Calendars {
		keys[model.NewObjectKey(model.KindCalendar, put.Calendars[i].Key())] = true
	}
	for _, pool := range put.Pools {
		keys[model.ObjectKey{Kind: model.KindPool, Name: pool.Name}] = true
	}
	return keys
}

// editedKeys returns the stored objects of one kind that a request edits.
func editedKeys(put *api.PutJobs, kind string) map[model.JobKey]bool {
	keys := map[model.JobKey]bool{}
	for _, edit := range put.Edits {
		if edit.Kind == kind && edit.Revision != "" {
			keys[edit.Key()] = true
		}
	}
	return keys
}

// leaveToLog makes the log repeat the check of checkEdits, because another change may be committed first. The log
// checks the version of a job, and the revision of any other object.
func leaveToLog(v *fsm.View, put *api.PutJobs) {
	put.Expect = slices.Clone(put.Expect)
	var others []model.Revision
	for _, edit := range put.Edits {
		if edit.Kind == model.KindJob {
			var version uint64
			if edit.Revision != "" {
				version = v.Job(edit.Key()).Version
			}
			put.Expect = append(put.Expect, api.ExpectedVersion{Job: edit.Key(), Version: version})
		} else {
			others = append(others, edit)
		}
	}
	put.Edits = others
}
