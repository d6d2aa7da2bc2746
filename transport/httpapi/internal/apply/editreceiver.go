package apply

import (
	"cmp"
	"maps"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// GetReceiver serves GET /v1/receivers/{name}.
func (a *API) GetReceiver(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	v := a.View(r)
	stored, err := lookup.Receiver(v, key)
	if err != nil {
		return err
	}
	revision := v.Revision(model.NewObjectKey(model.KindReceiver, key))
	return respond.JSONAt(w, http.StatusOK, a.Store.Index(), api.ReceiverRevision{Spec: *stored.Explicit().Redacted(), Revision: revision})
}

// EditReceiver serves PUT /v1/receivers/{name}.
func (a *API) EditReceiver(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	var edit api.ReceiverRevision
	if err := decode.Body(r, &edit); err != nil {
		return err
	}
	edit.Spec.Complete(key.Namespace)
	if edit.Spec.Key() != key || edit.Revision == "" {
		return respond.BadRequest("the body needs the spec and the revision of receiver %s: get them with a GET of this path", key)
	}
	_, missing := lookup.Receiver(a.View(r), key)
	if err := cmp.Or(auth.CallerOf(r).MayUse(&edit.Spec), missing); err != nil {
		return err
	}
	put := api.PutJobs{
		Receivers: []model.ReceiverSpec{edit.Spec},
		Edits:     []model.Revision{{ObjectKey: model.NewObjectKey(model.KindReceiver, key), Revision: edit.Revision}},
	}
	_, answer, err := a.applyPut(w, r, &put, authorOf(r), false)
	if err != nil {
		return err
	}
	return respond.JSON(w, http.StatusOK, answer.Receivers[0])
}

// keepEditedSecrets gives the edited receivers of a request their stored secrets in place of masks. The request must have
// passed checkEdits.
func keepEditedSecrets(caller *auth.Caller, v *fsm.View, put *api.PutJobs) error {
	edited := editedKeys(put, model.KindReceiver)
	put.Receivers = slices.Clone(put.Receivers)
	for i, sent := range put.Receivers {
		if !edited[sent.Key()] || !caller.IsApplier() {
			continue
		}
		stored := &v.Receiver(sent.Key()).Spec
		spec := unmasked(sent, stored)
		kept := spec.ChangesFrom(&sent)
		redirected := slices.DeleteFunc(spec.ChangesFrom(stored), keepsDestination)
		if len(kept) > 0 && len(redirected) > 0 && !caller.IsAdmin() {
			refusal := respond.Forbidden("%s is an operator, and only an admin may keep the stored secrets of a receiver while changing %s: "+
				"enter %s again, or apply the receiver from a job file",
				caller.Subject(), respond.Few(redirected), respond.Few(kept))
			return model.Reason("secrets_redirected").Wrap(refusal, respond.Few(redirected), respond.Few(kept))
		}
		put.Receivers[i] = spec
	}
	return nil
}

// keepsDestination reports whether an attribute has no effect on who gets the secrets, the links or the output that a
// receiver sends. An attribute that is added later is assumed to have one.
func keepsDestination(attribute string) bool {
	return slices.Contains([]string{
		"on", "except", "after_failures", "group_for", "quiet", "timeout", "repeat_interval", "language", "timezone",
		"mention", "plain", "labels", "secret", "routing_key", "password",
	}, attribute)
}

// unmasked replaces each mask by the stored value of the same attribute. A mask without one stays, and fails validation.
func unmasked(spec model.ReceiverSpec, stored *model.ReceiverSpec) model.ReceiverSpec {
	spec.URL, spec.Secret = unmask(spec.URL, stored.URL), unmask(spec.Secret, stored.Secret)
	spec.RoutingKey, spec.Password = unmask(spec.RoutingKey, stored.RoutingKey), unmask(spec.Password, stored.Password)
	spec.Headers, spec.Env = unmaskAll(spec.Headers, stored.Headers), unmaskAll(spec.Env, stored.Env)
	return spec
}

func unmask[T ~string](sent, stored T) T {
	if sent == model.RedactedSecret {
		return cmp.Or(stored, sent)
	}
	return sent
}

func unmaskAll(sent, stored map[string]string) map[string]string {
	values := maps.Clone(sent)
	for name, value := range sent {
		values[name] = unmask(value, stored[name])
	}
	return values
}
