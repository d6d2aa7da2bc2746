package agent

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling"
	"github.com/rota-scheduler/rota/scheduling/jobspec"
	"github.com/rota-scheduler/rota/scheduling/match"
	"github.com/rota-scheduler/rota/transport/api"
)

// compiler is the job file and the time rules, as the API needs them.
type compiler struct{}

func (compiler) Parse(v *fsm.View, name string, body []byte, namespace string) (api.PutJobs, []api.Diagnostic) {
	content, diags := jobspec.Decode([]jobspec.Source{{Name: name, Bytes: body}}, jobspec.Options{Namespace: namespace, NoInputs: true})
	if !diags.HasErrors() {
		diags = content.CheckPools(v.PoolLimit)
	}
	if !diags.HasErrors() {
		return api.PutJobs{Jobs: content.Jobs, Pools: content.Pools}, nil
	}
	var problems []api.Diagnostic
	for _, p := range jobspec.Problems(diags) {
		problems = append(problems, api.Diagnostic{
			Summary: p.Summary, Detail: p.Detail, File: p.File, Line: p.Line, Column: p.Column,
		})
	}
	return api.PutJobs{}, problems
}

// Check finds what validation leaves out: what takes a compiler.
func (compiler) Check(spec *fsm.JobSpec) []*fsm.FieldError { return match.Check(spec) }

func (compiler) Warnings(v *fsm.View, jobs []fsm.PutJob, pools []fsm.PoolResult) []string {
	return scheduling.Warnings(v, jobs, pools)
}

func (compiler) FirstInstants(spec *fsm.JobSpec, after fsm.Time) ([]fsm.Time, error) {
	return scheduling.FirstInstants(spec, after)
}

func (*Agent) newCompiler() compiler { return compiler{} }
