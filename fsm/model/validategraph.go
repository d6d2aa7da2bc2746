package model

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// MaxAfter is the maximum number of jobs that a job can follow.
const MaxAfter = 100

// graph checks what tasks say of each other and of the job's parameters.
func (v *validator) graph(s *JobSpec) {
	byName := make(map[string]*Task, len(s.Tasks))
	for i := range s.Tasks {
		byName[s.Tasks[i].Name] = &s.Tasks[i]
	}
	_, sources := s.distantReads()
	endings := NewEndings(s, sources)
	shards, formats := 0, map[string]string{}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		shards += t.Shards.KnownCount()
		if t.RunIfStopped {
			v.runIfStopped(t, byName)
		}
		if t.Shards != nil && t.Shards.ItemsFrom != "" {
			v.itemsFrom(fmt.Sprintf("task %q shards items_from", t.Name), t, byName, formats, endings)
		}
		for field, text := range t.Texts() {
			if !strings.Contains(text, "${") {
				continue
			}
			path := fmt.Sprintf("task %q %s", t.Name, field)
			v.references(path, text, s, t, byName, endings)
			v.referencesFit(path, field, t.ReferencesIn(text), s, t)
		}
	}
	v.pipeline(s, byName)
	if v.enters && shards > MaxRunShards {
		v.addTitled("Too many shards", "task", 0, "all tasks together have %d shards, at most %d are allowed in one run", shards, MaxRunShards)
	}
}

// runIfStopped refuses a task with run_if_stopped that could not run after a stop, or that nothing would end.
func (v *validator) runIfStopped(t *Task, byName map[string]*Task) {
	path := fmt.Sprintf("task %q run_if_stopped", t.Name)
	isStopped := func(name string) bool { return byName[name] != nil && !byName[name].RunIfStopped }
	switch {
	case len(t.DependsOn) == 0:
		v.add(path, "the task must follow the work that may be stopped: set depends_on")
	case t.StopsAtFailure() && slices.ContainsFunc(t.DependsOn, isStopped):
		v.add(path, "a stopped task has not succeeded, so this task would not run: also set run_if = %q or %q", RunIfAllDone, RunIfAnyFailed)
	case t.Timeout == 0:
		v.add(path, "the job's timeout does not stop this task, so it needs its own: set timeout in the task")
	}
}

func (v *validator) references(path, text string, s *JobSpec, t *Task, byName map[string]*Task, endings *Endings) {
	if _, err := References(text); err != nil {
		v.add(path, "%s", ProblemOf(err))
		return
	}
	for _, name := range t.ReferencesIn(text) {
		if problem := cmp.Or(v.tooNewReference(name), s.ReferenceProblem(name, t, byName, endings)); problem != "" {
			v.add(path, "%s", problem)
			continue
		}
		if cut := t.Shards; name == "shard.item" && (cut == nil || !cut.listed() || cut.Count != 0 || cut.PerNode) {
			v.add(path, "${shard.item} needs one shard for each item: shards with items, and without count and per_node")
		}
		other, ok := TaskReference(name)
		_, whole := BodyReference(name)
		switch {
		case !ok || !v.enters:
		case byName[other].Shards != nil:
			v.add(path, "${%s}: task %q has shards, and each shard has its own output: have them write to a place that this task reads", name, other)
		case whole && byName[other].HTTP == nil:
			v.add(path, "${%s}: only a task of the http driver has a body: write tasks.%s.output", name, other)
		case byName[other].DriverKind().NoOutput:
			v.add(path, "${%s}: task %q has the %s driver, which has no output", name, other, byName[other].Driver)
		}
	}
}

// referencesFit refuses the references that have no value in a field, and secrets in a field that others can read.
func (v *validator) referencesFit(path, field string, names []string, s *JobSpec, t *Task) {
	for _, name := range names {
		_, secret := SecretReference(name)
		switch {
		case field == "params" && t.CallsPerShard() && strings.HasPrefix(name, "shard."):
		case field == "params" && t.CallsPerShard() && strings.HasPrefix(name, "node."):
			if !t.CallsPerNode() {
				v.add(path, "${%s}: this call has no node: set per_node = true in shards, or use the reference in the called job", name)
			}
		case slices.Contains(leaderFields, field) && (field != "params" || t.Handler == nil) && (secret || isOfAttempt(name)):
			v.add(path, "${%s}: %s is evaluated before the task has a node, so it can use only params, outputs and values of the whole run, such as run.time", name, field)
		case secret && v.enters && !slices.Contains(secretFields, field):
			v.add(path, "${%s}: %s", name, noSecretHere)
		case name == WorkspaceReference && (!s.UsesWorkspace(t) || !t.DriverKind().Process):
			v.add(path, "${%s}: the task has no workspace: set workspace = true in the job, and use it in a task that starts a process", name)
		}
	}
}

// leaderFields are the texts of a task that the leader expands.
var leaderFields = []string{"when", "params", "time", "message"}

// isOfAttempt reports whether a reference has a value only in an attempt on a node.
func isOfAttempt(name string) bool {
	return name == "run.attempt" || name == WorkspaceReference || strings.HasPrefix(name, "shard.") || strings.HasPrefix(name, "node.")
}

// tooNewReference returns a problem if the log is in one of the first formats, and those do not know the reference.
func (v *validator) tooNewReference(name string) string {
	_, secret := SecretReference(name)
	if v.parses && !v.enters && (secret || !isASCII(name)) {
		return fmt.Sprintf("${%s}: use a reference such as ${run.id}", name)
	}
	return ""
}

// paramForm is the rule for those characters of a param's name that are ASCII.
var paramForm = lazyregexp.New(`^[A-Za-z\x{80}-\x{10FFFF}][A-Za-z0-9_\x{80}-\x{10FFFF}]*$`)

func (v *validator) paramName(path, name string) {
	if v.checkName(name) != nil || !paramForm().MatchString(name) {
		v.add(path, "use a name of letters, digits and '_', beginning with a letter")
	}
}

func (v *validator) params(s *JobSpec) {
	v.between("param", int64(len(s.Params)), 0, MaxParams)
	seen := map[string]bool{}
	for i := range s.Params {
		p := &s.Params[i]
		path := fmt.Sprintf("param %q", p.Name)
		v.paramName(path, p.Name)
		variable := ParamVariable(p.Name)
		if seen[variable] {
			v.add(path, "there is already a param with this name; %s does not distinguish upper and lower case", variable)
		}
		seen[variable] = true
		v.param(path, p)
		v.sensitiveParam(path, s, p)
		if p.Default == nil && s.StartsByItself() {
			v.add(path+" default", "a job that starts by itself (schedule, after, repeat, a boot or a path) needs a default for each param")
		}
	}
}

func (v *validator) param(path string, p *Param) {
	v.choice(path+" type", p.Type)
	v.between(path+" one_of", int64(len(p.OneOf)), 0, MaxParamChoices)
	if p.Required && p.Default != nil {
		v.add(path+" default", "a required param cannot have a default")
	}
	if p.Default != nil && len(*p.Default) > MaxParamValue {
		v.add(path+" default", "longer than %d bytes", MaxParamValue)
	}
	if slices.ContainsFunc(p.OneOf, func(choice string) bool { return len(choice) > MaxParamValue }) {
		v.add(path+" one_of", "a choice is longer than %d bytes", MaxParamValue)
	}
	if p.Pattern != "" {
		if len(p.Pattern) > MaxNameLength {
			v.add(path+" pattern", "longer than %d bytes", MaxNameLength)
			return
		}
		if v.parses {
			if _, err := regexp.Compile(p.Pattern); err != nil {
				v.add(path+" pattern", "%q: %s", p.Pattern, err)
				return
			}
		}
	}
	for _, choice := range p.OneOf {
		if err := p.checkForm(choice); err != nil {
			v.add(path+" one_of", "%s", err)
		}
	}
	if p.Default != nil {
		if err := v.checkValue(p, *p.Default); err != nil {
			v.add(path+" default", "%s", err)
		}
	}
}

// checkValue checks a value that the job itself gives to a parameter.
func (v *validator) checkValue(p *Param, value string) error {
	if v.parses {
		return p.Check(value)
	}
	return p.checkChoice(value)
}

// unknownParam reports a name that is not a parameter of the job. element is as in [FieldError].
func (v *validator) unknownParam(path string, element int, s *JobSpec, name string) {
	names := make([]string, len(s.Params))
	for i := range s.Params {
		names[i] = s.Params[i].Name
	}
	name = Abridged(name, MaxNameLength)
	v.addTitled("Unknown param", path, element, "the job has no param %q.%s To declare it, add a block param %[1]q", name, input.Suggest(name, names))
}

// checkForm reports whether s has the parameter's type.
func (p *Param) checkForm(s string) error {
	if limit := MaxOutput - len(ParamVariable(p.Name)+"="); len(s) > limit || strings.ContainsRune(s, 0) {
		return fmt.Errorf("want at most %d bytes, none of them zero", limit) // it must fit into its variable
	}
	switch p.Type {
	case ParamNumber:
		if _, err := strconv.ParseFloat(s, 64); err != nil || strings.ContainsAny(s, "xXpP_nN") {
			return Reason("param_number").Wrap(fmt.Errorf("%s: want a number such as 12 or 0.5", p.quote(s)), p.Name)
		}
	case ParamBool:
		if s != "true" && s != "false" {
			return Reason("param_bool").Wrap(fmt.Errorf("%q: want true or false", s), p.Name)
		}
	}
	return nil
}

// checkChoice reports whether s has the parameter's type and is one of its choices.
func (p *Param) checkChoice(s string) error {
	if err := p.checkForm(s); err != nil {
		return err
	}
	if len(p.OneOf) > 0 && !slices.Contains(p.OneOf, s) {
		return Reason("param_choice").Wrap(fmt.Errorf("%q: want one of %s", s, strings.Join(p.OneOf, ", ")), p.Name, strings.Join(p.OneOf, ", "))
	}
	return nil
}

// Check checks that s is a valid value for the parameter. It compiles the pattern, so Apply must not call it.
func (p *Param) Check(s string) error {
	if err := p.checkChoice(s); err != nil {
		return err
	}
	if p.Pattern == "" {
		return nil
	}
	re, err := regexp.Compile(`^(?:` + p.Pattern + `)$`)
	if err != nil {
		return fmt.Errorf("pattern %q: %w", p.Pattern, err)
	}
	if !re.MatchString(s) {
		return Reason("param_pattern").Wrap(fmt.Errorf("%s does not match the pattern %q", p.quote(s), p.Pattern), p.Name, p.Pattern)
	}
	return nil
}

func (v *validator) after(s *JobSpec) {
	v.between("after", int64(len(s.After)), 0, MaxAfter)
	v.choice("after_when", s.AfterWhen)
	if s.AfterWhen != "" && len(s.After) == 0 {
		v.add("after_when", "it has no effect without after")
	}
	if s.AfterTimezone != "" && s.AfterWhen != AfterSameDay {
		v.add("after_timezone", "it has no effect without after_when = %q", AfterSameDay)
	}
	seen := map[string]bool{}
	for _, name := range s.After {
		switch {
		case seen[name]:
			v.add("after", "names job %.128q twice", name)
		case IsForeign(name):
			v.foreignJob("after", s.Namespace, name)
		case v.checkName(name) != nil:
			v.name("after", name)
		case name == s.Name:
			v.add("after", "the job cannot follow itself")
		}
		seen[name] = true
	}
}

// Param returns the parameter of that name, or nil.
func (s *JobSpec) Param(name string) *Param {
	for i := range s.Params {
		if s.Params[i].Name == name {
			return &s.Params[i]
		}
	}
	return nil
}
