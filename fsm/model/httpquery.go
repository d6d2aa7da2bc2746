package model

import "slices"

func (s *JobSpec) usesURLEncoding() bool {
	encodes := func(e Expr) bool { return FeatureURLEncoding.InFormat(e.Format) }
	return slices.ContainsFunc(s.Tasks, func(t Task) bool {
		return t.HTTP != nil && len(t.HTTP.Query) > 0 || slices.ContainsFunc(t.Exprs, encodes)
	})
}

// listsResponse reports whether a task takes its items from the response of an http task.
func (s *JobSpec) listsResponse() bool {
	lists := map[string]bool{}
	for i := range s.Tasks {
		if shards := s.Tasks[i].Shards; shards != nil {
			lists[shards.ItemsFrom] = true
		}
	}
	return len(lists) > 0 && slices.ContainsFunc(s.Tasks, func(t Task) bool { return t.HTTP != nil && lists[t.Name] })
}
