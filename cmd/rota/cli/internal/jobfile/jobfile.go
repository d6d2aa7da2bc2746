// Package jobfile loads job files for the commands that accept them, and prints their errors and warnings.
package jobfile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// ErrBad: a job file cannot be read or is not right.
var ErrBad = errors.New("bad job file")

// badFile is an ErrBad with its own text.
type badFile struct{ err error }

func (e *badFile) Error() string { return e.err.Error() }

func (e *badFile) Unwrap() []error { return []error{ErrBad, e.err} }

// Bad makes err an ErrBad without changing its text.
func Bad(err error) error { return &badFile{err} }

// Read reads the files, of which "-" is stdin and a folder its *.hcl files. Its
// errors are ErrBad, or that of ctx.
func Read(ctx context.Context, paths []string, stdin io.Reader) ([]jobspec.Source, error) {
	return Await(ctx, func() ([]jobspec.Source, error) { return jobspec.ReadFiles(paths, stdin) })
}

// Await reads, or returns when ctx ends: nothing ends a read of a terminal or a pipe that
// stays silent. Its goroutine is then left to the end of the process, which is next. An
// error of read becomes an ErrBad.
func Await[T any](ctx context.Context, read func() (T, error)) (value T, err error) {
	done := make(chan struct{})
	var got T
	var failed error
	go func() {
		defer close(done)
		got, failed = read()
	}()
	select {
	case <-ctx.Done():
		return value, ctx.Err()
	case <-done:
	}
	if failed != nil {
		return value, Bad(failed)
	}
	return got, nil
}

// File is what job files hold.
type File struct {
	Jobs      []model.JobSpec
	Pools     []model.PutPool
	Receivers []model.ReceiverSpec
	// Shadow: the jobs that are new are to begin in shadow mode.
	Shadow  bool
	content jobspec.Content
	sources []jobspec.Source
	stderr  io.Writer
	// paths are the arguments that named the files, read the job files among the sources, and options how they were decoded.
	paths   []string
	read    []jobspec.Source
	options jobspec.Options
}

// Body is the file as the API takes it.
func (f *File) Body() api.PutJobs {
	return api.PutJobs{
		Jobs: f.Jobs, Pools: f.Pools, Receivers: f.Receivers, Calendars: f.content.Calendars, Defaults: f.content.Defaults, Apps: f.content.Apps, Shadow: f.Shadow,
	}
}

// BodyWithSources is Body with what the history of the jobs keeps.
func (f *File) BodyWithSources() api.PutJobs {
	body := f.Body()
	body.Sources = f.content.Sources
	return body
}

// UnknownPools returns the pools that tasks name and that stand in none of the
// files.
func (f *File) UnknownPools() []string { return f.content.UnknownPools() }

// Calendars returns those of the files.
func (f *File) Calendars() []model.WorkCalendar { return f.content.Calendars }

// UnknownCalendars returns the calendars that schedules name and that stand in none of the files.
func (f *File) UnknownCalendars() []string { return f.content.UnknownCalendars() }

// CheckPools checks the unknown pools against the pools of the cluster, as Load does what
// it can check by itself.
func (f *File) CheckPools(pools []model.Pool) error {
	limits := make(map[string]int, len(pools))
	for i := range pools {
		limits[pools[i].Name] = pools[i].Limit
	}
	return f.report(f.content.CheckPools(func(name string) (int, bool) {
		limit, known := limits[name]
		return limit, known
	}))
}

// report writes what is wrong to stderr, with the lines in question.
func (f *File) report(diags hcl.Diagnostics) error {
	if len(diags) > 0 {
		screen := render.ScreenOf(f.stderr)
		if err := jobspec.Write(f.stderr, diags, f.sources, uint(screen.Width), screen.Color); err != nil {
			return err
		}
	}
	if diags.HasErrors() {
		return Bad(fmt.Errorf("the job files have %s; nothing was changed", render.Count(len(diags.Errs()), "error")))
	}
	return nil
}

// Load reads the files and returns what they hold. What is wrong with them it
// writes to stderr, with the lines in question; its error is then an ErrBad that
// says how many problems there are. The environment gives values to variables,
// too.
func Load(ctx context.Context, vars *Variables, paths []string, namespace string, stdin io.Reader, stderr io.Writer) (*File, error) {
	return LoadForCluster(ctx, nil, vars, paths, namespace, stdin, stderr)
}

// LoadForCluster is like Load, but accepts the jobs for which isStored returns true even if they could not be created
// any more. See [jobspec.Options].
func LoadForCluster(ctx context.Context, isStored func(*model.JobSpec) bool, vars *Variables, paths []string, namespace string, stdin io.Reader, stderr io.Writer) (*File, error) {
	sources, err := Await(ctx, func() ([]jobspec.Source, error) { return jobspec.ReadParts(paths, stdin) })
	if err != nil {
		return nil, err
	}
	options, err := vars.Options(ctx, namespace)
	if err != nil {
		return nil, err
	}
	options.IsStored = isStored
	file, err := decode(sources, options, stderr)
	if err != nil {
		return nil, err
	}
	file.paths = paths
	return file, nil
}

// decodeInParallel is jobspec.Decode with several goroutines.
func decodeInParallel(sources []jobspec.Source, options jobspec.Options) (jobspec.Content, hcl.Diagnostics) {
	var parsers sync.WaitGroup
	defer parsers.Wait()
	options.Go = parsers.Go
	return jobspec.Decode(sources, options)
}

// Decode is Load for texts that are at hand.
func Decode(sources []jobspec.Source, inputs []jobspec.Input, namespace string, stderr io.Writer) (*File, error) {
	return decode(sources, localOptions(namespace, inputs), stderr)
}

func decode(sources []jobspec.Source, options jobspec.Options, stderr io.Writer) (*File, error) {
	defer limitGarbage(sources)()
	read := sources
	content, diags := decodeInParallel(sources, options)
	for _, input := range options.Inputs {
		sources = append(sources, input.Source)
	}
	file := &File{Jobs: content.Jobs, Pools: content.Pools, Receivers: content.Receivers, content: content, sources: sources, stderr: stderr, read: read, options: options}
	if err := file.report(diags); err != nil {
		return nil, err
	}
	body := file.Body()
	if body.Empty() {
		return nil, Bad(errors.New("the job files contain no job; a job begins with: job \"name\" {"))
	}
	if problems := body.DeclarationProblems(); len(problems) > 0 && options.IsStored == nil { // a cluster checks those that change
		return nil, Bad(errors.New(problems[0]))
	}
	if err := body.CheckSize(); err != nil {
		return nil, Bad(err)
	}
	return file, nil
}
