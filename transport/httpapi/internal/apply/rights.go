package apply

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// checkRightsOf refuses a dry run if the token that it names could not apply it. command is the request as it was prepared
// for its own caller. Only an admin may read tokens, so other callers learn only which part of their request is refused.
func (a *API) checkRightsOf(r *http.Request, sent *api.PutJobs, command *prepared) error {
	asToken, err := a.Guard.AsApplier(r, sent.RightsOf.Token)
	if err != nil {
		return err
	}
	part, err := a.refusedPart(r, asToken, *sent, command)
	if err == nil || auth.CallerOf(r).IsAdmin() {
		return err
	}
	return respond.Forbidden("token %.128q could not apply %s: it must be a valid token of an operator, with --namespace and --as for everything in the files; "+
		"the same plan by an admin shows the exact reason", sent.RightsOf.Token, part)
}

// refusedPart returns the error with which the caller of asToken would be refused, and names the part of the request that causes it.
func (a *API) refusedPart(r, asToken *http.Request, put api.PutJobs, command *prepared) (string, error) {
	token, v := auth.CallerOf(asToken), a.View(r)
	put.Pools, put.Defaults, put.Apps, put.Receivers, put.Edits = slices.Clone(put.Pools), slices.Clone(put.Defaults), slices.Clone(put.Apps), slices.Clone(put.Receivers), nil
	a.dropUnchanged(asToken, &put)
	_, err := a.preparePut(asToken, &put)
	if status, _, _ := respond.AnswerOf(err); err != nil && status == http.StatusForbidden { // other errors could reveal whether a secret was guessed
		for i := range put.Jobs {
			if spec := &command.Jobs[i].Spec; token.MayApplyJob(withoutInherited(v, spec)) != nil {
				return "job " + spec.Key().String(), err
			}
		}
		return "the objects other than jobs", err
	}
	for _, key := range command.deleted {
		if err := token.MayChange(key.Namespace); err != nil {
			return "the deletion of job " + key.String(), err
		}
	}
	for _, key := range put.RightsOf.DeletingReceivers {
		stored := cmp.Or(v.Receiver(key), &model.Receiver{})
		if err := token.MayUse(&stored.Spec); err != nil {
			return "the deletion of receiver " + key.String(), err
		}
	}
	if put.RightsOf.NeedsAdmin && !token.IsAdmin() {
		return "deletions that require an admin", respond.Forbidden("%s is an operator, and only an admin may delete pools, executor apps, defaults and the heartbeat", token.Subject())
	}
	return "", nil
}
