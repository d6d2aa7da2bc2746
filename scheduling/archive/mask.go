package archive

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file removes the values that people cannot see from the rows of a run. Memory holds them only so that a run can
// continue, and an archived run never does.

func maskedRun(r *model.Run) *model.Run {
	masked := *r
	masked.OverlapGroup = ""
	if r.Masked != nil {
		masked.Masked = &model.MaskedParams{Shown: r.Masked.Shown}
	}
	return &masked
}

func maskedTask(t *model.RunTask) *model.RunTask {
	masked := *t
	masked.Output, masked.Items, masked.Masked = t.ShownOutput(), nil, nil
	return &masked
}

func maskedShard(s *model.Shard) *model.Shard {
	masked := *s
	masked.Offered, masked.Past = nil, slices.Clone(s.Past)
	maskAttempt(&masked.Current)
	for i := range masked.Past {
		maskAttempt(&masked.Past[i])
	}
	return &masked
}

func maskAttempt(a *model.Attempt) {
	if a.Call != nil {
		a.Call = new(*a.Call)
		a.Call.Result = nil
	}
}

// graphOf returns a version with only the parts that are needed to show a run. The commands, variables and receivers of
// a job may contain passwords.
func graphOf(v *model.JobVersion) *model.JobVersion {
	spec := v.Spec()
	graph := &model.JobSpec{Namespace: spec.Namespace, Name: spec.Name, Timezone: spec.Timezone, Schedules: spec.Schedules}
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		graph.Tasks = append(graph.Tasks, model.Task{Name: t.Name, Driver: t.Driver, DependsOn: t.DependsOn, NoOutputCopy: t.NoOutputCopy})
	}
	version := &model.JobVersion{Namespace: v.Namespace, Name: v.Name, Version: v.Version, CreatedAt: v.CreatedAt, By: v.By}
	version.SetSpec(graph)
	return version
}
