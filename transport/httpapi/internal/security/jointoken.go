package security

import (
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// prepareJoinToken refuses a join token in an open cluster, where a worker could use the API to read and change
// everything. It normalizes the token's names as an agent normalizes its own, so that jobs match both alike.
func (a *API) prepareJoinToken(t *model.Token) error {
	if !a.Store.Settings().Secured && !a.Guard.Access.Required() {
		return fmt.Errorf(`%w: workers require a secured cluster: give every server the key file, run "rota secure", then create the join token`, model.ErrConflict)
	}
	for i, namespace := range t.Namespaces {
		t.Namespaces[i] = input.Name(namespace)
	}
	if t.Place == nil {
		return nil
	}
	place := &model.WorkerPlace{Region: input.Name(t.Place.Region), Zone: input.Name(t.Place.Zone)}
	if len(t.Place.Labels) > 0 {
		place.Labels = map[string]string{}
	}
	for _, given := range slices.Sorted(maps.Keys(t.Place.Labels)) {
		key := input.Name(given)
		if _, twice := place.Labels[key]; twice {
			return respond.BadRequest("label %.80q is given twice, in two Unicode forms that look the same: give it once", key)
		}
		place.Labels[key] = input.Name(t.Place.Labels[given])
	}
	t.Place = place
	return nil
}

// enrolledWith counts the workers that enrolled with a token of that name and were not removed.
func enrolledWith(v *fsm.View, name string) int {
	count := 0
	for n := range v.Nodes() {
		if n.Enrollment != nil && n.Enrollment.Token == name && !n.Removed() {
			count++
		}
	}
	return count
}
