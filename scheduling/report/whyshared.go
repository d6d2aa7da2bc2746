package report

// aboutShared explains a job of another namespace that the explained job follows. It reveals only times and results,
// whatever the reader may see.
func (e *explanation) aboutShared(reference string) *explanation {
	chain := e.about(e.job)
	job := e.state.UpstreamJob(e.job.Key.Namespace, reference)
	switch {
	case job == nil || job.Deleting:
		chain.answer.State = stateDeleted
		chain.because(chain.causef(causeUpstream, "job %s does not exist, or is not shared with this namespace", reference))
		return chain
	case job.Idle():
		chain.answer.State = statePaused
		chain.because(chain.causef(causeUpstream, "job %s does not run at present", reference))
		return chain
	}
	for r := range e.state.Whole().RunsBack(job.Key()) {
		if !r.State.Ended() || r.Side {
			continue
		}
		chain.answer.State = string(r.State)
		chain.because(chain.causef(causeUpstream, "the latest result of job %s, for %s, is %s", reference, r.RunTime().Seconds(), e.word(r.ShownState())))
		break
	}
	return chain
}
