package jobprint

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// variants returns unusual values for a field, including its zero value.
func variants(t reflect.Type) []reflect.Value {
	var values []any
	switch {
	case t == reflect.TypeFor[model.Time]():
		values = []any{int64(-1e18), int64(8e18)}
	case t == reflect.TypeFor[model.Duration]():
		values = []any{-time.Second, time.Millisecond, model.MaxDuration + model.Day}
	case t == reflect.TypeFor[[]string]():
		values = []any{[]string{""}, []string{"a", "a"}, []string{"a\x00"}}
	case t == reflect.TypeFor[map[string]string]():
		values = []any{map[string]string{"": "a"}, map[string]string{"a": "\x00"}, map[string]string{"a": "${secrets._a}"}}
	case t.Kind() == reflect.String:
		values = []any{"x", " ", "a\x00", "${run.id}", "${secrets.a}", "${params.none}"}
	case t.Kind() == reflect.Bool:
		values = []any{true}
	case t.Kind() == reflect.Int, t.Kind() == reflect.Int64, t.Kind() == reflect.Float64:
		values = []any{-1, 1, 1001, 1 << 60}
	}
	all := []reflect.Value{reflect.Zero(t)}
	for _, v := range values {
		all = append(all, reflect.ValueOf(v).Convert(t))
	}
	return all
}

// eachField visits the fields at any depth of a value.
func eachField(path string, v reflect.Value, visit func(path string, field reflect.Value)) {
	switch v.Kind() {
	case reflect.Pointer:
		eachField(path, v.Elem(), visit)
	case reflect.Slice:
		for i := range v.Len() {
			eachField(path, v.Index(i), visit)
		}
	case reflect.Struct:
		for _, name := range []string{"Driver", "Kind"} {
			if kind := v.FieldByName(name); kind.IsValid() {
				path += "(" + kind.String() + ")"
			}
		}
		for field, value := range v.Fields() {
			visit(path+"."+field.Name, value)
			eachField(path+"."+field.Name, value, visit)
		}
	default:
	}
}

// TestHCLAndJSONAgree gives each field of the corpus unusual values. If JSON accepts the result without a warning, HCL
// must accept it too.
func TestHCLAndJSONAgree(t *testing.T) {
	files, tried := corpus(t), map[string]bool{}
	texts := make([]string, 0, len(files))
	for _, f := range files {
		texts = append(texts, f.JSON())
	}
	slices.SortFunc(texts, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) })
	if testing.Short() {
		texts = texts[:len(texts)/2] // the smaller files
	}
	for _, text := range texts {
		var f File
		if err := json.Unmarshal([]byte(text), &f); err != nil {
			t.Fatal(err)
		}
		eachField("", reflect.ValueOf(&f), func(path string, field reflect.Value) {
			key := fmt.Sprint(path, field.IsZero())
			if tried[key] {
				return
			}
			tried[key] = true
			defer field.Set(reflect.ValueOf(field.Interface()))
			for _, value := range variants(field.Type()) {
				field.Set(value)
				read, err := decode("a.json", f.JSON())
				if err != nil || len(model.StrictProblems("", &read)) > 0 {
					continue
				}
				if _, err := decode("a.hcl", read.HCL()); err != nil {
					t.Errorf("%s = %#v: only HCL refuses it: %v", path, value, err)
				}
			}
		})
	}
}

func TestOnlyJSONReproducesAStoredRetryWithoutAttempts(t *testing.T) {
	const text = `{"jobs": [{"name": "r", "tasks": [{"name": "t", "command": "false", "retry": {"backoff": "1s"}}]}]}`
	if _, err := decode("a.json", text); err == nil || !strings.Contains(err.Error(), "a retry block must set") {
		t.Errorf("a new job: %v", err)
	}
	f, err := decode("a.json", strings.Replace(text, `"backoff"`, `"attempts": 2, "backoff"`, 1))
	if err != nil {
		t.Fatal(err)
	}
	f.Jobs[0].Tasks[0].Retry.Attempts = 0
	if Reproduces(f.HCL(), f) || !Reproduces(f.JSON(), f) {
		t.Error("only JSON should reproduce the job")
	}
}

// A job that was stored before background commands were checked must keep its shell when it is exported.
func TestOnlyAShellThatDiffersFromTheDerivedOneIsPrinted(t *testing.T) {
	for shell, isPrinted := range map[string]bool{model.DefaultShell: true, model.BackgroundShell: false} {
		f, err := decode("a.json", fmt.Sprintf(`{"jobs": [{"name": "j", "tasks": [{"name": "t", "driver": "shell", "shell": %q, "command": "load & wait"}]}]}`, shell))
		if err != nil {
			t.Fatal(err)
		}
		if text := f.HCL(); strings.Contains(text, "pipefail") != isPrinted || !Reproduces(text, f) {
			t.Errorf("with %q:\n%s", shell, text)
		}
	}
}
