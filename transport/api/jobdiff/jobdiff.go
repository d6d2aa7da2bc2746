// Package jobdiff compares versions of a job, attribute by attribute. The command line and the server both use it, so
// they produce the same plans. Its results contain no secrets, and it keeps no state.
package jobdiff

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Compare returns what differs between two versions of a job, in the order of the paths. Of a secret it
// says only that it has changed.
func Compare(before, after *model.JobSpec) ([]api.SpecChange, error) {
	return compare(withSources(before.Redacted()), withSources(after.Redacted()), hiddenChanges(before, after))
}

// CompareObjects is like [Compare] for pools, calendars, and receivers without their secrets. secrets names the attributes
// whose secrets differ.
func CompareObjects(before, after any, secrets []string) ([]api.SpecChange, error) {
	changes, err := compare(before, after, nil)
	for _, name := range secrets {
		if !slices.ContainsFunc(changes, func(c api.SpecChange) bool { return c.Path == name }) {
			changes = append(changes, secretChange(name))
		}
	}
	return changes, err
}

// compare adds the attributes in which two objects differ to changes, and sorts them.
func compare(before, after any, changes []api.SpecChange) ([]api.SpecChange, error) {
	old, badOld := attributesOf(before)
	now, badNew := attributesOf(after)
	if err := cmp.Or(badOld, badNew); err != nil {
		return nil, fmt.Errorf("compare two versions: %w", err)
	}
	for path, v := range old {
		if next, both := now[path]; !both {
			changes = append(changes, api.SpecChange{Path: path, Old: v})
		} else if !bytes.Equal(v, next) {
			changes = append(changes, api.SpecChange{Path: path, Old: v, New: next})
		}
	}
	for path, v := range now {
		if _, both := old[path]; !both {
			changes = append(changes, api.SpecChange{Path: path, New: v})
		}
	}
	slices.SortFunc(changes, func(a, b api.SpecChange) int { return strings.Compare(a.Path, b.Path) })
	return changes, nil
}

// hiddenChanges finds what the attributes do not show: secrets, and the order of blocks that have names.
func hiddenChanges(before, after *model.JobSpec) []api.SpecChange {
	changes := []api.SpecChange{}
	for i := range min(len(before.Notify), len(after.Notify)) {
		if a, b := before.Notify[i].Secret, after.Notify[i].Secret; a != b && a.String() == b.String() {
			changes = append(changes, secretChange(fmt.Sprintf("notify[%d] secret", i)))
		}
	}
	now := blockOrder(after)
	for path, a := range blockOrder(before) {
		if b := now[path]; !slices.Equal(a, b) && slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b))) {
			changes = append(changes, api.SpecChange{Path: "order of " + path, Old: a, New: b})
		}
	}
	return changes
}

func blockOrder(spec *model.JobSpec) map[string][]string {
	names := map[string][]string{}
	for i := range spec.Tasks {
		names["tasks"] = append(names["tasks"], spec.Tasks[i].Name)
	}
	for i := range spec.Params {
		names["params"] = append(names["params"], spec.Params[i].Name)
	}
	return names
}

func secretChange(path string) api.SpecChange {
	return api.SpecChange{Path: path, Old: model.RedactedSecret, New: model.RedactedSecret}
}

// Line returns a change as "path: old -> new".
func Line(c api.SpecChange) string {
	line := c.Path + ": " + valueText(c.Old) + " -> " + valueText(c.New)
	if valueText(c.Old) == `"`+model.FromEpoch+`"` && strings.HasSuffix(valueText(c.New), `T00:00"`) {
		line += " (days now begin at midnight in the time zone, instead of in UTC)"
	}
	return line
}

func valueText(v any) string {
	text, err := encodeValue(v)
	if v == nil || err != nil {
		return "(none)"
	}
	return string(text)
}

// Summary returns changes in a few words: a short one whole, else the first paths.
func Summary(changes []api.SpecChange) string {
	const short, named = 100, 3
	switch {
	case len(changes) == 0:
		return "no change"
	case len(changes) == 1 && len(Line(changes[0])) <= short:
		return Line(changes[0])
	}
	var paths []string
	for _, c := range changes {
		paths = append(paths, c.Path)
	}
	return model.Few(paths, named)
}
