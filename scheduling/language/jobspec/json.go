package jobspec

import (
	"bytes"
	"cmp"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// jsonFile is a job file in JSON. It has the form that the API takes, and the names of
// the specs.
type jsonFile struct {
	Jobs      []model.JobSpec           `json:"jobs"`
	Pools     []model.PutPool           `json:"pools"`
	Receivers []model.ReceiverSpec      `json:"receivers"`
	Calendars []model.WorkCalendar      `json:"calendars"`
	Defaults  []model.NamespaceDefaults `json:"defaults"`
	Apps      []model.ExecutorApp       `json:"executor_apps"`
}

const jsonForm = ` A job file in JSON has the form {"jobs": […], "pools": […]}, as "rota validate -o json" prints it.`

// isJSON tells JSON from HCL, which never begins with a bracket.
func isJSON(src Source) bool {
	text := bytes.TrimLeft(src.Bytes, " \t\r\n")
	return strings.HasSuffix(src.Name, ".json") || len(text) > 0 && (text[0] == '{' || text[0] == '[')
}

// readJSON reads the jobs and pools of a source in JSON.
func (d *decoder) readJSON(src Source) {
	if problem := checkSize(src); problem != nil {
		d.report.add(problem)
		return
	}
	var file jsonFile
	if err := input.JSON(src.Bytes, &file); err != nil {
		d.reportInput(src, "Invalid JSON", err)
		return
	}
	if len(file.Jobs)+len(file.Pools)+len(file.Receivers)+len(file.Calendars)+len(file.Defaults)+len(file.Apps) == 0 {
		d.report.errorf(fileStart(src), "No jobs", "There is no job in this file, so there is nothing to apply.%s", jsonForm)
	}
	KeepWrittenFalse(src.Bytes, file.Jobs)
	places := placesOf(src)
	for i := range file.Pools {
		at := places.of("pools", i)
		file.Pools[i].Name = input.Name(file.Pools[i].Name)
		if err := file.Pools[i].Validate(); err != nil {
			d.report.errorf(at, invalidValue, "%s", sentence(model.ProblemOf(err)))
		}
		d.addPool(file.Pools[i], at)
	}
	for i := range file.Receivers {
		d.jsonReceiver(&file.Receivers[i], places.of("receivers", i))
	}
	for i := range file.Calendars {
		at := places.of("calendars", i)
		d.addCalendar(&file.Calendars[i], at, func(string) hcl.Range { return at })
	}
	for i := range file.Apps {
		d.jsonApp(&file.Apps[i], places.of("executor_apps", i))
	}
	for i := range file.Defaults {
		d.jsonDefaults(&file.Defaults[i], places.of("defaults", i))
	}
	for i := range file.Jobs {
		at := places.of("jobs", i)
		if !d.countJob(at) {
			return
		}
		d.jsonJob(&file.Jobs[i], at)
	}
}

// KeepWrittenFalse sets NoRunIfStopped in the tasks that have "run_if_stopped": false, which decoding cannot tell from an
// omission. jobs were decoded from the field jobs of the JSON object in text.
func KeepWrittenFalse(text []byte, jobs []model.JobSpec) {
	if !bytes.Contains(text, []byte(`"run_if_stopped"`)) {
		return
	}
	var written struct {
		Jobs []struct {
			Tasks []struct {
				RunIfStopped *bool `json:"run_if_stopped"`
			} `json:"tasks"`
		} `json:"jobs"`
	}
	if text, err := input.Text(text); err != nil || json.Unmarshal(text, &written) != nil {
		return
	}
	for i := range min(len(jobs), len(written.Jobs)) {
		for n, task := range written.Jobs[i].Tasks[:min(len(jobs[i].Tasks), len(written.Jobs[i].Tasks))] {
			if t := &jobs[i].Tasks[n]; task.RunIfStopped != nil && !t.RunIfStopped && t.RunIf == model.RunIfAllDone {
				t.NoRunIfStopped = true
			}
		}
	}
}

// reportInput reports an error of package input at its place.
func (d *decoder) reportInput(src Source, summary string, err error) {
	bad, ok := errors.AsType[*input.Error](err)
	if !ok {
		d.report.errorf(fileStart(src), summary, "%s", sentence(err.Error()))
		return
	}
	detail := sentence(bad.Problem)
	if hint := foreign(src.Bytes); hint != "" && bad.Field == "" {
		detail += hint
	} else if bad.Field != "" {
		detail = fmt.Sprintf("In %s: %s.", bad.Field, bad.Problem)
	} else if bad.UnknownField != "" || bad.WrongValue {
		detail += jsonForm
	}
	d.report.errorf(inputPlace(src, bad), summary, "%s", detail)
}

// jsonJob checks a job as the API does and adds it to the specs.
func (d *decoder) jsonJob(spec *model.JobSpec, at hcl.Range) {
	spec.Namespace = cmp.Or(spec.Namespace, d.namespace)
	d.countTasks(len(spec.Tasks), at)
	spec.NormaliseNames()
	filled := spec.WithDefaults()
	size, fits := d.countBytes(filled, at)
	if !fits {
		return
	}
	broken := slices.Concat(filled.WithoutMasks().ValidateWithin(size), CheckJob(filled), d.unlessStored(spec, Refusals(filled)))
	for _, e := range broken {
		d.report.errorf(at, invalidValue, "Job %s: %s.", spec.Key(), e)
	}
	for i := range spec.Schedules {
		if len(broken) > 0 {
			break
		}
		if _, err := cronspec.Compile(spec.Key(), &filled.Schedules[i]); err != nil {
			d.report.errorf(at, "Invalid schedule", "Job %s: %s.", spec.Key(), err)
		}
	}
	if !d.claim(spec.Key(), at) {
		return
	}
	d.content.Jobs = append(d.content.Jobs, *spec)
	d.content.Sources = append(d.content.Sources, model.JobSource{File: at.Filename})
	for i := range spec.Tasks {
		for _, use := range spec.Tasks[i].Pools {
			d.content.uses = append(d.content.uses, poolUse{use, at})
		}
	}
}

// jsonPlaces are where the elements of the lists at the top of a source begin.
type jsonPlaces struct {
	src   Source
	lists map[string][]hcl.Range
}

// of returns the place of an element, or the file's for one that is no object.
func (p *jsonPlaces) of(list string, i int) hcl.Range {
	if i < len(p.lists[list]) {
		return p.lists[list][i]
	}
	return fileStart(p.src)
}

// placesOf finds where the elements of the lists at the top of a source begin. Its
// syntax is right.
func placesOf(src Source) *jsonPlaces {
	text := src.Bytes
	places := &jsonPlaces{src: src, lists: map[string][]hcl.Range{}}
	tokens := jsontext.NewDecoder(bytes.NewBuffer(text))
	pos, list := hcl.InitialPos, ""
	for token, err := tokens.ReadToken(); err == nil; token, err = tokens.ReadToken() {
		switch kind, depth := token.Kind(), tokens.StackDepth(); {
		case depth == 3 && (kind == '{' || kind == '['):
			pos = advance(pos, text, int(tokens.InputOffset())-1)
			places.lists[list] = append(places.lists[list], hcl.Range{Filename: src.Name, Start: pos, End: pos})
		case depth == 1 && kind == '"':
			list = strings.ToLower(token.String()) // as encoding/json takes it
		}
	}
	return places
}

// advance moves a position forward to an offset.
func advance(p hcl.Pos, text []byte, offset int) hcl.Pos {
	between := text[p.Byte:offset]
	if newline := bytes.LastIndexByte(between, '\n'); newline >= 0 {
		p.Line += bytes.Count(between, []byte("\n"))
		p.Column, between = 1, between[newline+1:]
	}
	p.Column += utf8.RuneCount(between)
	p.Byte = offset
	return p
}
