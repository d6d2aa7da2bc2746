package executor

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// use records secrets that the attempt receives.
func (sc *scope) use(secrets ...string) { sc.secrets = append(sc.secrets, secrets...) }

// maskedOutputOf returns nil unless the values that a task of the run passes on contain secrets.
func (sc *scope) maskedOutputOf(task string) *model.MaskedOutput {
	if rt := sc.view.Task(sc.run.ID, task); rt != nil {
		return rt.Masked
	}
	return nil
}

// useVariables records the secrets in the parameters and the items, which an attempt gets without a reference.
func (sc *scope) useVariables(task *model.Task) {
	sc.use(sc.run.ParamSecrets()...)
	if task.Shards == nil || task.Shards.ItemsFrom == "" {
		return
	}
	masked := sc.maskedOutputOf(task.Shards.ItemsFrom)
	if masked == nil {
		return
	}
	items := strings.Join(sc.slice.Items, "\x00")
	for _, secret := range masked.ItemSecrets {
		if strings.Contains(items, secret) {
			sc.use(secret)
			sc.itemIsName = len(sc.slice.Items) == 1 && len(items) <= model.MaxNameLength && len(task.Shards.Names) == 0
		}
	}
}

// usedSecrets returns the distinct secrets that were recorded.
func (sc *scope) usedSecrets() []string {
	slices.Sort(sc.secrets)
	return slices.Compact(sc.secrets)
}

// keepExact returns how many bytes of a task's standard output later tasks read.
func keepExact(v *fsm.View, run *model.Run, task string) int {
	reads := &v.Version(run.JobKey(), run.Version).Reads
	if _, found := slices.BinarySearch(reads.Lists, task); found {
		return model.MaxItemBytes
	}
	if _, found := slices.BinarySearch(reads.Lines, task); found {
		return model.MaxOutput + blanks
	}
	return 0
}

// secretsOf returns the secrets that an attempt received. If this agent did not start the attempt, or has forgotten it,
// it returns those that the attempt would receive now.
func (e *Executor) secretsOf(ref model.AttemptRef) []string {
	e.mu.Lock()
	if a := e.attempts[ref]; a != nil && a.prepared {
		defer e.mu.Unlock()
		return slices.Clip(a.secrets)
	}
	e.mu.Unlock()
	v := e.cfg.Store.Read()
	run, shard := v.Run(ref.RunID), v.Shard(ref.RunID, ref.Task, ref.Shard)
	if run == nil || shard == nil || v.Spec(run) == nil {
		return nil
	}
	task := v.Spec(run).Task(ref.Task)
	if task == nil {
		return nil
	}
	sc := e.scopeOf(v, run, shard)
	sc.useVariables(task)
	for _, text := range task.Texts() {
		names, _ := model.References(text) // the job was validated
		for _, name := range names {
			_, _ = sc.value(name) // it records the secrets; a value that is missing has none
		}
	}
	return sc.usedSecrets()
}

// maskReport masks the texts of a report. A current supervisor has already masked the tail, but an older one has not.
func maskReport(r *fsm.Report, set *mask.Set) {
	if set == nil {
		return
	}
	r.Error, r.Unread, r.OutputError = set.Message(r.Error), set.Message(r.Unread), set.Message(r.OutputError)
	r.Tail = set.Tail(r.Tail, proc.TailBytes)
}

// maskedOutput returns how the values that a report passes on are shown, or nil if they contain no secret.
func maskedOutput(r *fsm.Report, set *mask.Set) *model.MaskedOutput {
	if set == nil {
		return nil
	}
	m := &model.MaskedOutput{Output: set.Text(r.Output), OutputSecrets: set.Find(r.Output), ItemSecrets: set.Find(r.Items...)}
	if len(m.ItemSecrets) == 0 && len(m.OutputSecrets) == 0 {
		return nil
	}
	if len(m.ItemSecrets) > 0 {
		for _, item := range r.Items {
			// The extra character lets the name of the shard show that it was shortened.
			m.Items = append(m.Items, model.ClipWhole(set.Text(item), model.MaxNameLength+utf8.UTFMax))
		}
	}
	return m
}
