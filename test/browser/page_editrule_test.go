package browser

import (
	_ "embed"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// controlsScript defines window.controls, which operates the inputs of a form.
//
//go:embed testdata/controls.js
var controlsScript string

// fieldChange is a valid change of a control, and a pattern for the path of the one attribute that it must change. A checkbox
// is toggled, and a value that begins with + is appended to the text.
type fieldChange struct{ value, path string }

// fieldChanges has a row for each control, by its name or, for a checkbox, by its label or that of its group. An empty row
// stands for a control that rightly changes several attributes, or that has no valid change for all objects.
var fieldChanges = map[string]fieldChange{
	"description": {"+!", "^description$"}, "overlap": {"replace", "^overlap$"}, "run-timeout": {"+1", "^timeout$"},
	"shared_with": {"+, more", "^shared_with$"}, "job-timezone": {"Asia/Tokyo", "^timezone$"}, "make_up": {"again", "^make_up$"},
	"time": {"11:11", `\] cron$`}, "day": {"+0", `\] cron$`}, "cron": {"+,6", `\] cron$`}, "Days of the week": {"", `\] cron$`},
	"every": {"+1", `\] every$`}, "timezone": {"Asia/Tokyo", `\] timezone$`},
	"user": {"+x", `" user$`}, "shell": {"/bin/dash", `" shell$`}, "command": {"+x", `command$`}, "arg": {"+x", `" args$`},
	"env-value": {"+x", `" env \w+$`}, "timeout": {"+1", `" timeout$`}, "backoff": {"+.5", `" retry backoff$`}, "attempts": {"7", `" retry attempts$`},
	"method": {"PUT", `" http method$`}, "url": {"${secrets.other}", `url$`}, "body": {"+x", `" http body$`}, "expected-body": {"+x", `" http expected_body$`},
	"image": {"+2", `" container image$`}, "handler": {"+2", `" handler name$`}, "params": {"+x", `" handler params$`},
	"approvers": {"+, group:more", `" approvers$`}, "Whoever requested the run cannot approve it.": {"", `" exclude_starter$`},
	"node-label": {"+x", `\] attribute$`}, "param-description": {"+!", `^param "\w+" description$`},
	"Notify": {"", `^receiver "\w+"$`},

	"limit": {"+0", "^limit$"}, "country": {"FR", "^country$"}, "Weekend": {"", "^weekend$"},
	"holidays": {"+\n2032-02-02 Extra", "^holidays 2032-02-02$"}, "workdays": {"+\n2032-02-03", "^workdays 2032-02-03$"},

	"Send a message when:": {"", "^on$"}, "language": {"", "^language$"}, "server": {"+2", "^server$"}, "from": {"+x", "^from$"},
	"to": {"+, more@example.com", "^to$"}, "username": {"+x", "^username$"}, "password": {"${secrets.other}", "^password$"},
	"secret": {"${secrets.other}", "^secret$"}, "routing_key": {"${secrets.other}", "^routing_key$"},

	"task": {}, "driver": {}, "repeat": {}, "routing": {}, "app": {}, "after_when": {}, "env": {}, "From a secret": {}, "Starts after": {},
	"param": {}, "type": {}, "default": {}, "Required": {}, "Sensitive: seal and mask its value": {},
	"node-attribute": {}, "node-values": {}, "Share a workspace between the tasks": {},
	"run-timeout-unit": {}, "every-unit": {}, "timeout-unit": {}, "backoff-unit": {},
	"Remove the stored value": {}, "Send only the events that jobs add": {},
}

// storedObjects reads the jobs, receivers, pools and calendars, by the query that opens their editor.
func (s *site) storedObjects() map[string]any {
	s.t.Helper()
	all := decoded[api.PutJobs](s.t, s.rota("export", "-o", "json"))
	objects := map[string]any{}
	for i := range all.Jobs {
		objects["job="+all.Jobs[i].Name] = &all.Jobs[i]
	}
	for i := range all.Receivers {
		objects["receiver="+all.Receivers[i].Name] = &all.Receivers[i]
	}
	for i := range all.Pools {
		objects["pool="+all.Pools[i].Name] = &all.Pools[i]
	}
	for i := range all.Calendars {
		objects["calendar="+all.Calendars[i].Name] = &all.Calendars[i]
	}
	return objects
}

var subscription = regexp.MustCompile(`^(receiver "\w+") \w+$`)

// changedPaths returns the attributes in which two versions of an object differ.
func changedPaths(t *testing.T, before, after any) (paths []string) {
	t.Helper()
	compare := func() ([]api.SpecChange, error) { return jobdiff.CompareObjects(before, after, nil) }
	if job, isJob := before.(*model.JobSpec); isJob {
		compare = func() ([]api.SpecChange, error) { return jobdiff.Compare(job, after.(*model.JobSpec)) }
	}
	changes, err := compare()
	if err != nil {
		t.Fatal(err)
	}
	for _, change := range changes {
		// The events of a receiver are stored in two attributes, and those that a job changes in a whole block.
		if change.Path != "except" {
			paths = append(paths, subscription.ReplaceAllString(change.Path, "$1"))
		}
	}
	return slices.Compact(paths)
}

// noteAttributes records for each JSON field of a value, at any depth, whether it is set.
func noteAttributes(v reflect.Value, used map[string]bool) {
	switch v.Kind() {
	case reflect.Pointer:
		noteAttributes(v.Elem(), used)
	case reflect.Slice:
		for i := range v.Len() {
			noteAttributes(v.Index(i), used)
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() && field.Tag.Get("json") != "-" {
				name := v.Type().Name() + "." + field.Name
				used[name] = used[name] || !value.IsZero()
				noteAttributes(value, used)
			}
		}
	default:
	}
}

// TestEditChangesOnlyWhatWasChanged edits objects that use every attribute. Each control is changed and changed back, in a
// random order, and random controls are changed for good.
//
//rota:suite long
func TestEditChangesOnlyWhatWasChanged(t *testing.T) {
	t.Parallel()
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": 1[1-9]`, "settings", "-o", "json")
	s.rota("apply", "testdata/editable.hcl")
	objects, used := s.storedObjects(), map[string]bool{}
	for _, object := range objects {
		noteAttributes(reflect.ValueOf(object), used)
	}
	// The cluster copies a calendar into its schedules, and only an imported calendar has yearly rules.
	unwritten := []string{"Schedule.Calendar", "DaySpan.Nth"}
	maps.DeleteFunc(used, func(name string, set bool) bool { return set || slices.Contains(unwritten, name) })
	if len(used) > 0 {
		t.Errorf("testdata/editable.hcl does not use %v", slices.Sorted(maps.Keys(used)))
	}
	tab := s.browser.NewTab(t)
	for i, query := range slices.Sorted(maps.Keys(objects)) {
		random := rand.New(rand.NewPCG(1, uint64(i)))
		names := s.changeAndChangeBack(tab, query, random)
		if paths := changedPaths(t, objects[query], s.storedObjects()[query]); len(paths) > 0 {
			t.Fatalf("%s: an edit without changes has changed %q", query, paths)
		}
		candidates := slices.DeleteFunc(random.Perm(len(names)), func(control int) bool { return fieldChanges[names[control]].path == "" })
		for _, control := range candidates[:min(len(candidates), size(len(candidates), 1+len(names)/30))] {
			s.changeOneField(tab, query, control, names[control], random)
			change, paths := fieldChanges[names[control]], changedPaths(t, objects[query], s.storedObjects()[query])
			if len(paths) != 1 || !regexp.MustCompile(change.path).MatchString(paths[0]) {
				t.Errorf("%s: control %d, %s, has changed %q, want only %s", query, control, names[control], paths, change.path)
			}
			s.rota("apply", "testdata/editable.hcl")
		}
	}
}

// openForm opens the form of an object, and returns the names of its controls.
func (s *site) openForm(tab *Tab, query string) []string {
	s.t.Helper()
	s.show(tab, "/ui/edit?"+query)
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	tab.Run(controlsScript)
	return Eval[[]string](tab, "controls.names()")
}

// changeAndChangeBack tries every control, passes the draft through the HCL editor, and saves it if that is possible.
func (s *site) changeAndChangeBack(tab *Tab, query string, random *rand.Rand) (names []string) {
	s.t.Helper()
	names = s.openForm(tab, query)
	for _, control := range random.Perm(len(names)) {
		if _, known := fieldChanges[names[control]]; !known {
			s.t.Errorf("%s: fieldChanges has no row for %q", query, names[control])
		}
		if left := Eval[string](tab, fmt.Sprintf("controls.changeAndChangeBack(%d)", control)); left != "" {
			s.t.Fatalf("%s: control %d, %s, does not return from %s", query, control, names[control], left)
		}
	}
	passThroughHCL(tab)
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	tab.Click(".save")
	tab.ClickText("button", "Discard changes")
	return names
}

// passThroughHCL adds a comment in the HCL editor, so that the form has to read the text.
func passThroughHCL(tab *Tab) {
	tab.t.Helper()
	tab.ClickText("a", "Edit as HCL")
	tab.Click(editor)
	tab.Press("Ctrl+Home")
	tab.Type("# edited\n")
	tab.ClickText("a", "Use the form")
	tab.WaitFor("the form is shown", `document.querySelector(".edit-form [name=name]")`)
}

// changeOneField changes one control, and saves from one of the views.
func (s *site) changeOneField(tab *Tab, query string, control int, name string, random *rand.Rand) {
	s.t.Helper()
	s.openForm(tab, query)
	value, appends := strings.CutPrefix(fieldChanges[name].value, "+")
	tab.Run(fmt.Sprintf("controls.change(%d, %s, %t)", control, quoted(value), appends))
	switch random.IntN(3) {
	case 0:
		passThroughHCL(tab)
	case 1:
		tab.ClickText("a", "Edit as HCL")
	}
	tab.WaitFor(fmt.Sprintf("%s: the change of control %d, %s, can be saved", query, control, name), `document.querySelector(".save[aria-disabled=false]")`)
	saveForm(tab)
}
