package apply

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// objectChanges compares the pools, receivers and calendars of a request with the stored ones. tried is the result of its
// dry run.
func objectChanges(v *fsm.View, put *api.PutJobs, tried *api.PutAnswer) (all []api.ObjectChanges, err error) {
	add := func(key model.ObjectKey, before, after any, secrets ...string) {
		changes, failed := jobdiff.CompareObjects(before, after, secrets)
		if failed != nil {
			err = failed
		} else if len(changes) > 0 {
			all = append(all, api.ObjectChanges{ObjectKey: key, Changes: changes})
		}
	}
	for _, pool := range put.Pools {
		if stored := v.Pool(pool.Name); stored != nil {
			add(model.ObjectKey{Kind: model.KindPool, Name: pool.Name}, model.PutPool{Name: stored.Name, Limit: stored.Limit}, pool)
		}
	}
	for i := range put.Receivers {
		spec, result := &put.Receivers[i], &tried.Receivers[i]
		if stored := v.Receiver(spec.Key()); stored != nil && result.Changed {
			add(model.NewObjectKey(model.KindReceiver, spec.Key()), withAllEvents(*stored.Spec.Redacted()), withAllEvents(*spec.Redacted()), secretsAmong(result.Attributes)...)
		}
	}
	for i := range put.Calendars {
		if stored := v.Calendar(put.Calendars[i].Key()); stored != nil {
			add(model.NewObjectKey(model.KindCalendar, stored.Key()), stored, &put.Calendars[i])
		}
	}
	return all, err
}

// withAllEvents returns a receiver in the form that people see: on lists its events, and there is no except.
func withAllEvents(spec model.ReceiverSpec) model.ReceiverSpec {
	spec.On, spec.Except = spec.Events(), nil
	return spec
}

func secretsAmong(attributes []string) []string {
	return slices.DeleteFunc(slices.Clone(attributes), func(name string) bool { return !slices.Contains(model.ReceiverSecretAttributes(), name) })
}
