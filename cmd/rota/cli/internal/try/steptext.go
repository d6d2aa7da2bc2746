package try

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// Lines returns a heading and the indented work of the step. The lines may contain control characters.
func (s *Step) Lines() []string {
	heading := s.Task
	if s.Shard != "" {
		heading += ", shard " + s.Shard
	}
	if len(s.Notes) > 0 {
		heading += " (" + strings.Join(s.Notes, "; ") + ")"
	}
	w := stepWriter{heading}
	w.add("error: ", s.Error)
	if s.Expanded != nil {
		w.addWork(s.Expanded)
	}
	return w
}

type stepWriter []string

// add appends each line of a text after a label.
func (w *stepWriter) add(label, text string) {
	for line := range strings.Lines(text) {
		*w = append(*w, "  "+label+strings.TrimSuffix(line, "\n"))
	}
}

func (w *stepWriter) addPairs(label string, pairs map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(pairs)) {
		w.add(label, name+"="+pairs[name])
	}
}

func (w *stepWriter) addWork(task *model.Task) {
	switch driver := task.DriverKind(); {
	case driver.Script:
		w.add("", task.Command)
	case driver.Image:
		w.add("image: ", task.Container.Image)
		w.add("entrypoint: ", task.Command)
		w.add("args: ", input.ShellWords(task.Args...))
		w.add("volumes: ", input.ShellWords(task.Container.Volumes...))
	case driver.Process:
		w.add("", input.ShellWords(task.Argv()...))
	case driver.Request:
		w.add("", cmp.Or(task.HTTP.Method, "GET")+" "+expr.RequestURL(task.HTTP))
		w.addPairs("header: ", task.HTTP.Headers)
		w.add("body: ", task.HTTP.Body)
	case driver.Handler:
		w.add("", "calls handler "+task.Handler.Name+" of app "+task.Handler.App)
		w.add("params: ", task.Handler.Params)
	case task.CallsJob():
		w.add("calls job ", task.Other.Job)
		w.addPairs("param: ", task.Other.Params)
	case task.AwaitsRun():
		w.add("waits for job ", task.Other.Job)
		w.add("task: ", task.Other.Task)
		w.add("time: ", task.Other.Time)
	case task.IsApproval():
		w.add("", "waits for approval")
		w.add("message: ", task.Message)
	}
	w.add("dir: ", task.Dir)
	w.addPairs("env: ", task.Env)
}
