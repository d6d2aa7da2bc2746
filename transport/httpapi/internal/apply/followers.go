package apply

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// fillAfterTimezones fills in after_timezone in the jobs of a request.
func fillAfterTimezones(v *fsm.View, jobs []model.JobSpec) error {
	upstream := upstreamZones{view: v, sent: map[model.JobKey]*model.JobSpec{}, found: map[model.JobKey][]string{}}
	for i := range jobs {
		upstream.sent[jobs[i].Key()] = &jobs[i]
	}
	var wrong []api.Diagnostic
	for i := range jobs {
		spec := &jobs[i]
		for _, e := range upstream.fill(spec) {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("job %s: %s", spec.Key(), e)})
		}
	}
	return respond.Refused(wrong[:min(len(wrong), maxDiagnostics)])
}

// keepImplicit removes the values from a job that only spell out what its stored version omits, so that writing back a
// job as it was read changes nothing. It returns whether the job still inherits its zone.
func keepImplicit(spec *model.JobSpec, inheritsZone bool, stored *model.JobVersion) bool {
	was, shown := stored.Spec(), stored.ExplicitSpec()
	if spec.AfterWhen == shown.AfterWhen && spec.AfterTimezone == shown.AfterTimezone {
		spec.AfterWhen, spec.AfterTimezone = was.AfterWhen, was.AfterTimezone
	}
	if stored.InheritsZone || !was.LacksZone() || len(spec.Schedules) > 0 {
		return inheritsZone
	}
	implicit := *spec
	implicit.Timezone = ""
	if spec.Timezone != shown.Timezone || spec.Timezone != implicit.Explicit(false).Timezone {
		return inheritsZone
	}
	spec.Timezone = ""
	return false
}

// upstreamZones finds the time zones in which the times of jobs originate, as they will be after a request.
type upstreamZones struct {
	view  *fsm.View
	sent  map[model.JobKey]*model.JobSpec
	found map[model.JobKey][]string
}

// fill sets after_timezone if the job needs it and has none.
func (u *upstreamZones) fill(spec *model.JobSpec) []*model.FieldError {
	if spec.AfterWhen != model.AfterSameDay || spec.AfterTimezone != "" {
		return nil
	}
	zones := u.behind(spec)
	if spec.Timezone == "" && len(zones) > 1 {
		return []*model.FieldError{{Path: "after_timezone", Message: "the upstream schedules have different time zones, such as " +
			strings.Join(zones, " and ") + ": set after_timezone to the zone whose days count"}}
	}
	spec.AfterTimezone = cmp.Or(spec.Timezone, cmp.Or(zones...), "UTC")
	return nil
}

// behind returns up to two different zones of the jobs that a job follows, directly or through other followers.
func (u *upstreamZones) behind(spec *model.JobSpec) (zones []string) {
	for _, name := range spec.After {
		if key := model.KeyIn(spec.Namespace, name); !model.IsForeign(name) || u.spec(key).Admits(spec.Namespace) {
			zones = append(zones, u.of(key)...)
		}
	}
	return twoDifferent(zones)
}

func (u *upstreamZones) of(key model.JobKey) []string {
	if zones, visited := u.found[key]; visited {
		return zones
	}
	u.found[key] = nil // the request may have a cycle, which Apply refuses
	spec := u.spec(key)
	if spec == nil {
		return nil
	}
	zones := u.behind(spec)
	for i := range spec.Schedules {
		zones = append(zones, cmp.Or(spec.Schedules[i].Timezone, spec.Timezone, "UTC"))
	}
	if len(zones) == 0 && spec.Timezone != "" {
		zones = []string{spec.Timezone}
	}
	u.found[key] = twoDifferent(zones)
	return u.found[key]
}

// spec returns nil if there is no such job.
func (u *upstreamZones) spec(key model.JobKey) *model.JobSpec {
	if job := u.view.Job(key); u.sent[key] == nil && job != nil {
		return u.view.Version(key, job.Version).Spec()
	}
	return u.sent[key]
}

func twoDifferent(zones []string) []string {
	slices.Sort(zones)
	zones = slices.Compact(zones)
	return zones[:min(len(zones), 2)]
}
