package model

import "slices"

func (s *JobSpec) usesURLEncoding() bool {
	return slices.ContainsFunc(s.Tasks, func(t Task) bool { return t.HTTP != nil && len(t.HTTP.Query) > 0 })
}
