// Package try prepares a job for "rota try", and either runs it on a temporary node or predicts its commands.
//
// The node is an ordinary agent. Everything that differs from a real cluster is achieved by rewriting the specs before
// they are applied, and only the chosen job and the jobs that it calls are applied. A task that could never end on that
// node is refused before any task starts.
package try

import (
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// Options holds the arguments of "rota try".
type Options struct {
	// Job is NAME or NAMESPACE/NAME. If it is empty, the files must have exactly one job that no other job calls.
	Job    string
	Params map[string]string
	// Time and LastSuccess are the values of --time and --last-success, and Now is the time from which they count.
	Time, LastSuccess string
	Now               time.Time
	// Stubs and Failures are the values of --stub and --fail.
	Stubs, Failures []string
}

// Trial is a job with its inputs. It is not safe for concurrent use.
type Trial struct {
	// supplied holds the jobs of the chosen job's namespace, by name.
	supplied map[string]*model.JobSpec
	// jobs holds the chosen job, followed by the supplied jobs that it calls, directly or indirectly.
	jobs   []*model.JobSpec
	pools  []model.PutPool
	stubs  map[*model.Task]*stub
	params map[string]string
	time   model.Time
	// due is the scheduled time that has this run.time, if there is one.
	due cronspec.Due
}

// New checks the options against the content of job files. It takes ownership of the files' jobs.
func New(files api.PutJobs, o Options) (*Trial, error) {
	job, err := chooseJob(files.Jobs, input.Name(o.Job))
	if err != nil {
		return nil, err
	}
	t := &Trial{supplied: map[string]*model.JobSpec{}, jobs: []*model.JobSpec{job}, pools: files.Pools, stubs: map[*model.Task]*stub{}}
	defaults := slices.IndexFunc(files.Defaults, func(d model.NamespaceDefaults) bool { return d.Namespace == job.Namespace })
	for i := range files.Jobs {
		spec := &files.Jobs[i]
		if spec.Namespace != job.Namespace {
			continue
		}
		t.supplied[spec.Name] = spec
		if defaults < 0 {
			continue
		}
		if err := files.Defaults[defaults].Fill(spec); err != nil {
			return nil, fmt.Errorf("job %s with the defaults of its namespace: %s", spec.Key(), err.Message)
		}
	}
	if err := t.addStubs(o.Stubs, o.Failures); err != nil {
		return nil, err
	}
	t.addCalledJobs()
	schedules, err := t.setTime(o.Time, model.At(o.Now))
	if err != nil {
		return nil, fmt.Errorf("--time: %w", err)
	}
	for name, value := range o.Params {
		if !utf8.ValidString(value) {
			return nil, fmt.Errorf("--param %s is not UTF-8: convert it, for example with iconv", name)
		}
	}
	t.params, err = job.ResolveParams(job.WithScheduleParams(o.Params, schedules))
	if missing, ok := errors.AsType[*model.MissingParamError](err); ok {
		return nil, fmt.Errorf("%w: use --param %s=VALUE", missing, missing.Param)
	}
	if err != nil {
		return nil, errors.New(model.ProblemOf(err))
	}
	if err := t.setLastSuccess(o.LastSuccess, model.At(o.Now)); err != nil {
		return nil, fmt.Errorf("--last-success: %w", err)
	}
	return t, nil
}

// Job returns the name of the chosen job.
func (t *Trial) Job() model.JobKey { return t.jobs[0].Key() }

func chooseJob(jobs []model.JobSpec, name string) (*model.JobSpec, error) {
	called := map[model.JobKey]bool{}
	for i := range jobs {
		for _, link := range jobs[i].Links() {
			called[link.To] = called[link.To] || link.Kind == model.LinkCall
		}
	}
	var names []string
	var matches []*model.JobSpec
	for i := range jobs {
		job := &jobs[i]
		names = append(names, job.Key().String())
		if name == job.Key().String() || name == job.Namespace+"/"+job.Name {
			return job, nil
		}
		if name == job.Name || name == "" && !called[job.Key()] {
			matches = append(matches, job)
		}
	}
	switch {
	case len(jobs) == 0:
		return nil, errors.New("the files contain no job")
	case len(matches) == 1:
		return matches[0], nil
	case len(matches) == 0 && name != "":
		return nil, fmt.Errorf("the files have no job %q; they have %s.%s", name, describe.Few(names), input.Suggest(name, names))
	}
	return nil, fmt.Errorf("the files have several jobs: give one of %s as the last argument", describe.Few(names))
}

func (t *Trial) addCalledJobs() {
	for i := 0; i < len(t.jobs); i++ {
		for _, link := range t.jobs[i].Links() {
			called := t.supplied[link.To.Name]
			isCalled := link.Kind == model.LinkCall && t.stubs[link.Task] == nil
			if isCalled && called != nil && !slices.Contains(t.jobs, called) {
				t.jobs = append(t.jobs, called)
			}
		}
	}
}

// tasks yields the tasks of the chosen job and of the jobs that it calls.
func (t *Trial) tasks(yield func(*model.JobSpec, *model.Task) bool) {
	for _, job := range t.jobs {
		for i := range job.Tasks {
			if !yield(job, &job.Tasks[i]) {
				return
			}
		}
	}
}

// nameOf returns the name by which --stub and --fail refer to a task.
func (t *Trial) nameOf(job *model.JobSpec, task *model.Task) string {
	if job == t.jobs[0] {
		return task.Name
	}
	return job.Name + "/" + task.Name
}
