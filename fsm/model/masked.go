package model

import (
	"crypto/sha256"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// MaskedOutput accompanies the output or the items of a task if they contain secrets. Later tasks get the exact
// values, and people see the masked ones. The node that ran the task computes it, because only that node knows the
// secrets that the attempt used.
type MaskedOutput struct {
	// Output is the masked last line.
	Output string `codec:"o,omitempty" json:"output,omitempty"`
	// Items are the masked items, each shortened to the length that a shard's name needs. It is nil if no item has a
	// secret.
	Items []string `codec:"i,omitempty" json:"items,omitempty"`
	// OutputSecrets and ItemSecrets are the parts that were masked. Tasks that read the values mask them too.
	OutputSecrets []string `codec:"os,omitempty" json:"output_secrets,omitempty"`
	ItemSecrets   []string `codec:"is,omitempty" json:"item_secrets,omitempty"`

	// SealedOutput, if set, holds the exact output and OutputSecrets. The output beside this struct is then the masked one.
	SealedOutput []byte `codec:"so,omitempty" json:"-"`
	// SealedItems, if set, holds the exact items and ItemSecrets. The items beside this struct are then empty strings.
	SealedItems []byte `codec:"si,omitempty" json:"-"`
	// Relay is the [RelayOf] the last line of the sealed output, which Apply cannot read.
	Relay Relay `codec:"rl,omitempty" json:"-"`
}

// WithoutItems returns the part that describes the output.
func (m *MaskedOutput) WithoutItems() *MaskedOutput {
	return &MaskedOutput{Output: m.Output, OutputSecrets: m.OutputSecrets, SealedOutput: m.SealedOutput, Relay: m.Relay}
}

// HasSealedOutput reports whether the exact output is sealed. m may be nil.
func (m *MaskedOutput) HasSealedOutput() bool { return m != nil && m.SealedOutput != nil }

// ShownOutput returns the task's output with its secrets masked.
func (t *RunTask) ShownOutput() string {
	if t.Masked != nil {
		return t.Masked.Output
	}
	return t.Output
}

// ShownItems returns the task's items with their secrets masked, for the names of shards.
func (t *RunTask) ShownItems() []string {
	if t.Masked != nil && len(t.Masked.Items) == len(t.Items) {
		return t.Masked.Items
	}
	return t.Items
}

// MaskedParams describes the parameters of a run that contain secrets. A notify block can pass such values on from the
// output of a task.
type MaskedParams struct {
	// Exact and Shown hold the exact and the masked value of each such parameter.
	Exact map[string]string `codec:"e,omitempty"`
	Shown map[string]string `codec:"s,omitempty"`
	// Secrets are the parts that were masked.
	Secrets []string `codec:"se,omitempty"`

	// Sealed, if set, holds Exact and Secrets, which are then empty.
	Sealed []byte `codec:"sl,omitempty"`
	// OverlapGroup and Digest accompany Sealed, because Apply cannot compute them from the masked values. Digest is the
	// [ParamsDigest] of the run. It is set only if the job reads run.task_last_success.
	OverlapGroup OverlapGroup `codec:"og,omitempty"`
	Digest       []byte       `codec:"d,omitempty"`
	// Error explains why a server could not open Sealed for a node. It is never stored.
	Error string `codec:"er,omitempty"`
}

// IsSealed reports whether the exact values are sealed. m may be nil.
func (m *MaskedParams) IsSealed() bool { return m != nil && m.Sealed != nil }

// seals reports whether value is the masked form of a sealed parameter. m may be nil.
func (m *MaskedParams) seals(name, value string) bool {
	if !m.IsSealed() {
		return false
	}
	shown, ok := m.Shown[name]
	return ok && shown == value
}

// ParamsDigest identifies the parameters of a run. It omits empty values, so that a job can gain an optional parameter
// without losing its successes. It includes defaults, because another default may select other data.
func ParamsDigest(params map[string]string) []byte {
	set := map[string]string{}
	maps.Copy(set, params)
	maps.DeleteFunc(set, func(_, value string) bool { return value == "" })
	digest := sha256.Sum256(Marshal(set))
	return digest[:]
}

// Masker finds and masks secrets; see package mask.
type Masker interface {
	Find(texts ...string) []string
	Text(text string) string
}

// MaskParams returns the masked form of the params that contain secrets, or nil if none does.
func MaskParams(params map[string]string, secrets Masker) *MaskedParams {
	found := secrets.Find(slices.Sorted(maps.Values(params))...)
	if len(found) == 0 {
		return nil
	}
	masked := &MaskedParams{Exact: map[string]string{}, Shown: map[string]string{}, Secrets: found}
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if shown := secrets.Text(params[name]); shown != params[name] {
			masked.Exact[name], masked.Shown[name] = params[name], shown
		}
	}
	return masked
}

// SetParams sets the parameters of the run to the given exact values. Params gets the masked form of each value that
// masked describes; masked may be nil. Sealed parameters are given in their masked form.
func (r *Run) SetParams(exact map[string]string, masked *MaskedParams) {
	r.Params, r.Masked = exact, nil
	if masked == nil {
		return
	}
	if masked.IsSealed() {
		kept := *masked
		kept.Shown = maps.Clone(masked.Shown)
		maps.DeleteFunc(kept.Shown, func(name, shown string) bool { return exact[name] != shown })
		if len(kept.Shown) > 0 {
			r.Masked = &kept
		}
		return
	}
	r.Params, r.Masked = maps.Clone(exact), &MaskedParams{Exact: map[string]string{}, Shown: map[string]string{}, Secrets: masked.Secrets}
	for _, name := range slices.Sorted(maps.Keys(masked.Exact)) {
		if value, ok := exact[name]; ok && value == masked.Exact[name] {
			r.Params[name], r.Masked.Shown[name], r.Masked.Exact[name] = masked.Shown[name], masked.Shown[name], value
		}
	}
	if len(r.Masked.Exact) == 0 {
		r.Masked = nil
	}
}

// ExactParams returns the values that the tasks of the run get. Sealed values stay masked unless the run has been opened
// with View.OpenRun. The caller must not change the map.
func (r *Run) ExactParams() map[string]string {
	if r.Masked == nil {
		return r.Params
	}
	exact := map[string]string{}
	maps.Copy(exact, r.Params)
	maps.Copy(exact, r.Masked.Exact)
	return exact
}

// MaskError returns an error that quotes the masked values of the run's parameters wherever err quotes the exact ones.
// It uses only the stored values, so every server computes the same message.
func (r *Run) MaskError(err error) error {
	if err == nil || r.Masked == nil {
		return err
	}
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(r.Masked.Exact)) {
		pairs = append(pairs, strconv.Quote(r.Masked.Exact[name]), strconv.Quote(r.Masked.Shown[name]))
	}
	return &maskedError{cause: err, message: strings.NewReplacer(pairs...).Replace(err.Error())}
}

type maskedError struct {
	cause   error
	message string
}

func (e *maskedError) Error() string { return e.message }
func (e *maskedError) Unwrap() error { return e.cause }

// ParamSecrets returns the secrets that the run's parameters contain.
func (r *Run) ParamSecrets() []string {
	if r.Masked == nil {
		return nil
	}
	return r.Masked.Secrets
}

// HasSensitive reports whether one of the job's tasks is sensitive.
func (s *JobSpec) HasSensitive() bool {
	return slices.ContainsFunc(s.Tasks, func(t Task) bool { return t.Sensitive })
}
