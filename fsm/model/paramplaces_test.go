package model

import (
	"reflect"
	"strings"
	"testing"
)

const (
	param  = "${params.p}"
	secret = "${secrets.key}"
)

func execWith(change func(*Task)) Task {
	t := Task{Name: "t", Driver: DriverExec, Command: "/bin/tool"}
	change(&t)
	return t
}

func request(call HTTPCall) Task { return Task{Name: "t", Driver: DriverHTTP, HTTP: &call} }

func container(c Container) Task { return Task{Name: "t", Driver: DriverPodman, Container: &c} }

func itemsFile(path, dir string) Task {
	return Task{Name: "t" + ListSuffix, Driver: DriverExec, Command: "cat", Args: []string{"--", path}, Dir: dir}
}

// use is one way to use a value in an attribute. An empty value means that the use has no such case.
type use struct {
	task             Task
	refused, allowed string
}

// usesByAttribute classifies each attribute of a task that takes references. docs/reference/http-api.md has the same list.
var usesByAttribute = map[string][]use{
	"command": {
		{Task{Name: "t", Driver: DriverShell, Command: "echo " + param}, "x; id", ""},
		{execWith(func(t *Task) { t.Command = "/opt/" + param }), "../bin/sh", ""},
	},
	"args": {
		{execWith(func(t *Task) { t.Args = []string{param} }), "--to-command", "word"},
		{itemsFile(param, "/srv"), "/etc/shadow", "lists/a.txt"},
		{itemsFile(param, ""), "etc/shadow", ""},
		{itemsFile("/"+param, "/srv"), "etc/shadow", ""},
		{itemsFile("/srv/"+param, ""), "../etc/shadow", "lists/a.txt"},
	},
	"dir": {
		{execWith(func(t *Task) { t.Dir = "/srv/" + param }), "../tmp", "shop/2"},
		{execWith(func(t *Task) { t.Dir = param }), "tmp/mine", ""},
		{execWith(func(t *Task) { t.Dir = "/./" + param + "/bin" }), "tmp/mine", ""},
	},
	"env": {
		{execWith(func(t *Task) { t.Env = map[string]string{"TEXT": param} }), "", "x; id"},
		{execWith(func(t *Task) { t.Env = map[string]string{"GIT_BRANCH": param} }), "--upload-pack", "feature/x"},
		{execWith(func(t *Task) { t.Env = map[string]string{"PATH": "/bin:" + param} }), "tmp/mine", ""},
		{execWith(func(t *Task) { t.Env, t.Dir = map[string]string{"LD_PRELOAD": param}, "/srv" }), "/tmp/mine.so", "lib/a.so"},
	},
	"image":   {{container(Container{Image: param}), "mine; id", ""}},
	"volumes": {{container(Container{Image: "app", Volumes: []string{param + ":/v"}}), "/", ""}},
	"url": {
		{request(HTTPCall{URL: "https://" + param + "/" + secret}), "mine.example", ""},
		{request(HTTPCall{URL: "https://api/items/" + param, Body: secret}), "%2E./admin", "a b/c"},
		{request(HTTPCall{URL: "https://api/items/" + param + "/name", Body: secret}), "7?", "7"},
		{request(HTTPCall{URL: "https://api/items?q=" + param, Body: secret}), "x&delete=1", "../a?b"},
		{request(HTTPCall{URL: "https://" + param}), "", "any.example/../?a&b"},
	},
	"headers": {
		{request(HTTPCall{URL: "https://api/", Headers: map[string]string{"Host": param, "Key": secret}}), "mine.example", ""},
		{request(HTTPCall{URL: "https://api/", Headers: map[string]string{"Note": param, "Key": secret}}), "", "x; id"},
	},
	"query": {
		{request(HTTPCall{URL: "https://api/", Query: map[string]string{"q": param, "key": secret}}), "", "x&delete=1#"},
		{request(HTTPCall{URL: "https://" + param + "/", Query: map[string]string{"key": secret}}), "mine.example", ""},
	},
	"body": {{request(HTTPCall{URL: "https://api/", Body: param + secret}), "", "x; id"}},
	// These are data. The params of a call are checked against the job that is called.
	"when":    {{Task{Driver: DriverNoop, When: param}, "", "x; id"}},
	"message": {{Task{Driver: DriverApproval, Timeout: Day, Message: param}, "", "x; id"}},
	"params":  {{Task{Driver: DriverJob, Other: &OtherJob{Job: "other", Params: map[string]string{"a": param}}}, "", "x; id"}},
	"time":    {{Task{Driver: DriverWait, Timeout: Day, Other: &OtherJob{Job: "other", Time: param}}, "", "x; id"}},
}

// fillStrings puts a reference into every string below v.
func fillStrings(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(param)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillStrings(v.Elem())
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillStrings(v.Index(0))
	case reflect.Map:
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		fillStrings(value)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, value)
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() {
				fillStrings(field)
			}
		}
	default:
	}
}

func TestEveryAttributeWithReferencesIsClassified(t *testing.T) {
	var task Task
	fillStrings(reflect.ValueOf(&task).Elem())
	found := map[string]bool{}
	for attribute := range task.Texts() {
		if found[attribute] = true; usesByAttribute[attribute] == nil {
			t.Errorf("%s takes references: decide in Task.places what an operator may put there, and list it in usesByAttribute and docs/reference/http-api.md", attribute)
		}
	}
	if len(found) != len(usesByAttribute) {
		t.Errorf("only %v take references", found)
	}
}

// TestValuesOfOperatorsStayData tries each use with the parameter itself, and with an output and an item that another
// task may have made from the parameter.
func TestValuesOfOperatorsStayData(t *testing.T) {
	for attribute, uses := range usesByAttribute {
		for i, u := range uses {
			for _, source := range []string{param, "${tasks.pick.output}", "${shard.item}"} {
				task, _ := u.task.MapTexts(func(_, text string) (string, error) { return strings.ReplaceAll(text, param, source), nil })
				task.Shards = &Shards{ItemsFrom: "pick"}
				job := JobSpec{Name: "a", Params: []Param{{Name: "p"}}, Tasks: []Task{*task}}
				if u.refused != "" && job.CheckCode(map[string]string{"p": u.refused}) == nil {
					t.Errorf("%s %d with %s: %q is allowed", attribute, i, source, u.refused)
				}
				if err := job.CheckCode(map[string]string{"p": u.allowed}); u.allowed != "" && err != nil {
					t.Errorf("%s %d with %s: %v", attribute, i, source, err)
				}
			}
		}
	}
}

func TestOperatorDoesNotChooseAServerWhoseResponseIsRun(t *testing.T) {
	job := JobSpec{Name: "a", Params: []Param{{Name: "p"}}, Tasks: []Task{
		request(HTTPCall{URL: "https://" + param + "/next"}), {Name: "use", Driver: DriverShell, Command: "echo ${tasks.t.output}"},
	}}
	if err := job.CheckCode(map[string]string{"p": "mine.example"}); err == nil || !strings.Contains(err.Error(), "chooses a server") {
		t.Error(err)
	}
}
