package main

import (
	"maps"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestManualListsAttributeValues checks that a user page shows each value of an attribute, and each kind of a block, as
// code next to the name of that attribute or block.
func TestManualListsAttributeValues(t *testing.T) {
	var passages []passage
	for _, page := range userPages(t) {
		passages = append(passages, passagesOf(page)...)
	}
	accepted := acceptedValues(t)
	if len(accepted) < 30 {
		t.Errorf("found only %d attributes with a list of values: the test overlooks most", len(accepted))
	}
	for _, attribute := range slices.Sorted(maps.Keys(accepted)) {
		values := slices.Compact(slices.Sorted(slices.Values(accepted[attribute])))
		if len(values) == 0 {
			t.Errorf("found no values of %s in the code", attribute)
		}
		missing := slices.DeleteFunc(values, func(value string) bool {
			return slices.ContainsFunc(passages, func(p passage) bool { return p.documents(attribute, value) })
		})
		if len(missing) > 0 {
			t.Errorf("%s accepts %q, but no paragraph, table row or example of the manual shows that", attribute, missing)
		}
	}
}

// acceptedValues returns the words that attributes accept, and the kinds of blocks, by the name of the attribute or block.
func acceptedValues(t *testing.T) map[string][]string {
	t.Helper()
	accepted := map[string][]string{
		// Package joblang has no lists for these attributes of job files. Most of them also accept other values.
		"attribute": model.NodeAttributes,
		"country":   declaredList(t, "scheduling/timetable/workdays", "countries"),
		"cron":      declaredList(t, "scheduling/timetable/cron", "macros"),
		"days":      model.Weekdays(),
		"value":     declaredList(t, "scheduling/language/match", "operators"),
		"weekend":   model.Weekdays(),

		// These are settings of the agent.
		"log_level": api.LogLevels(),
		"proxy":     declaredList(t, "cmd/rota/agent/config", "proxySchemes"),
		"role":      model.Roles, // of an OIDC group
	}
	entries := []*joblang.Entry{joblang.File()}
	for len(entries) > 0 {
		entry := entries[0]
		entries = append(entries[1:], entry.Children...)
		if len(entry.Values) > 0 {
			accepted[entry.Name] = slices.Concat(accepted[entry.Name], entry.Values)
		}
	}
	return accepted
}
