package model

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// urlencodeCall matches a call of urlencode without parsing HCL, which Apply must not do. A comment may precede the
// parenthesis. A match within a string only makes a job wait for the end of an upgrade.
var urlencodeCall = lazyregexp.New(`urlencode\s*(\(|#|//|/\*)`)

func (s *JobSpec) usesURLEncoding() bool {
	encodes := func(e Expr) bool { return urlencodeCall().MatchString(e.Source) }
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
