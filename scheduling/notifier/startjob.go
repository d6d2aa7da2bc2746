package notifier

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// errForGood marks a failure that no later try can mend.
var errForGood = errors.New("the job is not started")

// try makes one try for a notify block.
func (n *Notifier) try(ctx context.Context, to *model.Notification) error {
	if to.Kind != model.NotifyJob {
		return n.sender.Notify(ctx, n.masked(to))
	}
	ctx, cancel := context.WithTimeout(ctx, time.Duration(to.Target.Limit()))
	defer cancel()
	return n.startJob(ctx, to)
}

// startJob starts the job of a notify block. Each try of a notification has the same ID for the run, so that the log
// makes it once.
func (n *Notifier) startJob(ctx context.Context, to *model.Notification) error {
	v := n.cfg.Store.Read()
	cmd := &fsm.StartRun{
		At: n.cfg.Now(), ID: runIDOf(to), Job: model.JobKey{Namespace: to.Namespace, Name: to.Target.Job},
		Notified: true, Upstream: to.RunID, UpstreamAt: to.Start.For,
	}
	if run := v.Run(cmd.ID); run == nil || run.Refused() {
		if err := giveSealedParams(v, cmd, to); err != nil {
			return err
		}
		if err := giveNodes(v, cmd, to.Start.Nodes); err != nil {
			return err
		}
		if _, _, err := n.cfg.Propose(ctx, model.OpStartRun, cmd); err != nil {
			return err
		}
	}
	return n.awaitAdmission(ctx, cmd)
}

// giveNodes keeps the run of a checked command on the nodes of the run that has notified it. nodes may be nil.
func giveNodes(v *fsm.View, cmd *fsm.StartRun, nodes *model.NodeSelection) (err error) {
	version := v.Version(cmd.Job, cmd.Version)
	if nodes == nil || version == nil {
		return nil
	}
	if cmd.Selection, err = placement.Inherit(v, version.Spec(), nodes); err != nil {
		return fmt.Errorf("%w: the run was limited to %s, and %s", errForGood, nodes, model.ProblemOf(err))
	}
	return nil
}

// giveSealedParams gives a command the params of a notification, and seals those that contain secrets.
func giveSealedParams(v *fsm.View, cmd *fsm.StartRun, to *model.Notification) error {
	start, err := v.OpenStart(to)
	if err != nil {
		return err
	}
	err = giveParams(v, cmd, to.Target, start)
	secrets := secretsOfStart(start, cmd.Params)
	if err != nil {
		return secrets.Error(err)
	}
	cmd.Masked = model.MaskParams(cmd.Params, secrets)
	return v.SealStart(cmd)
}

// secretsOfStart returns the secrets of a start, including the fields that params_from has taken out of a secret.
func secretsOfStart(start *model.JobStart, params map[string]string) *mask.Set {
	var fields []string
	for name, value := range params {
		if _, written := start.Params[name]; !written {
			fields = append(fields, value)
		}
	}
	return mask.New(slices.Concat(start.Secrets, mask.New(start.Secrets).Derived(start.Output, fields...)))
}

// runIDOf derives the ID of the run that a notification starts.
func runIDOf(to *model.Notification) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d", to.ID, to.Block))
	id, _ := ulid.Parse(to.ID) // for its time
	copy(id[6:], sum[:])
	return id.String()
}

// giveParams gives a command its params, and the version of its job that they were checked against. They are checked as an
// operator's are: what a program has printed must not become code in another job.
func giveParams(v *fsm.View, cmd *fsm.StartRun, block *model.Notify, start *model.JobStart) (err error) {
	job := v.Job(cmd.Job)
	switch {
	case start.Problem != "":
		return fmt.Errorf("%w: %s", errForGood, start.Problem)
	case job == nil:
		return fmt.Errorf("job %s: %w", cmd.Job, model.ErrNotFound)
	case job.Shadow:
		return fmt.Errorf("%w: job %s is in shadow mode", errForGood, cmd.Job)
	}
	spec := v.Version(cmd.Job, job.Version).Spec()
	cmd.Version, cmd.Params = job.Version, map[string]string{}
	if from := block.ParamsFrom; from != "" {
		if cmd.Params, err = paramsIn(start.Output, spec); err != nil {
			return fmt.Errorf("%w: the last line of task %s, %.40q, %w", errForGood, from, mask.New(start.Secrets).Text(start.Output), err)
		}
	}
	maps.Copy(cmd.Params, start.Params)
	if _, err := spec.ResolveParams(cmd.Params); err != nil {
		return err
	}
	if err := spec.CheckCode(cmd.Params); err != nil {
		return fmt.Errorf("a notify block may pass only the values that an operator may pass: %w", err)
	}
	return nil
}

// paramsIn takes the params of a job from a JSON object. Other fields are passed over, and so is null.
func paramsIn(line string, spec *model.JobSpec) (map[string]string, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal([]byte(line), &fields); err != nil || fields == nil {
		return nil, errors.New(`is not a JSON object such as {"day": "2026-03-01"}`)
	}
	params := map[string]string{}
	for i := range spec.Params {
		name := spec.Params[i].Name
		if raw := fields[name]; raw != nil && string(raw) != "null" {
			if bytes.HasPrefix(raw, []byte(`"`)) && !raw.IsValid() { // decoding would replace the invalid parts
				return nil, fmt.Errorf("has a value for %s that is not UTF-8", name)
			}
			text := string(raw)
			_ = json.Unmarshal(raw, &text) // what is no string stays JSON
			params[name] = text
		}
	}
	return params, nil
}

// awaitAdmission waits until a run waits for no fire to be retracted: if one has started after all, the run is refused.
func (n *Notifier) awaitAdmission(ctx context.Context, cmd *fsm.StartRun) error {
	for {
		v := n.cfg.Store.Watch()
		switch run := v.Run(cmd.ID); {
		case run != nil && run.Refused():
			return fmt.Errorf("job %s could not start: %s", cmd.Job, run.Reason)
		case run == nil || len(run.WaitsFor) == 0:
			return nil
		}
		if err := v.Wait(ctx); err != nil {
			return err
		}
	}
}
