package fsm

import (
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// SecureCluster has all nodes use TLS from here on, and refuse callers without a credential. It
// cannot be taken back.
type SecureCluster struct {
	At model.Time `codec:"at"`
	By string     `codec:"by"`
	// Key names the keys that each node must have announced.
	Key string `codec:"k,omitempty"`
}

func applySecureCluster(c *change, cmd *SecureCluster) (any, error) {
	if names := c.WithoutKey(cmd.Key); len(names) > 0 {
		return nil, fmt.Errorf("%w: the key %s is not in use on %s: copy the key file there and reload the agent, or remove a node that is gone with \"rota node remove\"",
			model.ErrConflict, cmd.Key, strings.Join(names, ", "))
	}
	s := *c.Settings()
	s.Secured, s.SetBy, s.SetAt, s.ModifyIndex = true, model.Clip(cmd.By, model.MaxStatusBy), cmd.At, c.index
	c.putSettings(&s)
	return nil, nil
}

// WithoutKey returns the names of the nodes, but for those that have left, that have not announced
// a key.
func (v *View) WithoutKey(key string) []string {
	var names []string
	for n := range v.Nodes() {
		if !n.Worker && n.Status != model.NodeLeft && n.Key != key {
			names = append(names, n.Name)
		}
	}
	return names
}

// KeepPublicKey keeps the key that people's connections see, sealed.
type KeepPublicKey struct {
	Pin    string `codec:"p"`
	Sealed []byte `codec:"s"`
	// Was is the pin that the key takes the place of: the same one if it is only resealed.
	Was string `codec:"w,omitempty"`
}

func applyKeepPublicKey(c *change, cmd *KeepPublicKey) (any, error) {
	s := *c.Settings()
	if s.Pin != cmd.Was {
		return nil, fmt.Errorf("%w: the cluster now has the key %s, not %q", model.ErrStale, s.Pin, cmd.Was)
	}
	s.Pin, s.PublicKey = cmd.Pin, cmd.Sealed
	c.putSettings(&s)
	return nil, nil
}
