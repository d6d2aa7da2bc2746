package fsm

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// checkAfter refuses an after list that names a job that is not there, or that
// closes a circle. specs are the jobs of the same request.
func checkAfter(c *change, spec *model.JobSpec, specs map[model.JobKey]*model.JobSpec) error {
	after := func(k model.JobKey) ([]string, bool) {
		if s := specs[k]; s != nil {
			return s.After, true
		}
		if job := c.Job(k); job != nil {
			return c.Version(k, job.Version).Spec().After, true
		}
		return nil, false
	}
	for _, name := range spec.After {
		if _, ok := after(model.JobKey{Namespace: spec.Namespace, Name: name}); !ok {
			return &model.FieldError{Path: "after", Message: fmt.Sprintf("there is no job %q, neither in the cluster nor in this request", name)}
		}
	}
	if circle := circleOf(spec, after); circle != nil {
		return &model.FieldError{Path: "after", Message: "the jobs wait for each other: " + strings.Join(circle, " -> ")}
	}
	return nil
}

// circleOf returns the names on a way from a job back to itself, or nil.
func circleOf(spec *model.JobSpec, after func(model.JobKey) ([]string, bool)) []string {
	from := map[string]string{} // by whom each job was reached first
	queue := []string{spec.Name}
	for len(queue) > 0 {
		name := queue[0]
		queue = queue[1:]
		next, _ := after(model.JobKey{Namespace: spec.Namespace, Name: name})
		for _, n := range next {
			if n == spec.Name {
				way := []string{n}
				for at := name; at != spec.Name; at = from[at] {
					way = append(way, at)
				}
				return append(way, spec.Name)
			}
			if _, seen := from[n]; !seen {
				from[n] = name
				queue = append(queue, n)
			}
		}
	}
	return nil
}
