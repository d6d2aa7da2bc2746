package apply

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// A caller that may only read can still plan. If its plan compared secrets, the caller could test guesses of a stored
// secret. All secrets of such a request are therefore treated as masked.

const secretsNotCompared = "values in the files that may be secret, such as the path of a receiver's URL, were not compared with the cluster, " +
	"because these credentials cannot apply jobs"

// withStoredSecrets returns a copy of a request whose receivers and defaults have their stored secrets in place of masks,
// and whose receivers have the stored form of their events.
func withStoredSecrets(v *fsm.View, put api.PutJobs, readOnly bool) api.PutJobs {
	put.Receivers, put.Defaults = slices.Clone(put.Receivers), slices.Clone(put.Defaults)
	for i := range put.Receivers {
		if stored := v.Receiver(put.Receivers[i].Key()); stored != nil {
			keepStoredEvents(&put.Receivers[i], &stored.Spec)
			put.Receivers[i] = *put.Receivers[i].KeepSecrets(&stored.Spec, readOnly)
		}
	}
	for i := range put.Defaults {
		if stored := v.Defaults(put.Defaults[i].Namespace); stored != nil {
			put.Defaults[i].Notify = model.KeepSecrets(put.Defaults[i].Notify, stored.Notify, readOnly)
		}
	}
	return put
}

// keepJobSecrets does the same for the jobs of a request after their defaults were filled in. It modifies jobs. Blocks
// that a job has inherited from the stored defaults are left alone: their secrets are not the caller's guesses, and a
// plan must show that they have changed.
func keepJobSecrets(v *fsm.View, put *api.PutJobs, jobs []model.JobSpec, readOnly bool) {
	newDefaults := map[string]bool{}
	for i := range put.Defaults {
		sent := &put.Defaults[i]
		stored := cmp.Or(v.Defaults(sent.Namespace), &model.NamespaceDefaults{})
		newDefaults[sent.Namespace] = newDefaults[sent.Namespace] || !bytes.Equal(model.Marshal(sent.Redacted().Notify), model.Marshal(stored.Redacted().Notify))
	}
	for i := range jobs {
		job, blocks := v.Job(jobs[i].Key()), jobs[i].Notify
		if !newDefaults[jobs[i].Namespace] {
			blocks = blocks[:len(put.Jobs[i].Notify)] // inherited blocks follow the job's own
		}
		if job != nil && slices.ContainsFunc(blocks, hasInlineSecret) {
			kept := model.KeepSecrets(blocks, v.Version(job.Key(), job.Version).Spec().Notify, readOnly)
			jobs[i].Notify = append(kept, jobs[i].Notify[len(blocks):]...)
		}
	}
}

func hasInlineSecret(n model.Notify) bool { return n.Secret.String() == model.RedactedSecret }

// hideSecretChanges removes from the response to a read-only caller which secrets of receivers differ. It adds a
// note if the request has secrets.
func hideSecretChanges(v *fsm.View, sent *api.PutJobs, answer *api.PutAnswer) {
	for i := range min(len(sent.Receivers), len(answer.Receivers)) {
		spec, result := &sent.Receivers[i], &answer.Receivers[i]
		stored := v.Receiver(spec.Key())
		if result.Attributes = nil; stored == nil {
			continue
		}
		compared := spec.Redacted()
		keepStoredEvents(compared, &stored.Spec)
		result.Attributes = compared.ChangesFrom(stored.Spec.Redacted())
		if result.Changed && len(result.Attributes) == 0 {
			result.Attributes = []string{"url"} // its host, which is not a secret
		}
	}
	written := func(n model.Notify) bool { return hasInlineSecret(n) && n.Secret != model.RedactedSecret }
	if slices.ContainsFunc(sent.Jobs, func(s model.JobSpec) bool { return slices.ContainsFunc(s.Notify, written) }) ||
		slices.ContainsFunc(sent.Defaults, func(d model.NamespaceDefaults) bool { return slices.ContainsFunc(d.Notify, written) }) ||
		slices.ContainsFunc(sent.Receivers, func(r model.ReceiverSpec) bool { return len(r.ChangesFrom(r.Redacted())) > 0 }) {
		answer.Notes = append(answer.Notes, secretsNotCompared)
	}
}
