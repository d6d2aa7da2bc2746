package api

import (
	"encoding/json"
	"fmt"
	"math"

	"github.com/rota-scheduler/rota/fsm/model"
)

// LogBytes returns the size that the request takes in a log entry. At most model.MaxCommandBytes can be applied at
// once, and LogBytes stops counting beyond that.
func (p *PutJobs) LogBytes() int {
	put := model.PutJobs{At: math.MaxInt64, Jobs: make([]model.PutJob, len(p.Jobs))}
	for i := range p.Jobs {
		next := make([]model.Time, len(p.Jobs[i].Schedules))
		for j := range next {
			next[j] = math.MaxInt64
		}
		put.Jobs[i] = model.PutJob{Spec: p.Jobs[i], Next: next, Shadow: p.Shadow}
	}
	_, command := p.Command(&put)
	return model.EntryBytes(command)
}

// Command returns the log command that applies the given jobs together with the other objects of p. It uses the oldest
// log format that supports them.
func (p *PutJobs) Command(jobs *model.PutJobs) (model.Opcode, any) {
	file := model.ApplyFile{Pools: p.Pools, PutJobs: *jobs}
	receivers := model.ApplyReceivers{Receivers: p.Receivers, File: file}
	switch {
	case len(p.Calendars)+len(p.Defaults)+len(p.Apps)+len(p.Edits) > 0 || p.Shadow:
		return model.OpApplyDeclared, &model.ApplyDeclared{Calendars: p.Calendars, Defaults: p.Defaults, Apps: p.Apps, Expect: p.Edits, Rest: receivers}
	case len(p.Receivers) > 0:
		return model.OpApplyReceivers, &receivers
	case len(p.Pools) > 0:
		return model.OpApplyFile, &file
	}
	return model.OpPutJobs, jobs
}

// CheckSize returns an error if the request is too large to be applied at once.
func (p *PutJobs) CheckSize() error {
	if p.LogBytes() > model.MaxCommandBytes {
		return fmt.Errorf("at most %d bytes can be applied at once, and these jobs take more: apply them in several parts", model.MaxCommandBytes)
	}
	return nil
}

// maxPutBytes is the largest body that an agent takes.
const maxPutBytes = 16 << 20

// fitSources leaves out the sources that would not be kept, and all of them if they make the body too large.
func (p *PutJobs) fitSources() {
	if len(p.Sources) == 0 {
		return
	}
	p.Sources = model.FitSources(p.Sources, model.MaxSourceTotal)
	if body, err := json.Marshal(p); err != nil || len(body) > maxPutBytes {
		p.Sources = nil
	}
}
