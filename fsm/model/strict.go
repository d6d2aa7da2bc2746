package model

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"
)

// The rules in this file hold when an object is applied, in HCL and in JSON. Stored objects may break them, so Apply does
// not check them. Each function returns the problem, or "" if there is none.

// TextProblem checks any string of a job file.
func TextProblem(s string) string {
	if strings.ContainsRune(s, 0) {
		return "the string contains a zero byte, which cannot be passed to a program"
	}
	return ""
}

// TimeProblem checks a time of a schedule. The first instant of 1970 is excluded, because it means that no time is set.
func TimeProblem(t time.Time) string {
	if !t.After(time.Unix(0, 0)) || t.UTC().Year() >= 2200 {
		return fmt.Sprintf("%q is out of range. Use the years 1970 to 2199", t.Format(time.RFC3339Nano))
	}
	return ""
}

// SecretNameProblem checks the name in a reference to a secret.
func SecretNameProblem(name string) string {
	if err := CheckName(name); err != nil {
		return "invalid name of a secret: " + ProblemOf(err)
	}
	return ""
}

func (t *Task) strictProblem() (problem string) {
	if t.Memory > MaxMemory {
		return fmt.Sprintf("memory must be at most %d bytes", MaxMemory)
	}
	for _, reference := range t.References() {
		if name, ok := SecretReference(reference); ok {
			problem = cmp.Or(problem, SecretNameProblem(name))
		}
	}
	return problem
}

// Problem checks that a retry block has an effect.
func (r Retry) Problem() string {
	if r.Attempts == 0 {
		return "a retry block must set the total number of attempts, including the first: attempts = 3"
	}
	return ""
}

// Problem checks that a receiver block of a job has an effect.
func (s Subscription) Problem() string {
	if len(s.Add)+len(s.Mute) == 0 && s.AfterFailures == 0 {
		return `a receiver gets the events in its "on" list from all jobs of its namespace. ` +
			`A receiver block in a job must change something: add = ["failure"], mute = ["all"] or after_failures = 3`
	}
	return ""
}

// StrictProblems describes the first few values that break these rules. object points to a job or to
// another declaration of a job file, and title names it.
func StrictProblems(title string, object any) (texts []string) {
	const limit = 5
	problems := problemsIn(reflect.ValueOf(object))
	for _, problem := range problems[:min(len(problems), limit)] {
		texts = append(texts, title+": "+strings.TrimLeft(problem, ".: "))
	}
	return texts
}

// problemsIn checks a value and all values in it. Each result begins with a JSON path that is relative to v.
func problemsIn(v reflect.Value) (problems []string) {
	if v.IsZero() {
		return nil
	}
	if problem := strictProblem(v); problem != "" {
		problems = append(problems, ": "+problem)
	}
	switch v.Kind() {
	case reflect.Pointer:
		return problemsIn(v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			for _, problem := range problemsIn(v.Index(i)) {
				problems = append(problems, indexed("", i)+problem)
			}
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Field(i).Type() == reflect.TypeFor[*WorkCalendar]() {
				continue // a schedule's copy of a calendar can be large, and is checked where it is declared
			}
			for _, problem := range problemsIn(v.Field(i)) {
				name, _, _ := strings.Cut(v.Type().Field(i).Tag.Get("json"), ",")
				problems = append(problems, strings.TrimSuffix("."+name, ".")+problem) // an embedded struct has no name
			}
		}
	default:
	}
	return problems
}

// strictProblem applies the rule for the type of a value.
func strictProblem(v reflect.Value) string {
	if v.Kind() == reflect.String {
		return TextProblem(v.String())
	}
	if !v.CanAddr() {
		return ""
	}
	switch value := v.Addr().Interface().(type) {
	case *map[string]string:
		return TextProblem(strings.Join(slices.Sorted(maps.Values(*value)), ""))
	case *Time:
		return TimeProblem(value.Time())
	case *Task:
		return value.strictProblem()
	case *Defaults:
		return (&Task{Env: value.Env}).strictProblem()
	case *ExecutorApp:
		return SecretNameProblem(value.TokenSecret)
	case interface{ Problem() string }:
		return value.Problem()
	}
	return ""
}
