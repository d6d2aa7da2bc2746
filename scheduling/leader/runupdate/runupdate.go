// Package runupdate decides what a run that has not started becomes in another version of its job. The leader commits these
// decisions, and a plan previews them.
//
// The run gets what a new run of the same request would get. If that would change what the request meant, or let a value reach
// a place that its sender may not write to, the run fails instead. The package keeps no state.
package runupdate

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// Decide returns the decision about a run for which [fsm.View.AwaitsUpdate] is true. It returns nil if the params of the run
// must be sealed, and the cluster has no key for that yet.
func Decide(v *fsm.View, run *model.Run) *fsm.RunUpdate {
	version := v.LatestVersion(run.JobKey())
	u, err := plan(v, run, version.Spec())
	if err == nil {
		start := &fsm.StartRun{Job: run.JobKey(), Version: version.Version, Params: u.Params, Masked: u.Masked, Schedules: u.Schedules}
		err = v.SealStart(start)
		u.Params, u.Masked = start.Params, start.Masked
	}
	switch {
	case errors.Is(err, model.ErrNoValueKey):
		return nil
	case err != nil && version.Version == run.Version:
		u = &fsm.RunUpdate{Refusal: "the run was not started: " + model.ProblemOf(err)}
	case err != nil:
		u = &fsm.RunUpdate{Refusal: fmt.Sprintf("the job changed to version %d before the run started, and %s", version.Version, model.ProblemOf(err))}
	}
	u.ID, u.Seen, u.Version = run.ID, run.ModifyIndex, version.Version
	return u
}

// Check returns why a run that has not started would fail instead of moving to the given version of its job, or nil.
func Check(v *fsm.View, run *model.Run, now *model.JobSpec) error {
	_, err := plan(v, run, now)
	return err
}

const startAnew = `: start a new run if its work is still needed`

// plan returns the update of a run, with its params not yet sealed.
func plan(v *fsm.View, sealed *model.Run, now *model.JobSpec) (*fsm.RunUpdate, error) {
	run, err := v.OpenRun(sealed)
	if err != nil {
		return nil, err
	}
	old := v.Spec(run)
	_, gained := now.GainedUser(old)
	u := &fsm.RunUpdate{Params: run.GivenParams(), Masked: run.Masked}
	u.Trusted = len(u.Params) == 0 || run.ParamsTrusted && !gained
	if err := cmp.Or(checkGivenParams(run, old, now), checkWorkspace(v, run, old, now)); err != nil {
		return nil, err
	}
	if u.Schedules, err = schedulesOf(run, old, now); err != nil {
		return nil, err
	}
	params, err := now.ResolveParams(now.WithScheduleParams(u.Params, u.Schedules))
	if err != nil {
		return nil, fmt.Errorf("the run's params do not fit: %s"+startAnew, model.ProblemOf(run.MaskError(err)))
	}
	if now.OverlapGroupOf(params) != run.OverlapGroup {
		return nil, errors.New("the run would belong to another group of overlap_by" + startAnew)
	}
	if u.Selection, err = selectionOf(v, run, old, now); err != nil {
		return nil, err
	}
	updated := *run
	updated.Selection = u.Selection
	u.Side = wouldBeSideRun(v, &updated, now, u.Params, u.Schedules)
	switch {
	case u.Side == run.Side || run.InheritsNodes:
		return u, nil
	case u.Side:
		return nil, errors.New("the run would become a side run, which does not count as the job's regular work" + startAnew)
	}
	return nil, errors.New("the run would no longer be a side run, and would count as the job's regular work" + startAnew)
}

// checkGivenParams refuses a version that would ignore a given value, or that its sender could not have given it to.
func checkGivenParams(run *model.Run, old, now *model.JobSpec) error {
	if name := run.GoneParam(now); name != "" {
		return fmt.Errorf("the job no longer has the param %q, which the run was given"+startAnew, name)
	}
	if err := now.CheckCarriedParams(old, run, run.GivenParams()); err != nil {
		return fmt.Errorf("the run has a value that an operator may have chosen: %s"+startAnew, model.ProblemOf(run.MaskError(err)))
	}
	return nil
}

// checkWorkspace refuses a version that would change whether a called run works in the workspace of its caller.
func checkWorkspace(v *fsm.View, run *model.Run, old, now *model.JobSpec) error {
	caller := v.Run(run.UpstreamRunID)
	if run.Caller == nil || caller == nil || v.Spec(caller) == nil {
		return nil
	}
	was, _ := old.WorkspaceUser()
	is, _ := now.WorkspaceUser()
	if shared := v.Spec(caller).SharesWorkspaceWith(old); shared != v.Spec(caller).SharesWorkspaceWith(now) || shared && was != is {
		return fmt.Errorf(`the job uses the workspace of its caller in another way: run "rota retry %s --update"`, caller.ID)
	}
	return nil
}

// schedulesOf returns the schedules of the new version whose params a run gets. If its time is not one of theirs, a schedule
// stands in for an old schedule with the same params.
func schedulesOf(run *model.Run, old, now *model.JobSpec) (set model.ScheduleSet, err error) {
	if t := run.ScheduledTime(); t != 0 && (old.HasScheduleParams() || now.HasScheduleParams()) {
		if due := cronspec.Of(now).SchedulesAt(t); due != 0 {
			return due, nil
		}
		if wasDue := cronspec.Of(old).SchedulesAt(t); wasDue != 0 {
			return standIns(old, now, wasDue)
		}
	}
	given := run.GivenParams()
	for _, p := range old.Params {
		if _, isGiven := given[p.Name]; isGiven || p.Default == nil || *p.Default == run.Params[p.Name] {
			continue
		}
		setsValue := func(s model.Schedule) bool {
			for name, value := range s.Params {
				if _, isGiven := given[name]; !isGiven && run.Params[name] != value {
					return false
				}
			}
			_, sets := s.Params[p.Name]
			return sets
		}
		if i := slices.IndexFunc(old.Schedules, setsValue); i >= 0 {
			set = set.With(i)
		}
	}
	return standIns(old, now, set)
}

// standIns returns the schedules of the new version that have the same params as the given ones of the old version.
func standIns(old, now *model.JobSpec, were model.ScheduleSet) (set model.ScheduleSet, err error) {
	for i, was := range old.Schedules {
		if !were.Has(i) || len(was.Params) == 0 {
			continue
		}
		same := slices.IndexFunc(now.Schedules, func(s model.Schedule) bool { return maps.Equal(s.Params, was.Params) })
		if same < 0 {
			return 0, errors.New("no schedule has the run's time or its params any more" + startAnew)
		}
		set = set.With(same)
	}
	return set, nil
}

// selectionOf returns the nodes to which a run is limited in the new version.
func selectionOf(v *fsm.View, run *model.Run, old, now *model.JobSpec) (*model.RunSelection, error) {
	inherited := run.Selection.Chosen()
	switch upstream := v.Run(run.UpstreamRunID); {
	case run.Caller != nil: // the selection covers all jobs that its caller calls
		return run.Selection, nil
	case run.InheritsNodes:
	case run.Selection != nil:
		selection, err := placement.Reselect(v, old, now, run.Selection)
		if err != nil {
			return nil, fmt.Errorf("the run is limited to %s, but %s"+startAnew, inherited, model.ProblemOf(err))
		}
		return selection, nil
	case upstream != nil && upstream.Selection != nil && upstream.Namespace == run.Namespace: // the old version had no per_node task
		inherited = upstream.Selection.Chosen()
	default:
		return nil, nil
	}
	selection, err := placement.Inherit(v, now, inherited)
	if err != nil {
		return nil, fmt.Errorf("run %s, which it follows, was limited to %s, but %s"+startAnew, run.UpstreamRunID, inherited, model.ProblemOf(err))
	}
	return selection, nil
}

// wouldBeSideRun reports whether a run that has not started would be a side run in a version of its job, with the given
// parameters and those of the schedules due.
func wouldBeSideRun(v *fsm.View, run *model.Run, spec *model.JobSpec, given map[string]string, due model.ScheduleSet) bool {
	if caller := v.Run(run.UpstreamRunID); run.Caller != nil && caller != nil && caller.Side {
		return true
	}
	isEvent := run.Trigger == model.TriggerCall || run.Trigger == model.TriggerNotify
	return run.Selection != nil && spec.StartsByItself() || !isEvent && v.IsSideRequest(spec, given, due)
}
