package model

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"
)

func taskPath(t *Task) string { return fmt.Sprintf("task %q", t.Name) }

// pipeline checks the parts of a job that connect its tasks with each other and with other jobs.
func (v *validator) pipeline(s *JobSpec, byName map[string]*Task) {
	if _, ok := s.Zone(); !ok && s.usesZone() {
		v.add("timezone", "the schedules have different time zones, so run.time has none: set timezone in the job")
	}
	v.workspace(s)
	v.choice("make_up", s.MakeUp)
	v.files("file", s.Files)
	switch t := byName[s.OutputFrom]; {
	case s.OutputFrom == "":
	case t == nil:
		v.add("output_from", "there is no task %q in this job", s.OutputFrom)
	case t.Shards != nil || t.DriverKind().NoOutput:
		v.add("output_from", "task %q has no single output: name a task without shards that prints one", t.Name)
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if t.Shards != nil && byName[t.Shards.ItemsFrom] != nil && byName[t.Shards.ItemsFrom].OnlyWaits() {
			v.add(taskPath(t)+" shards items_from", "task %q prints no list: name a task that starts a process or sends a request", t.Shards.ItemsFrom)
		}
		if len(s.Files) > 0 && len(t.Files) > 0 && len(s.Files)+len(t.Files) <= 2*MaxFiles {
			v.noFileInFile(taskPath(t)+" file", s.FilesOf(t))
		}
		switch {
		case t.Other == nil || t.Other.Job != s.Name:
		case t.CallsJob():
			v.add(taskPath(t)+" job", "the job cannot call itself")
		case t.Other.Time == "" || t.Other.Time == "${"+RunTimeReference+"}":
			v.add(taskPath(t)+" time", `the run would wait for itself: name an earlier run, as in time = dateadd(run.time, -1, "day")`)
		case t.Other.Task != "" && byName[t.Other.Task] == nil:
			v.add(taskPath(t)+" task", "there is no task %q in this job", t.Other.Task)
		}
	}
}

// pipelineTask checks the parts of a task that FeaturePipelines brings.
func (v *validator) pipelineTask(path string, t *Task) {
	if len(t.Exprs) > 0 {
		v.between(path+" exprs", int64(len(t.Exprs)), 0, MaxTaskExprs)
	}
	for i := range t.Exprs {
		if e := &t.Exprs[i]; len(e.Source) > MaxExprBytes {
			v.add(path+" exprs", "an expression has %d bytes, at most %d are allowed", len(e.Source), MaxExprBytes)
		}
	}
	if t.When != "" && t.When != "true" && t.When != "false" {
		if _, single := OnlyReference(t.When); !single {
			v.add(path+" when", `%.64q: use true, false or one expression, such as tasks.check.output == "changed"`, t.Show(t.When))
		}
	}
	if strings.ContainsAny(t.Shell, "\t\n\x00$") || strings.TrimSpace(t.Shell) != t.Shell && strings.Contains(t.Shell, " ") || len(t.Shell) > MaxNameLength {
		v.add(path+" shell", `%.64q: use a program and its options, such as "/bin/sh -eu", of at most %d bytes`, t.Shell, MaxNameLength)
	}
	v.choice(path+" script_references", t.ScriptReferences)
	if len(t.Files) > 0 {
		v.ofProcesses(path+" file", t, true)
		v.files(path+" file", t.Files)
	}
	if t.Poll != nil || t.ExitCodes != nil {
		v.codes(path, t)
	}
	if t.OnlyWaits() {
		v.waitingTask(path, t)
	}
}

// codes checks the poll and exit_codes blocks.
func (v *validator) codes(path string, t *Task) {
	seen := map[int]string{}
	check := func(block, list string, codes []int) {
		low, high := 1, 255
		if t.HTTP != nil {
			low, high = 100, 599
		}
		for _, code := range codes {
			switch other, twice := seen[code]; {
			case code == 0 && list == "success":
			case code < low || code > high:
				v.add(path+" "+block+" "+list, "%d is outside %d to %d", code, low, high)
				return
			case twice:
				v.add(path+" "+block+" "+list, "%d is already in %s: a code can have only one meaning", code, other)
				return
			}
			seen[code] = list
		}
	}
	if !t.DriverKind().Process && t.HTTP == nil {
		v.add(path+" driver", "poll and exit_codes need a task that starts a process or sends a request")
		return
	}
	if p := t.Poll; p != nil {
		if p.Every < MinPollEvery || p.Every > MaxDuration {
			v.add(path+" poll every", `wait at least %s between two polls, as in every = "5m"`, MinPollEvery)
		}
		if p.Timeout <= 0 || p.Timeout > MaxDuration {
			v.add(path+" poll timeout", `say how long to keep polling, as in timeout = "6h"`)
		}
		check("poll", "not_yet", t.NotYetCodes())
	}
	if c := t.ExitCodes; c != nil {
		if t.HTTP != nil && len(c.Success) > 0 {
			v.add(path+" exit_codes success", "list the statuses that count as a success in expected_status")
			return
		}
		check("exit_codes", "success", c.Success)
		check("exit_codes", "skip", c.Skip)
		check("exit_codes", "no_retry", c.NoRetry)
	}
}

// waitingTask checks a task of the drivers job, wait and approval.
func (v *validator) waitingTask(path string, t *Task) {
	switch other := t.Other; {
	case t.IsApproval():
		v.approvers(path, t)
	case other == nil || other.Job == "":
		v.add(path+" job", `the %s driver needs the name of a job: job = "NAME"`, t.Driver)
	default:
		v.otherJob(path, t)
	}
	if t.Timeout == 0 && !t.CallsJob() {
		v.add(path+" timeout", `the %s driver needs a timeout, such as timeout = "12h"`, t.Driver)
	}
	if t.Retry != (Retry{}) && !t.CallsJob() {
		v.add(path+" retry", "the %s driver is not retried: give it a longer timeout instead", t.Driver)
	}
	for _, field := range t.fieldsOfNodes() {
		v.add(path+" "+field, "a task of the %s driver does not run on a node: remove %s", t.Driver, field)
	}
}

func (v *validator) otherJob(path string, t *Task) {
	other := t.Other
	if !IsForeign(other.Job) { // sharing checks the others
		v.name(path+" job", other.Job)
	}
	if other.Task != "" {
		v.name(path+" task", other.Task)
	}
	v.between(path+" params", int64(len(other.Params)), 0, MaxParams)
	for _, name := range slices.Sorted(maps.Keys(other.Params)) {
		v.paramName(path+" params", name)
	}
}

// fieldsOfProcesses returns the attributes that the task sets and that have an effect only if rota starts a process.
func (t *Task) fieldsOfProcesses() []string {
	return namesInUse([]fieldUse{
		{"command", t.Command != ""}, {"args", len(t.Args) > 0}, {"env", len(t.Env) > 0}, {"dir", t.Dir != ""}, {"user", t.User != ""},
		{"umask", t.Umask != ""}, {"cpu", t.CPU != 0}, {"memory", t.Memory != 0}, {"pids", t.Pids != 0},
		{"stop_after", t.StopAfter != 0}, {"on_node_loss", t.OnNodeLoss != ""},
	})
}

// fieldsOfNodes returns the attributes that the task sets and that have an effect only on a node.
func (t *Task) fieldsOfNodes() []string {
	return append(t.fieldsOfProcesses(), namesInUse([]fieldUse{
		{"shards", t.Shards != nil && !t.CallsJob()}, {"weight", t.Weight != 0}, {"pools", len(t.Pools) > 0}, {"kill_grace", t.Grace != 0},
		{"output_limit", t.OutputLimit != 0}, {"idempotent", t.Idempotent}, {"max_per_node", t.MaxPerNode != 0},
		{"constraint", len(t.Constraints) > 0 && !t.CallsPerNode()}, {"affinity", len(t.Affinities) > 0}, {"spread", len(t.Spreads) > 0}, {"placement", t.Strategy != ""},
	})...)
}

type fieldUse struct {
	name string
	set  bool
}

func namesInUse(fields []fieldUse) (names []string) {
	for _, field := range fields {
		if field.set {
			names = append(names, field.name)
		}
	}
	return names
}

// maxFileName bounds the whole path of a file, and so also each of its components.
const maxFileName = 255

func (v *validator) files(path string, files []File) {
	if len(files) > MaxFiles {
		v.add(path, "at most %d file blocks, found %d", MaxFiles, len(files))
		return
	}
	for i, f := range files {
		switch {
		case !fs.ValidPath(f.Name) || f.Name == "." || len(f.Name) > maxFileName || strings.ContainsFunc(f.Name, isUnfitForFileName):
			v.add(path, `%.64q: use a relative path of at most %d bytes without "..", ":" and "\", such as "scripts/load.py"`, f.Name, maxFileName)
		case slices.ContainsFunc(files[:i], func(other File) bool { return other.Name == f.Name }):
			v.add(path, "there is already a file %q", f.Name)
		case !utf8.ValidString(f.Content):
			v.add(path, "the content of %q is not UTF-8: a job can include only text files", f.Name)
		}
	}
	v.noFileInFile(path, files)
}

func isUnfitForFileName(r rune) bool {
	return r < ' ' || r == ':' || r == '\\'
}

// noFileInFile refuses a file whose path leads through another file.
func (v *validator) noFileInFile(path string, files []File) {
	for _, f := range files {
		if i := slices.IndexFunc(files, func(other File) bool { return strings.HasPrefix(other.Name, f.Name+"/") }); i >= 0 {
			v.add(path, "%q is a file, so it cannot also be the directory of %q", f.Name, files[i].Name)
			return
		}
	}
}
