package check

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// followers finds jobs that were free to run, and whose every upstream job had succeeded
// since their last run of that kind.
func (c *checker) followers() {
	for _, f := range c.Followers {
		var last model.Run // the last run that took the successes before it
		for _, r := range c.Runs {
			if r.JobKey() == f.Job && r.Trigger == model.TriggerAfter && r.CreateIndex <= f.Index && r.CreateIndex > last.CreateIndex && !givenBack(r) {
				last = r
			}
		}
		var owed []string
		for _, name := range f.After {
			upstream := model.JobKey{Namespace: f.Job.Namespace, Name: name}
			i := slices.IndexFunc(c.Runs, func(r model.Run) bool {
				return r.JobKey() == upstream && r.State == model.RunSucceeded && r.EndedAt > f.Since && !tookSuccess(last, r) && r.ModifyIndex <= f.Index
			})
			if i < 0 {
				owed = nil
				break
			}
			owed = append(owed, c.Runs[i].ID)
		}
		if len(owed) > 0 {
			c.found.Violations = append(c.found.Violations, Violation{
				Kind: SuccessLost, Job: f.Job, Detail: fmt.Sprintf("runs %v", owed), Story: c.story(fireKey{job: f.Job}, nil),
			})
		}
	}
}

// tookSuccess reports whether a follower's run was created after the success of an upstream run. The indexes alone do
// not decide this, because the upstream run can be modified after it has ended.
func tookSuccess(follower, upstream model.Run) bool {
	return upstream.ModifyIndex <= follower.CreateIndex || follower.UpstreamRunID == upstream.ID && upstream.EndedAt <= follower.CreatedAt
}

// givenBack reports whether a run could not start, and left what it was made for to the
// next.
func givenBack(r model.Run) bool {
	return r.State == model.RunCancelled && (r.Reason == model.ReasonPaused || r.Reason == model.ReasonOverlap)
}
