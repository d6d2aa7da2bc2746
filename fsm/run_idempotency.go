package fsm

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The ID of a run is derived from its idempotency key, which prevents a second run while the first is in memory. This file
// remembers the keys beyond that.

// StartKey is the idempotency key of a [StartRun].
type StartKey struct {
	Use model.KeyUse `codec:"u"`
	// Replaces is the time of the key's earlier use, whose run was refused. It is 0 for a new key.
	Replaces model.Time `codec:"r,omitempty"`
}

// ForgetKeys removes the idempotency keys of a namespace that are older than Keep.
type ForgetKeys struct {
	At        model.Time     `codec:"at"`
	Namespace string         `codec:"ns"`
	Keep      model.Duration `codec:"k"`
}

func keyPageKey(namespace string, number uint64) []byte {
	return rowkey.AppendNumber(rowkey.Text(namespace), number)
}

// keyPage returns a page, which is empty if it is not stored.
func (v *View) keyPage(namespace string, number uint64) *model.KeyPage {
	return cmp.Or(get[model.KeyPage](v, tableKeyPages, keyPageKey(namespace, number)), &model.KeyPage{Namespace: namespace, Number: number})
}

// KeyPages yields the idempotency keys of a namespace, or those of all namespaces if it is empty.
func (v *View) KeyPages(namespace string) iter.Seq[*model.KeyPage] {
	var prefix []byte
	if namespace != "" {
		prefix = rowkey.Text(namespace)
	}
	return scan[model.KeyPage](v, tableKeyPages, indexID, prefix)
}

// KeyUse returns the use of an idempotency key. Its At is 0 if the key is unknown.
func (v *View) KeyUse(namespace string, key model.KeyHash) model.KeyUse {
	for use := range v.keyPage(namespace, key.Page()).All() {
		if use.Key == key {
			return use
		}
	}
	return model.KeyUse{}
}

// checkKeyUnused refuses a command whose key has been used since the command was made.
func (v *View) checkKeyUnused(cmd *StartRun) error {
	if cmd.Key == nil {
		return nil
	}
	if at := v.KeyUse(cmd.Job.Namespace, cmd.Key.Use.Key).At; at != 0 && at != cmd.Key.Replaces {
		return fmt.Errorf("%w: another request has just used the same idempotency key: repeat the request to get its run", model.ErrConflict)
	}
	return nil
}

// rememberKey stores the key of a command that creates a run.
func rememberKey(c *change, cmd *StartRun) {
	if cmd.Key != nil {
		c.put(tableKeyPages, c.keyPage(cmd.Job.Namespace, cmd.Key.Use.Key.Page()).With(cmd.Key.Use))
	}
}

// ExpiredKeys returns how many keys at the start of a page are older than keep.
func (v *View) ExpiredKeys(page *model.KeyPage, now model.Time, keep model.Duration) (n int) {
	for use := range page.All() {
		if !v.Outlived(use.At, now, keep) {
			break
		}
		n++
	}
	return n
}

func applyForgetKeys(c *change, cmd *ForgetKeys) (any, error) {
	if cmd.Namespace == "" {
		return nil, fmt.Errorf("%w: the namespace is missing", model.ErrInvalid)
	}
	for _, page := range slices.Collect(c.KeyPages(cmd.Namespace)) {
		if n := c.ExpiredKeys(page, cmd.At, cmd.Keep); n == page.Len() {
			c.remove(tableKeyPages, page)
		} else if n > 0 {
			c.put(tableKeyPages, page.WithoutOldest(n))
		}
	}
	return nil, nil
}

// restoreKeys adds the keys of this cluster to those of the backup, because a restore does not undo the work of their runs.
func (s *restoration) restoreKeys() {
	for own := range s.own.KeyPages("") {
		s.change.put(tableKeyPages, s.change.keyPage(own.Namespace, own.Number).With(slices.Collect(own.All())...))
	}
}
