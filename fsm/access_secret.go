package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// sealBytes is the room for what sealing adds.
const sealBytes = 256

// PutSecret makes a secret, or gives it another value.
type PutSecret struct {
	At        model.Time `codec:"at"`
	By        string     `codec:"by,omitempty"`
	Namespace string     `codec:"ns"`
	Name      string     `codec:"n"`
	Sealed    []byte     `codec:"s"`
	// Was, if set, is what this takes the place of: the same value, sealed with another key.
	Was []byte `codec:"w,omitempty"`
}

// DeleteSecret forgets a secret.
type DeleteSecret struct {
	At        model.Time `codec:"at"`
	Namespace string     `codec:"ns"`
	Name      string     `codec:"n"`
}

func applyPutSecret(c *change, cmd *PutSecret) (any, error) {
	old := c.Secret(cmd.Namespace, cmd.Name)
	next := &model.StoredSecret{Namespace: cmd.Namespace, Name: cmd.Name, Sealed: cmd.Sealed, SetAt: cmd.At, SetBy: model.Clip(cmd.By, model.MaxStatusBy)}
	if len(cmd.Was) > 0 {
		if old == nil || !bytes.Equal(old.Sealed, cmd.Was) {
			return nil, fmt.Errorf("%w: secret %s was changed meanwhile", model.ErrStale, cmd.Name)
		}
		next.SetAt, next.SetBy = old.SetAt, old.SetBy
	} else if err := c.checkSecret(next, old); err != nil {
		return nil, err
	}
	next.ModifyIndex = c.index
	c.put(tableSecrets, next)
	return next, nil
}

// validateSecret checks the names and the size of a secret.
func (c *change) validateSecret(s *model.StoredSecret) error {
	for _, name := range []string{s.Namespace, s.Name} {
		if err := c.checkName(name); err != nil {
			return fmt.Errorf("secret: %w", err)
		}
	}
	if n := len(s.Sealed); n == 0 || n > model.MaxSecretBytes+sealBytes {
		return fmt.Errorf("%w: secret %s has %d bytes, but must have 1 to %d", model.ErrInvalid, s.Name, n, model.MaxSecretBytes)
	}
	return nil
}

// secretsFit reports whether a cluster may keep n secrets of that total size.
func secretsFit(n, size int) bool { return n <= model.MaxSecrets && size <= model.MaxAllSecretBytes }

// checkSecret validates a secret, and checks that there is room for it in place of old, which may be nil.
func (c *change) checkSecret(s, old *model.StoredSecret) error {
	if err := c.validateSecret(s); err != nil {
		return err
	}
	n, size := 1, len(s.Sealed)
	for other := range c.Secrets() {
		if other != old {
			n++
			size += len(other.Sealed)
		}
	}
	if !secretsFit(n, size) {
		return fmt.Errorf("%w: with secret %s there would be %d secrets of %d bytes in all, at most %d and %d are kept: delete some first",
			model.ErrConflict, s.Name, n, size, model.MaxSecrets, model.MaxAllSecretBytes)
	}
	return nil
}

func applyDeleteSecret(c *change, cmd *DeleteSecret) (any, error) {
	old := c.Secret(cmd.Namespace, cmd.Name)
	if old == nil {
		return nil, model.Reason("no_secret").Errorf("secret %s: %w", model.Clip(cmd.Name, model.MaxNameLength), model.ErrNotFound)
	}
	c.remove(tableSecrets, old)
	return old, nil
}

// Secret returns a secret, or nil.
func (v *View) Secret(namespace, name string) *model.StoredSecret {
	return get[model.StoredSecret](v, tableSecrets, rowkey.Texts(namespace, name, 0))
}

// Secrets yields all secrets, by namespace and name.
func (v *View) Secrets() iter.Seq[*model.StoredSecret] {
	return scan[model.StoredSecret](v, tableSecrets, indexID, nil)
}

// JobsWithSecret returns the names of the jobs that refer to a secret. It reads the content of each job
// of the namespace: it is for questions that people ask.
func (v *View) JobsWithSecret(namespace, name string) []string {
	var jobs []string
	for j := range scan[model.Job](v, tableJobs, indexID, rowkey.Text(namespace)) {
		kept := v.Version(j.Key(), j.Version)
		if kept != nil && !j.Deleting && kept.UsesSecret(name) {
			jobs = append(jobs, j.Name)
		}
	}
	return jobs
}

// CheckSecretUsers returns an error if a receiver, or any kept version of a job, passes the secret to something that
// runs as a user outside the list, or if the secret is the token of an executor app. Old versions count, because active runs, retries and rollbacks use them.
func (v *View) CheckSecretUsers(namespace, name string, users []string) error {
	if app := v.AppWithToken(namespace, name); app != nil {
		return fmt.Errorf("it is the access token of executor app %s", app.Key())
	}
	for version := range scan[model.JobVersion](v, tableVersions, indexID, rowkey.Text(namespace)) {
		if !version.UsesSecret(name) {
			continue
		}
		if err := version.Spec().CheckUsers(users); err != nil {
			return fmt.Errorf("version %d of %w", version.Version, err)
		}
	}
	for r := range scan[model.Receiver](v, tableReceivers, indexID, rowkey.Text(namespace)) {
		if !slices.Contains(r.Spec.Secrets(), name) {
			continue
		}
		if r.Spec.IsHeartbeat() {
			return errors.New("the cluster's heartbeat uses it")
		}
		if r.Spec.AllNamespaces {
			return fmt.Errorf("receiver %s uses it, and covers all namespaces", r.Spec.Name)
		}
		if err := r.Spec.CheckUsers(users); err != nil {
			return err
		}
	}
	return nil
}
