package jobspec

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Defaults, templates, dynamic blocks and local values let a small file describe gigabytes of jobs. The decoder therefore
// measures each task and each job as it is made, and stops at the first one that exceeds a limit of the cluster.

// maxTaskBytes is the size of a job's tasks at which decoding stops. It exceeds model.MaxSpecBytes because the tasks are not
// in their final form yet.
const maxTaskBytes = 2 * model.MaxSpecBytes

func (j *jobBlock) isTooLarge() bool { return j.taskBytes > maxTaskBytes }

func (d *decoder) refuseLargeJob(at hcl.Range) {
	problem := model.JobTooLarge()
	d.env.memory.stop(d.report, at, problem.Summary, "%s", sentence(problem.Message))
}

// countBytes returns the stored size of a job, and adds it to the total. It returns false after it has reported that the job
// or the total is too large.
func (d *decoder) countBytes(spec *model.JobSpec, at hcl.Range) (size int, fits bool) {
	size = model.SizeUpTo(spec, model.MaxSpecBytes)
	if size > model.MaxSpecBytes {
		d.refuseLargeJob(at)
		return size, false
	}
	calendars := 0 // the schedules get their copies later
	for i := range spec.Schedules {
		calendars += d.calendarBytes[model.JobKey{Namespace: spec.Namespace, Name: spec.Schedules[i].CalendarName()}]
	}
	return size, d.addBytes(size+calendars, at)
}

// addBytes adds the stored size of an object to the total, and reports whether that is still within its limit.
func (d *decoder) addBytes(size int, at hcl.Range) bool {
	d.allBytes += size
	if d.allBytes > model.MaxCommandBytes {
		d.env.memory.stop(d.report, at, "Too much to apply", "At most %d bytes can be applied at once, and the blocks up to this one take more, "+
			"including their copies of defaults, templates and calendars. Apply them in several parts.", model.MaxCommandBytes)
	}
	return d.allBytes <= model.MaxCommandBytes
}
