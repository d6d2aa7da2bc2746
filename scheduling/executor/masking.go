package executor

import (
	"errors"
	"slices"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// use records secrets that the attempt receives.
func (sc *scope) use(secrets ...string) { sc.secrets = append(sc.secrets, secrets...) }

// checkVariables returns an error if the parameters or the items could not be decrypted. The attempt must then not start,
// because it would get their masked values.
func (sc *scope) checkVariables() error {
	if m := sc.run.Masked; m != nil && m.Error != "" {
		return errors.New(m.Error)
	}
	if sc.slice.Error != "" {
		return errors.New(sc.slice.Error)
	}
	return nil
}

// useVariables records the secrets in the parameters and the items, which an attempt gets without a reference.
func (sc *scope) useVariables() {
	sc.use(sc.run.ParamSecrets()...)
	sc.use(sc.slice.Secrets...)
	if items := sc.slice.Items; len(sc.slice.Secrets) > 0 && len(items) == 1 {
		sc.itemIsName = len(items[0]) <= model.MaxNameLength && !sc.view.Definition(sc.shard).NamesShards
	}
}

// usedSecrets returns the distinct secrets that were recorded.
func (sc *scope) usedSecrets() []string {
	slices.Sort(sc.secrets)
	return slices.Compact(sc.secrets)
}

// keepExact returns how many bytes of a task's standard output later tasks read.
func keepExact(d *nodestate.Definition) int {
	switch {
	case d.PassesList:
		return model.MaxItemBytes
	case d.PassesLine:
		return model.MaxOutput + blanks
	}
	return 0
}

// secretsOf returns the secrets that an attempt received. If this agent did not start the attempt, or has forgotten it,
// it returns those that the attempt would receive now.
func (e *Engine) secretsOf(ref model.AttemptRef) []string {
	e.mu.Lock()
	if a := e.attempts[ref]; a != nil && a.prepared {
		defer e.mu.Unlock()
		return slices.Clip(a.secrets)
	}
	e.mu.Unlock()
	v := e.cfg.State.Read()
	run, shard := v.Run(ref.RunID), v.Shard(ref.RunID, ref.Task, ref.Shard)
	if run == nil || shard == nil || !v.HasInputs(shard) {
		return nil
	}
	definition := v.Definition(shard)
	if definition == nil {
		return nil
	}
	sc := e.scopeOf(v, run, shard)
	sc.useVariables()
	for _, name := range definition.Task.References() {
		_, _ = sc.value(name) // it records the secrets; a value that is missing has none
	}
	if len(sc.secrets) > 0 && len(definition.Task.Exprs) > 0 {
		_, _ = sc.expand(definition) // it records the derived secrets
	}
	return sc.usedSecrets()
}

// hasText reports whether a report has anything for maskReport or maskedOutput to mask.
func hasText(r *fsm.AttemptReport) bool {
	return len(r.Error)+len(r.Unread)+len(r.OutputError)+len(r.Tail)+len(r.Output)+len(r.Items) > 0
}

// maskReport masks the texts of a report. The supervisor has already masked the tail, unless the result is from the
// journal of a version before 0.3.0.
func maskReport(r *fsm.AttemptReport, set *mask.Set) {
	if set == nil {
		return
	}
	r.Error, r.Unread, r.OutputError = set.Message(r.Error), set.Message(r.Unread), set.Message(r.OutputError)
	r.Tail, r.ErrorLine = set.Tail(r.Tail, proc.TailBytes), string(set.Tail([]byte(r.ErrorLine), proc.TailBytes))
}

// maskedOutput returns how the values that a report passes on are shown, or nil if they contain no secret.
func maskedOutput(r *fsm.AttemptReport, set *mask.Set) *model.MaskedOutput {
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

// hiddenOutput returns how the values of a sensitive task are shown. secrets are known to occur in its output.
func hiddenOutput(r *fsm.AttemptReport, secrets []string) *model.MaskedOutput {
	m := &model.MaskedOutput{ItemSecrets: r.Items}
	if r.Output != "" {
		m.Output, m.OutputSecrets = mask.Marker, slices.Concat([]string{r.Output}, mask.Fields(r.Output), mask.New(secrets).Find(r.Output))
	}
	for range r.Items {
		m.Items = append(m.Items, mask.Marker)
	}
	return m
}

// hasSecretInBody reports whether the body of a request refers to a secret, or has received one from another task.
func hasSecretInBody(written, expanded *model.Task, secrets []string) bool {
	return written.HasSecretIn(written.HTTP.Body) || expanded.HTTP.Body != written.HTTP.Body && len(mask.New(secrets).Find(expanded.HTTP.Body)) > 0
}
