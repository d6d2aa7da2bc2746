package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// pauseBatch bounds the jobs that one command looks at.
const pauseBatch = 2000

// PauseMany begins or ends the pause of a scope, for the next jobs behind After. It answers with a
// PauseProgress, and is proposed until that is done. What was paused before stays so at the end.
type PauseMany struct {
	At     model.Time       `codec:"at"`
	Scope  model.PauseScope `codec:"s"`
	Paused bool             `codec:"p,omitempty"`
	After  model.JobKey     `codec:"af"`
	// Binding makes the pause binding, or, in a resume, allows it to end a binding pause. Only admins may set it. It
	// requires FeatureBindingPauses.
	Binding bool `codec:"bi,omitempty"`
	// Until and Reason have the same meaning as in SetPaused.
	Until  model.Time `codec:"u,omitempty"`
	Reason string     `codec:"r,omitempty"`
}

// PauseProgress is what a PauseMany has done.
type PauseProgress struct {
	// Changed counts the jobs that it has paused or resumed, Held those that something else keeps paused.
	Changed, Held int
	// Next is After of the next command; empty if none is needed.
	Next model.JobKey
}

func applyPauseMany(c *change, cmd *PauseMany) (any, error) {
	if err := c.CheckPauseTerms(cmd.Until, cmd.Reason); err != nil {
		return nil, err
	}
	if cmd.isOutdatedResume(c.Settings().Pauses) {
		return PauseProgress{}, nil
	}
	pause, err := notePause(c, cmd)
	if err != nil {
		return nil, err
	}
	progress, seen := PauseProgress{Next: cmd.After}, 0
	if progress.Next == (model.JobKey{}) {
		progress.Next.Namespace = cmd.Scope.Namespace
	}
	for job := range c.Jobs(progress.Next) {
		if cmd.Scope.Namespace != "" && job.Namespace != cmd.Scope.Namespace {
			break
		}
		if seen++; seen > pauseBatch || c.mustYield() {
			return progress, nil
		}
		progress.Next = job.Key()
		pauseOneOfMany(c, job, pause, cmd.At, &progress)
		if pause.Binding && !job.Deleting {
			retractBoundRuns(c, c.Version(job.Key(), job.Version))
		}
	}
	if pause.Ending {
		s := *c.Settings()
		s.Pauses = slices.DeleteFunc(slices.Clone(s.Pauses), func(p model.Pause) bool { return p.ID == pause.ID })
		c.putSettings(&s)
	}
	progress.Next = model.JobKey{}
	return progress, nil
}

// indexOfScope returns the index of the pause that has a scope, or -1.
func indexOfScope(pauses []model.Pause, scope model.PauseScope) int {
	return slices.IndexFunc(pauses, func(p model.Pause) bool {
		return p.Namespace == scope.Namespace && slices.Equal(p.Labels, scope.Labels)
	})
}

// nextPauseID returns the ID of a pause that is appended to a list.
func nextPauseID(pauses []model.Pause) int {
	if len(pauses) == 0 {
		return 1
	}
	return pauses[len(pauses)-1].ID + 1
}

// isOutdatedResume reports whether the command is the automatic resume of a pause that has since ended or changed.
func (cmd *PauseMany) isOutdatedResume(pauses []model.Pause) bool {
	i := indexOfScope(pauses, cmd.Scope)
	return !cmd.Paused && cmd.Until != 0 && (i < 0 || pauses[i].Until != cmd.Until)
}

// continues reports whether an earlier command has begun the work of this one.
func (cmd *PauseMany) continues() bool { return cmd.After != model.JobKey{} }

func (cmd *PauseMany) errInterrupted() error {
	return fmt.Errorf("%w: somebody else has changed the pause %s in the meantime: check it, and repeat the request", model.ErrConflict, cmd.Scope)
}

// notePause returns the pause of a command's scope. The first command of a request creates it, changes it, or marks it
// as ending.
func notePause(c *change, cmd *PauseMany) (*model.Pause, error) {
	s := *c.Settings()
	s.Pauses = slices.Clone(s.Pauses)
	i := indexOfScope(s.Pauses, cmd.Scope)
	binds := cmd.Binding && cmd.Paused && c.supports(model.FeatureBindingPauses)
	request := model.Pause{PauseScope: cmd.Scope, ID: nextPauseID(s.Pauses), By: c.actor.String(), At: cmd.At, Binding: binds, Until: cmd.Until, Reason: cmd.Reason}
	switch {
	case i >= 0:
		if changed, err := changePause(&s.Pauses[i], cmd, request); !changed {
			return &s.Pauses[i], err
		}
	case cmd.continues():
		return nil, cmd.errInterrupted()
	case !cmd.Paused:
		return nil, fmt.Errorf("%w: there is no pause %s; %s", model.ErrConflict, cmd.Scope, listPauses(s.Pauses, cmd.Scope))
	case len(s.Pauses) >= model.MaxPauses && (!binds || len(s.Pauses) >= 2*model.MaxPauses): // operators cannot use up the room of admins
		return nil, fmt.Errorf("%w: at most %d bulk pauses can be active; %s", model.ErrConflict, model.MaxPauses, listPauses(s.Pauses, cmd.Scope))
	default:
		i = len(s.Pauses)
		s.Pauses = append(s.Pauses, request)
	}
	c.putSettings(&s)
	return &s.Pauses[i], nil
}

// changePause applies a command to the existing pause of its scope. request is the pause that the command would create.
func changePause(p *model.Pause, cmd *PauseMany, request model.Pause) (changed bool, err error) {
	unauthorized := p.Binding && !cmd.Binding
	fixedTerms := unauthorized && !p.Ending
	newTerms := cmd.Paused && !cmd.continues() && changesTerms(p.Until, p.Reason, &request)
	switch {
	case unauthorized && !cmd.Paused:
		return false, fmt.Errorf("%w: the pause %s is binding, so only an admin can end it", model.ErrConflict, cmd.Scope)
	case fixedTerms && (cmd.Until != 0 || cmd.Reason != ""):
		return false, fmt.Errorf("%w: the pause %s is binding, so only an admin can change its end or its reason, with --binding", model.ErrConflict, cmd.Scope)
	case request.Binding && !p.Binding, newTerms && !fixedTerms:
		request.PauseScope, request.ID, request.Reason = p.PauseScope, p.ID, cmp.Or(request.Reason, p.Reason)
		*p = request
	case p.Ending != cmd.Paused:
		return false, nil
	case cmd.continues():
		return false, cmd.errInterrupted()
	default:
		p.Ending = !cmd.Paused
	}
	return true, nil
}

// listPauses names the pauses that overlap the namespace of a request. Its caller may not be allowed to see the others.
func listPauses(pauses []model.Pause, request model.PauseScope) string {
	pauses = slices.DeleteFunc(slices.Clone(pauses), func(p model.Pause) bool {
		return p.Namespace != "" && request.Namespace != "" && p.Namespace != request.Namespace
	})
	if len(pauses) == 0 {
		return "a job that was paused by its name is resumed by its name"
	}
	scopes := make([]string, len(pauses))
	for i := range pauses {
		scopes[i] = pauses[i].String()
	}
	return "the active pauses are: " + strings.Join(scopes, "; ")
}

func pauseOneOfMany(c *change, job *model.Job, pause *model.Pause, at model.Time, progress *PauseProgress) {
	version := c.Version(job.Key(), job.Version)
	switch own := job.PauseID == pause.ID; {
	case job.Deleting, own && !pause.Ending, !own && !pause.Has(version):
	case own && c.pauseOf(version, nil) != nil:
		next := *job
		next.PauseID = c.pauseOf(version, nil).ID
		c.putJob(&next)
		progress.Held++
	case own:
		resumeJob(c, job, at)
		progress.Changed++
	case job.Paused:
		progress.Held++
	case !pause.Ending:
		pauseJob(c, job, pause, at)
		progress.Changed++
	}
}

// pauseOf returns a pause that stands and has a version of a job, but not the one before it, which may be nil.
func (v *View) pauseOf(version, before *model.JobVersion) *model.Pause {
	pauses := v.Settings().Pauses
	for i := range pauses {
		if p := &pauses[i]; !p.Ending && p.Has(version) && (before == nil || !p.Has(before)) {
			return p
		}
	}
	return nil
}

// joinPause pauses a job whose new version has brought it into the scope of a pause.
func joinPause(c *change, version, before *model.JobVersion, at model.Time) {
	if pause := c.pauseOf(version, before); pause != nil && !c.Job(version.JobKey()).Paused {
		pauseJob(c, c.Job(version.JobKey()), pause, at)
	}
	retractBoundRuns(c, version)
}
