package api

import (
	"encoding/json"
	"fmt"
	"math"

	"github.com/rota-scheduler/rota/fsm/model"
)

// LogBytes returns how much of an entry of the log the jobs and pools take. At most
// model.MaxCommandBytes can be applied at once.
func (p *PutJobs) LogBytes() int {
	put := model.PutJobs{At: math.MaxInt64, Jobs: make([]model.PutJob, len(p.Jobs))}
	for i := range p.Jobs {
		next := make([]model.Time, len(p.Jobs[i].Schedules))
		for j := range next {
			next[j] = math.MaxInt64
		}
		put.Jobs[i] = model.PutJob{Spec: p.Jobs[i], Next: next}
	}
	if len(p.Pools) == 0 {
		return model.EntryBytes(&put)
	}
	return model.EntryBytes(&model.ApplyFile{Pools: p.Pools, PutJobs: put})
}

// CheckSize refuses more than can be applied at once.
func (p *PutJobs) CheckSize() error {
	if n := p.LogBytes(); n > model.MaxCommandBytes {
		return fmt.Errorf("these jobs take %d bytes, at most %d can be applied at once: apply them in several parts", n, model.MaxCommandBytes)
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
