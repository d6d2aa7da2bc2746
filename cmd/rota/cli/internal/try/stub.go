package try

import (
	"crypto/rand"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// stub is the result that replaces the work of a task.
type stub struct {
	output string
	fails  bool
	// url serves the result of an http task.
	url string
}

func (t *Trial) addStubs(successes, failures []string) error {
	for i, argument := range slices.Concat(successes, failures) {
		name, output, _ := strings.Cut(argument, "=")
		flag, fails := "--stub", i >= len(successes)
		if fails {
			flag = "--fail"
		}
		task, err := t.findTask(input.Name(name))
		if err != nil {
			return fmt.Errorf("%s %s: %w", flag, name, err)
		}
		if t.stubs[task] != nil {
			return fmt.Errorf("%s %s: the task already has a --stub or a --fail: remove one of them", flag, name)
		}
		t.stubs[task] = &stub{output: output, fails: fails}
	}
	return nil
}

// IsStubbed reports whether --stub or --fail names a task of the chosen job.
func (t *Trial) IsStubbed(task string) bool { return t.stubs[t.jobs[0].Task(task)] != nil }

// findTask returns the task that TASK or JOB/TASK names.
func (t *Trial) findTask(name string) (*model.Task, error) {
	byName := map[string]*model.Task{}
	for _, job := range t.supplied {
		for i := range job.Tasks {
			byName[t.nameOf(job, &job.Tasks[i])] = &job.Tasks[i]
		}
	}
	if task := byName[strings.TrimPrefix(name, t.jobs[0].Name+"/")]; task != nil {
		return task, nil
	}
	names := slices.Sorted(maps.Keys(byName))
	if i := slices.IndexFunc(names, func(full string) bool { return strings.HasSuffix(full, "/"+name) }); i >= 0 {
		return nil, fmt.Errorf("job %s has no such task: write %s for the task of the other job", t.Job(), names[i])
	}
	return nil, fmt.Errorf("there is no such task; the files have %s.%s", describe.Few(names), input.Suggest(name, names))
}

// replace returns a task that has the same place in the graph, condition and shards as the given task,
// but only produces the stub's result. It has no retries, polls or special exit codes.
func (s *stub) replace(task *model.Task) model.Task {
	out := model.Task{
		Name: task.Name, DependsOn: task.DependsOn, RunIf: task.RunIf, RunIfStopped: task.RunIfStopped, When: task.When, Exprs: task.Exprs,
		NoRunIfStopped: task.NoRunIfStopped, Sensitive: task.Sensitive, Files: task.Files,
	}
	if task.Shards != nil && !task.Shards.PerExecutor {
		out.Shards = task.Shards
	}
	if task.HTTP != nil {
		out.Driver, out.HTTP = model.DriverHTTP, &model.HTTPCall{URL: s.url}
		return out
	}
	out.NoWorkspace = task.NoWorkspace || !task.DriverKind().Process
	out.Driver, out.Command = model.DriverShell, `[ -z "$OUTPUT" ] || printf '%s\n' "$OUTPUT"`
	out.Env = map[string]string{"OUTPUT": model.EscapeText(s.output)}
	if s.fails {
		out.Command += "; exit 1"
	}
	return out
}

// serveStubs gives the stubs of http tasks a URL on the loopback interface. A process cannot replace such a task,
// because later tasks may read its whole response. The paths are random, so that other users cannot read the outputs.
func (t *Trial) serveStubs() (stop func(), err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("opening a port for the stubs of http tasks: %w", err)
	}
	mux := http.NewServeMux()
	for task, s := range t.stubs {
		if task.HTTP != nil {
			path := "/" + rand.Text()
			s.url = "http://" + listener.Addr().String() + path
			mux.Handle(path, s)
		}
	}
	server := &http.Server{Handler: mux, ReadHeaderTimeout: time.Minute}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) }) // after an error, the tasks report that their requests fail
	return func() {
		_ = server.Close()
		serving.Wait()
	}, nil
}

func (s *stub) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	if s.fails {
		w.WriteHeader(http.StatusInternalServerError)
	}
	_, _ = io.WriteString(w, s.output) // the task reports an incomplete response
}
