package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// SetValueKeys replaces the keys of sealed values. The leader proposes it to add a key, and to seal the existing ones
// with another key of the key file.
type SetValueKeys struct {
	Keys []model.ValueKey `codec:"k"`
	// Was holds the keys that the leader has seen. If they have changed since, the command is refused, so that no key is lost.
	Was []model.ValueKey `codec:"w,omitempty"`
}

func applySetValueKeys(c *change, cmd *SetValueKeys) (any, error) {
	s := *c.Settings()
	if !slices.EqualFunc(s.ValueKeys, cmd.Was, func(a, b model.ValueKey) bool { return a.ID == b.ID }) {
		return nil, fmt.Errorf("%w: the value keys have changed", model.ErrStale)
	}
	s.ValueKeys = mergeValueKeys(s.ValueKeys, cmd.Keys)
	c.putSettings(&s)
	return nil, nil
}

// mergeValueKeys returns the older keys that newer lacks, followed by newer. Beyond the limit, it drops the oldest.
func mergeValueKeys(older, newer []model.ValueKey) []model.ValueKey {
	var merged []model.ValueKey
	for _, key := range older {
		if !slices.ContainsFunc(newer, func(other model.ValueKey) bool { return other.ID == key.ID }) {
			merged = append(merged, key)
		}
	}
	merged = append(merged, newer...)
	return merged[max(len(merged)-model.MaxValueKeys, 0):]
}
