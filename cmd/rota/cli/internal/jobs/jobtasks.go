package jobs

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

// writeSpec writes the parts of "rota job" that come from the job's definition. line writes one field of the header.
func writeSpec(w *app.Output, spec *model.JobSpec, line func(name, text string)) {
	line("Time zone", spec.Timezone)
	if len(spec.OverlapBy) > 0 {
		line("Overlap", spec.Overlap()+", among runs with the same "+strings.Join(spec.OverlapBy, " and "))
	}
	if spec.Workspace {
		line("Workspace", "the tasks of a run share a directory on one node")
	}
	line("Output from", spec.OutputFrom)
	line("Make up", spec.MakeUp)
	line("Files", fileNames(spec.Files))
	fmt.Fprintln(w)
	if len(spec.Params) > 0 {
		w.Table(paramsTable(spec.Params))
		fmt.Fprintln(w)
	}
	w.Table(tasksTable(spec))
	settings, rows := &render.Table{Columns: []render.Column{{Title: "TASK", Name: true}, {Title: "SETTING"}, {Title: "VALUE", Whole: true}}}, 0
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		taskSettings(task, func(name, value string) {
			if value != "" {
				settings.Add(render.Text(task.Name), render.Text(name), render.Text(value))
				rows++
			}
		})
	}
	if rows == 0 {
		return
	}
	fmt.Fprintln(w)
	w.Table(settings)
}

func paramsTable(params []model.Param) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "PARAM", Name: true}, {Title: "TYPE"}, {Title: "REQUIRED"}, {Title: "DEFAULT", Flexible: true},
		{Title: "ACCEPTS", Flexible: true}, {Title: "DESCRIPTION", Whole: true},
	}}
	for _, p := range params {
		required, value, accepts := "no", render.Cell{}, strings.Join(p.OneOf, ", ")
		if p.Required {
			required = "yes"
		}
		if p.Default != nil {
			value = render.Cell{Text: cmp.Or(describe.Param(*p.Default), `""`), Full: *p.Default}
		}
		if p.FreeText {
			accepts = describe.Joined(accepts, "free text")
		}
		if p.Sensitive {
			accepts = describe.Joined(accepts, "sensitive")
		}
		if p.Pattern != "" {
			accepts = describe.Joined(accepts, "pattern "+p.Pattern)
		}
		t.Add(render.Text(p.Name), render.Text(cmp.Or(p.Type, "string")), render.Text(required), value, render.Text(accepts), render.Text(p.Description))
	}
	return t
}

func tasksTable(spec *model.JobSpec) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "TASK", Name: true}, {Title: "DRIVER"}, {Title: "DEPENDS ON", Flexible: true}, {Title: "TIMEOUT", Right: true},
		{Title: "WEIGHT", Right: true}, {Title: "COMMAND", Flexible: true},
	}}
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		timeout := ""
		if task.Timeout > 0 {
			timeout = render.Span(time.Duration(task.Timeout))
		}
		weight := fmt.Sprint(task.Load())
		if task.OnlyWaits() {
			weight = ""
		}
		t.Add(render.Text(task.Name), render.Text(task.DriverName()), render.Text(strings.Join(task.DependsOn, ", ")),
			render.Text(timeout), render.Text(weight), render.Text(commandLine(task)))
	}
	return t
}

// commandLine describes the work of a task: its command, after its image if it has one, its request, its handler, or
// the subject of its wait.
func commandLine(task *model.Task) string {
	switch other := task.Other; {
	case task.IsApproval():
		return task.Show(task.Message)
	case task.HTTP != nil:
		return cmp.Or(task.HTTP.Method, "GET") + " " + task.Show(task.HTTP.URL)
	case task.Handler != nil:
		return handlerLine(task)
	case other != nil && other.Task != "":
		return "task " + other.Task + " of job " + other.Job
	case other != nil:
		return "job " + other.Job
	}
	words := []string{task.Show(task.Command)}
	for _, arg := range task.Args {
		words = append(words, task.Show(arg))
	}
	line := strings.Join(words, " ")
	if task.Container != nil {
		return strings.TrimSpace(task.Show(task.Container.Image) + " " + strings.TrimSpace(line))
	}
	return line
}

// taskSettings reports the pipeline settings of a task. The value of a setting that is not used is empty.
func taskSettings(task *model.Task, add func(name, value string)) {
	add("when", task.ShownCondition())
	if task.RunIf == model.RunIfNoneFailed || task.RunIf == model.RunIfSuccessOrSkipped {
		add("run_if", task.RunIf)
	}
	if p := task.Poll; p != nil {
		add("poll", fmt.Sprintf("every %s for up to %s, not_yet: %s", p.Every, p.Timeout, numbersText(task.NotYetCodes())))
	}
	if task.HTTP != nil {
		add("expected_body", task.HTTP.ExpectedBody)
	}
	if codes := task.ExitCodes; codes != nil {
		add("exit_codes success", numbersText(codes.Success))
		add("exit_codes skip", numbersText(codes.Skip))
		add("exit_codes no_retry", numbersText(codes.NoRetry))
	}
	if other := task.Other; other != nil {
		params := map[string]string{}
		for name, value := range other.Params {
			params[name] = describe.Param(task.Show(value))
		}
		add("params", describe.Pairs(params))
		add("time", task.Show(other.Time))
	}
	add("approvers", strings.Join(task.Approvers, ", "))
	if task.ExcludeStarter {
		add("exclude_starter", "true")
	}
	if driver := task.DriverKind(); driver.Process && !driver.Image { // commandLine describes the other drivers
		for _, a := range model.TaskAttributes() {
			if a.Drivers != nil && a.IsSet(task) {
				add(a.Name, task.Show(fmt.Sprint(reflect.ValueOf(a.Field(task)).Elem())))
			}
		}
	}
	add("files", fileNames(task.Files))
	if task.NoWorkspace {
		add("workspace", "false")
	}
}

func numbersText(numbers []int) string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(numbers), "[]"), " ", ", ")
}

func fileNames(files []model.File) string {
	var names []string
	for _, f := range files {
		names = append(names, fmt.Sprintf("%s (%d bytes)", f.Name, len(f.Content)))
	}
	return strings.Join(names, ", ")
}

func handlerLine(task *model.Task) string {
	h, routing := task.Handler, cmp.Or(task.Handler.Routing, model.RoutingRoundRobin)
	if task.Shards.ForEachExecutor() {
		routing = model.RoutingBroadcast
	}
	return strings.TrimSuffix(fmt.Sprintf("%s in app %s (%s): %s", h.Name, h.App, routing, task.Show(h.Params)), ": ")
}
