package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// sharedStrings lets the runs, tasks and shards of a snapshot use one copy of each name and state. Decoding allocates every
// string separately, which would add about a tenth to the memory of a kept run.
type sharedStrings map[string]string

// shareIn replaces the repeated strings of a row that has just been decoded.
func (s sharedStrings) shareIn(row any) {
	switch r := row.(type) {
	case *model.Run:
		s.share(&r.ID, &r.Namespace, &r.Job, (*string)(&r.State), &r.Trigger, &r.Overlap, &r.Gate)
		for i := range r.Nodes {
			s.share(&r.Nodes[i])
		}
	case *model.RunTask:
		s.share(&r.RunID, &r.Name, (*string)(&r.State))
	case *model.Shard:
		s.share(&r.RunID, &r.Task, &r.Namespace, &r.Job, (*string)(&r.State), &r.Current.Node, &r.Current.Outcome)
	}
}

func (s sharedStrings) share(texts ...*string) {
	for _, text := range texts {
		if first, ok := s[*text]; ok {
			*text = first
		} else {
			s[*text] = *text
		}
	}
}
