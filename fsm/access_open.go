package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file returns the exact values of runs, whether they are sealed or not. Opening a sealed value fails in Apply.

var errNoSealer = errors.New("this node has no key file")

func (v *View) open(sealed []byte) (*sealedValues, error) {
	if v.sealer == nil {
		return nil, errNoSealer
	}
	encoded, err := v.sealer.Open(v.Settings().ValueKeys, sealed)
	if err != nil {
		return nil, err
	}
	values := new(sealedValues)
	return values, model.Unmarshal(encoded, values)
}

// cachingSealer keeps a few opened lists of items. Each shard of a task needs the same list, so opening it every time would
// take quadratic time.
type cachingSealer struct {
	Sealer
	lists [8]atomic.Pointer[openedList]
}

type openedList struct {
	sealed []byte
	values *sealedValues
}

// openList is like open, but its result is shared and must not be changed.
func (v *View) openList(sealed []byte) (*sealedValues, error) {
	if v.sealer == nil || len(sealed) == 0 {
		return v.open(sealed)
	}
	slot := &v.sealer.lists[int(sealed[len(sealed)-1])%len(v.sealer.lists)]
	if list := slot.Load(); list != nil && bytes.Equal(list.sealed, sealed) {
		return list.values, nil
	}
	values, err := v.open(sealed)
	if err == nil {
		slot.Store(&openedList{sealed, values})
	}
	return values, err
}

// OpenRun returns a copy of a run whose ExactParams include the sealed values, or the run itself if it has none.
func (v *View) OpenRun(run *model.Run) (*model.Run, error) {
	if !run.Masked.IsSealed() {
		return run, nil
	}
	masked, err := v.openParams(run.Masked)
	if err != nil {
		return nil, fmt.Errorf("%w: the params of run %s cannot be decrypted: %w", model.ErrConflict, run.ID, err)
	}
	opened := *run
	opened.Masked = masked
	return &opened, nil
}

func (v *View) openParams(masked *model.MaskedParams) (*model.MaskedParams, error) {
	values, err := v.open(masked.Sealed)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(values.Params, func(name, _ string) bool {
		_, kept := masked.Shown[name] // an update of the run may have dropped the parameter
		return !kept
	})
	return &model.MaskedParams{Exact: values.Params, Shown: masked.Shown, Secrets: values.Secrets}, nil
}

// OpenOutput returns the exact output of a task and the secrets in it. The output is empty if the task has not ended. It
// has several lines if it is read as tasks.NAME.body; see [model.LastLine].
func (v *View) OpenOutput(run, task string) (output string, secrets []string, err error) {
	rt, err := v.readableTask(run, task)
	switch {
	case err != nil:
		return "", nil, err
	case rt.Masked == nil:
		return rt.Output, nil, nil
	case !rt.Masked.HasSealedOutput():
		return rt.Output, rt.Masked.OutputSecrets, nil
	}
	values, err := v.open(rt.Masked.SealedOutput)
	if err != nil {
		return "", nil, fmt.Errorf("the output of task %s cannot be decrypted: %w", task, err)
	}
	return values.Output, values.Secrets, nil
}

// OpenSlice returns the part of its task's work that a shard of an active run does, and the secrets in its items.
func (v *View) OpenSlice(s *model.Shard) (slice model.Slice, secrets []string, err error) {
	t := v.taskOfShard(s)
	source := v.listSource(s.RunID, t)
	list := &sealedValues{Items: source.Items}
	if m := source.Masked; m != nil && m.SealedItems != nil {
		list, err = v.openList(m.SealedItems)
		if err != nil {
			return model.Slice{}, nil, fmt.Errorf("the items that task %s has printed cannot be decrypted: %w", source.Name, err)
		}
	} else if m != nil {
		list.Secrets = m.ItemSecrets
	}
	slice = t.Shards.Slice(s.Index, s.Count, list.Items)
	text := strings.Join(slice.Items, "\x00")
	for _, secret := range list.Secrets {
		if strings.Contains(text, secret) {
			secrets = append(secrets, secret)
		}
	}
	return slice, secrets, nil
}

// OpenStart returns the exact values that a notification passes to the job that it starts.
func (v *View) OpenStart(n *model.Notification) (*model.JobStart, error) {
	in := n.Start.Inputs
	if in == nil {
		return n.Start, nil
	}
	exact, secrets := map[string]string{}, slices.Clone(n.Start.Secrets)
	maps.Copy(exact, in.Values)
	for _, reference := range slices.Sorted(maps.Keys(in.Outputs)) {
		values, err := v.open(in.Outputs[reference])
		if err != nil {
			return nil, fmt.Errorf("${%s} cannot be decrypted: %w", reference, err)
		}
		exact[reference], secrets = model.LastLine(values.Output), append(secrets, values.Secrets...)
	}
	if in.Params != nil {
		params, err := v.openParams(in.Params)
		if err != nil {
			return nil, fmt.Errorf("the params of run %s cannot be decrypted: %w", n.RunID, err)
		}
		for _, name := range slices.Sorted(maps.Keys(params.Exact)) {
			exact["params."+name] = params.Exact[name]
		}
		secrets = append(secrets, params.Secrets...)
	}
	start, err := v.expandStart(n.Target, func(reference string) (string, error) { return exact[reference], nil })
	if err != nil {
		return v.failedStart(err), nil
	}
	start.For, start.Secrets = n.Start.For, secrets
	return start, nil
}

// OpenResult returns the result of a handler with its message.
func (v *View) OpenResult(result *model.HandlerResult) (*model.HandlerResult, error) {
	if result.Sealed == nil {
		return result, nil
	}
	values, err := v.open(result.Sealed)
	if err != nil {
		return nil, fmt.Errorf("the handler's message cannot be decrypted: %w", err)
	}
	opened := *result
	opened.Message, opened.Sealed = values.Output, nil
	return &opened, nil
}
