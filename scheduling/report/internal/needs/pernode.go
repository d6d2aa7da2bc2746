package needs

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// PerNodeJobs lists the active jobs of a namespace that have a per_node task with the same requirements.
type PerNodeJobs struct {
	Namespace string
	// Jobs holds the sorted names of the jobs.
	Jobs []string
}

// AwaitsReturn reports whether a node is out of service and is expected to return. A node on standby is not: it may stay
// in reserve for any time.
func AwaitsReturn(n *model.Node) bool {
	return placement.OutOfService(n) && (n.Status == model.NodeDraining || n.Status == model.NodeMaintenance)
}

// checkPerNodeJobs finds the jobs that would have a shard on each node that awaits its return. versions must be in the
// order of their keys. Their specs are decoded only if there is such a node.
func (s *surveyor) checkPerNodeJobs(versions []*model.JobVersion) {
	absent := slices.DeleteFunc(slices.Clone(s.nodes), func(n *model.Node) bool { return !AwaitsReturn(n) })
	if len(absent) == 0 {
		return
	}
	s.KeptOff = map[string][]*PerNodeJobs{}
	groups := map[class[string]]*PerNodeJobs{}
	for _, version := range versions {
		spec := version.Spec()
		for i := range spec.Tasks {
			task := &spec.Tasks[i]
			if !task.Shards.ForEachNode() {
				continue
			}
			key := class[string]{version.Namespace, requirementsKey(spec, task)}
			if groups[key] == nil {
				groups[key] = &PerNodeJobs{Namespace: version.Namespace}
				s.addKeptOff(groups[key], spec, task, absent)
			}
			group := groups[key]
			if len(group.Jobs) == 0 || group.Jobs[len(group.Jobs)-1] != version.Name {
				group.Jobs = append(group.Jobs, version.Name)
			}
		}
	}
}

// addKeptOff adds a group to those of the absent nodes that suit its task.
func (s *surveyor) addKeptOff(group *PerNodeJobs, spec *model.JobSpec, task *model.Task, absent []*model.Node) {
	whyUnsuitable := placement.WhyUnsuitable(spec, task)
	for _, n := range s.narrow(absent, slices.Concat(spec.Constraints, task.Constraints)) {
		if AwaitsReturn(n) && whyUnsuitable(n) == "" {
			s.KeptOff[n.ID] = append(s.KeptOff[n.ID], group)
		}
	}
}

// requirementsKey returns a text that is equal for tasks of one namespace that have the same requirements for their nodes.
func requirementsKey(spec *model.JobSpec, task *model.Task) string {
	region := ""
	if spec.RegionPolicy == model.RegionRequire {
		region = spec.Region
	}
	kind := task.DriverKind()
	return string(model.Marshal([]any{region, slices.Concat(spec.Constraints, task.Constraints), task.Load(), kind.Image, kind.ServersOnly}))
}
