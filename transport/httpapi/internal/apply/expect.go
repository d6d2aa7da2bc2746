package apply

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// expectVersions makes the log refuse a command unless its jobs still have the versions that the client has seen.
func expectVersions(v *fsm.View, jobs []model.PutJob, expected []api.ExpectedVersion) error {
	if len(expected) == 0 {
		return nil
	}
	versions := make(map[model.JobKey]uint64, len(expected))
	for _, e := range expected {
		versions[e.Job] = e.Version
	}
	for i := range jobs {
		key := jobs[i].Spec.Key()
		version, ok := versions[key]
		if !ok {
			continue
		}
		delete(versions, key)
		if version == 0 && v.Job(key) != nil { // Apply checks this again
			return model.JobExists(key)
		}
		jobs[i].Version, jobs[i].MustBeNew = version, version == 0
	}
	if at := slices.IndexFunc(expected, func(e api.ExpectedVersion) bool { _, unused := versions[e.Job]; return unused }); at >= 0 {
		return respond.BadRequest("expect names the job %.200q, which is not in the request: add the job, or remove it from expect", expected[at].Job.String())
	}
	return nil
}
