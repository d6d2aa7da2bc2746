package apply

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxCheckedCalls bounds the work of callWarnings, which reads the whole called job for each call.
const maxCheckedCalls = 100

// callWarnings names the tasks of the job driver whose constant parameters would be refused in every run.
func callWarnings(v *fsm.View, jobs []model.PutJob) (warnings []string) {
	applied := make(map[model.JobKey]*model.JobSpec, len(jobs))
	for i := range jobs {
		applied[jobs[i].Spec.Key()] = &jobs[i].Spec
	}
	checked := 0
	for i := range jobs {
		spec := &jobs[i].Spec
		for j := 0; j < len(spec.Tasks) && checked < maxCheckedCalls; j++ {
			task := &spec.Tasks[j]
			if task.Other == nil || len(task.Other.Params) == 0 {
				continue
			}
			checked++
			key := model.JobKey{Namespace: spec.Namespace, Name: task.Other.Job}
			target := applied[key]
			if job := v.Job(key); target == nil && job != nil {
				target = v.Version(key, job.Version).Spec()
			}
			if target == nil {
				continue
			}
			if err := target.CheckCall(constants(task.Other.Params)); err != nil {
				warnings = append(warnings, fmt.Sprintf("job %s: task %q will fail: %s", spec.Key(), task.Name, err))
			}
		}
	}
	return warnings
}

// constants returns the values of the texts that have no references.
func constants(texts map[string]string) map[string]string {
	values := map[string]string{}
	for name, text := range texts {
		if value, err := model.ExpandText(text, func(string) (string, error) { return "", model.ErrNotFound }, model.MaxSpecBytes); err == nil {
			values[name] = value
		}
	}
	return values
}
