package fsm

import (
	"fmt"
	"maps"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file seals the values of runs that contain secrets, before they enter the log. Apply has no key. It sees the masked
// form in place of each such value, and carries the sealed form along. access_open.go opens the values again.

// Sealer encrypts and decrypts values with the cluster's value keys. It must be safe for concurrent use.
type Sealer interface {
	// Seals reports whether all servers have a key file, so that they can open what this one seals.
	Seals() bool
	// Seal encrypts a value with the last key, and Open decrypts it with the key that has sealed it.
	Seal(keys []model.ValueKey, value []byte) ([]byte, error)
	Open(keys []model.ValueKey, sealed []byte) ([]byte, error)
	// Derive returns a key of 32 bytes for a purpose, or nil if it can open none of the keys. Adding a key does not change
	// the result.
	Derive(keys []model.ValueKey, purpose string) []byte
}

// SetSealer lets the views of Read and Watch seal and open values. It must be called before the store is used. A
// node without a key passes nil.
func (s *Store) SetSealer(sealer Sealer) {
	if sealer != nil {
		s.sealer = &cachingSealer{Sealer: sealer}
	}
}

// sealedValues is the content of a sealed value. Only one of Output, Items and Params is set.
type sealedValues struct {
	Output  string            `codec:"o,omitempty"`
	Items   []string          `codec:"i,omitempty"`
	Params  map[string]string `codec:"p,omitempty"`
	Secrets []string          `codec:"s,omitempty"`
}

// seals reports whether new values must be sealed. They cannot be in a cluster without a key, or during an upgrade.
func (v *View) seals() bool {
	return v.sealer != nil && v.sealer.Seals() && v.Settings().Supports(model.FeatureSealedValues)
}

func (v *View) seal(values *sealedValues) ([]byte, error) {
	sealed, err := v.sealer.Seal(v.Settings().ValueKeys, model.Marshal(values))
	if err != nil {
		return nil, fmt.Errorf("encrypt a value that contains a secret: %w", err)
	}
	return sealed, nil
}

// SealReport seals the output and the items of a report if they contain secrets. It discards sealed values that the
// report already has, because a node could otherwise have any value opened for it.
func (v *View) SealReport(r *AttemptReport) (err error) {
	given := r.Masked
	if given == nil {
		return nil
	}
	masked := &model.MaskedOutput{Output: given.Output, Items: given.Items, OutputSecrets: given.OutputSecrets, ItemSecrets: given.ItemSecrets}
	r.Masked = masked
	if !v.seals() {
		return nil
	}
	if masked.Output != r.Output || len(masked.OutputSecrets) > 0 {
		masked.SealedOutput, err = v.seal(&sealedValues{Output: r.Output, Secrets: masked.OutputSecrets})
		if err != nil {
			return err
		}
		masked.Relay = model.RelayOf(model.LastLine(r.Output))
		r.Output, masked.OutputSecrets = masked.Output, nil
	}
	if len(masked.Items) > 0 || len(masked.ItemSecrets) > 0 {
		masked.SealedItems, err = v.seal(&sealedValues{Items: r.Items, Secrets: masked.ItemSecrets})
		r.Items, masked.ItemSecrets = make([]string, len(r.Items)), nil
	}
	return err
}

// SealStart seals the parameters of a command that are sensitive, or that its field Masked describes. The command must
// name its version.
func (v *View) SealStart(cmd *StartRun) (err error) {
	if cmd.Masked == nil && len(cmd.Params) == 0 {
		return nil
	}
	version := v.Version(cmd.Job, cmd.Version)
	if version == nil { // Apply starts no run
		cmd.Params, cmd.Masked = nil, nil
		return nil
	}
	cmd.Params, cmd.Masked, err = v.sealParams(version, cmd.Params, cmd.Schedules, cmd.Masked)
	return err
}

// SealCall seals the parameters of a decision to call a job. earlier is the run that the call continues, or nil.
func (v *View) SealCall(d *WaitDecision, job model.JobKey, earlier *model.Run) (err error) {
	d.Params, d.Masked, err = v.sealParams(v.Version(job, d.Version), d.Params, 0, d.Masked)
	d.SameParams = earlier != nil && (d.Masked.IsSealed() || earlier.Masked.IsSealed())
	return err
}

// sealParams returns the parameters of a new run in the form that enters the log. masked may be nil.
func (v *View) sealParams(version *model.JobVersion, given map[string]string, schedules model.ScheduleSet, masked *model.MaskedParams) (
	map[string]string, *model.MaskedParams, error,
) {
	spec := version.Spec()
	masked = spec.MaskSensitive(given, masked)
	if masked == nil || !v.seals() {
		return given, masked, nil
	}
	var run model.Run
	run.SetParams(given, masked)
	if run.Masked == nil {
		return given, nil, nil
	}
	all, err := spec.ResolveLoggedParams(spec.WithScheduleParams(given, schedules))
	if err != nil {
		return nil, nil, run.MaskError(err)
	}
	sealed := &model.MaskedParams{Shown: run.Masked.Shown, OverlapGroup: spec.OverlapGroupOf(all)}
	if version.Outline().ReadsTaskLastSuccess {
		// A digest would let a reader of the log test guesses, and a new password does not select other data.
		maps.DeleteFunc(all, func(name, _ string) bool { return spec.Param(name).Sensitive })
		sealed.Digest = model.ParamsDigest(all)
	}
	sealed.Sealed, err = v.seal(&sealedValues{Params: run.Masked.Exact, Secrets: run.Masked.Secrets})
	return run.Params, sealed, err
}

// SealCallback seals the message of a handler that may have received a secret. Only the server that follows the attempt
// can mask that message.
func (v *View) SealCallback(callback *Callback) (err error) {
	s, _ := v.awaitingCallback(callback.App, callback.LogID)
	if s == nil || callback.Message == "" || !v.seals() {
		return nil
	}
	run := v.Run(s.RunID)
	if task := v.TaskSpec(run, s.Task); task != nil && !task.MayGetSecrets(run) {
		return nil
	}
	callback.Clipped = callback.Clipped || len(callback.Message) > model.MaxHandlerMessage
	callback.Sealed, err = v.seal(&sealedValues{Output: model.ClipWhole(callback.Message, model.MaxHandlerMessage)})
	callback.Message = ""
	return err
}

// OutputKey returns the key with which a node encrypts the exact output of a task until it has reported that output. It
// returns nil if the cluster has no value key.
func (v *View) OutputKey(job model.JobKey, task string) []byte {
	return v.DeriveKey("output of " + job.Namespace + "/" + job.Name + "/" + task)
}

// DeriveKey returns the cluster's secret key for a purpose, or nil if the cluster has no value key.
func (v *View) DeriveKey(purpose string) []byte {
	if v.sealer == nil {
		return nil
	}
	return v.sealer.Derive(v.Settings().ValueKeys, purpose)
}
