package report

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const maxNamespaces = 1000

// Inventory returns the namespaces and the optional features that are in use.
func (s *State) Inventory() api.Inventory {
	used := map[string]bool{
		"autoscale": s.Settings().Autoscale.On(),
		"calendars": fsm.First(s.Calendars()) != nil,
		"executors": fsm.First(s.ExecutorApps()) != nil,
		"pools":     fsm.First(s.Pools()) != nil,
		"silences":  fsm.First(s.Silences()) != nil,
	}
	maps.DeleteFunc(used, func(_ string, isUsed bool) bool { return !isUsed })
	namespaces := sortedKeys(s.namespaces())
	return api.Inventory{
		Namespaces: namespaces[:min(len(namespaces), maxNamespaces)], MoreNamespaces: len(namespaces) > maxNamespaces, Features: sortedKeys(used),
	}
}

func (s *State) namespaces() map[string]bool {
	names := map[string]bool{}
	for job := range s.Catalog().Jobs(model.Selector{}, model.JobKey{}) {
		names[job.Key.Namespace] = true
	}
	for receiver := range s.Receivers() {
		names[receiver.Spec.Namespace] = true
	}
	for secret := range s.Secrets() {
		names[secret.Namespace] = true
	}
	for calendar := range s.Calendars() {
		names[calendar.Namespace] = true
	}
	for app := range s.ExecutorApps() {
		names[app.Namespace] = true
	}
	return names
}

// sortedKeys returns an empty list for an empty set, because JSON would show nil as null.
func sortedKeys(set map[string]bool) []string {
	return append([]string{}, slices.Sorted(maps.Keys(set))...)
}
