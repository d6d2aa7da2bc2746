package security

import (
	"context"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// Sealer returns the sealer for this node's store, or nil if the node has no key.
func (s *Manager) Sealer() fsm.Sealer {
	if s.secretKeys() == nil {
		return nil
	}
	return sealer{s}
}

// sealer implements [fsm.Sealer] with the node's key file.
type sealer struct{ manager *Manager }

// Seals is false while an open cluster is being secured, because some servers may not have the key file yet.
func (s sealer) Seals() bool { return s.manager.Dev() || s.manager.link.Secured() }

func (s sealer) Seal(keys []model.ValueKey, value []byte) ([]byte, error) {
	return s.manager.secretKeys().SealValue(keys, value)
}

func (s sealer) Open(keys []model.ValueKey, sealed []byte) ([]byte, error) {
	value, err := s.manager.secretKeys().OpenValue(keys, sealed)
	if errors.Is(err, clusterkey.ErrSealed) {
		return nil, fmt.Errorf("on %s, %w: add that key to the key file (after a restore, it is the key that was in use when the backup was made) "+
			"and reload the agent, or start a new run", s.manager.cfg.NodeName, err)
	}
	return value, err
}

func (s sealer) Derive(keys []model.ValueKey, purpose string) []byte {
	return s.manager.secretKeys().DeriveKey(keys, purpose)
}

// tendValueKeys creates the first value key, and renews the value keys after the key file has changed.
func (s *Manager) tendValueKeys(ctx context.Context, settings *model.Settings) error {
	if !(sealer{s}).Seals() {
		return nil
	}
	renewed, changed, err := s.secretKeys().RenewValueKeys(settings.ValueKeys)
	if err != nil || !changed {
		return err
	}
	_, _, err = s.cfg.Propose(ctx, model.OpSetValueKeys, fsm.SetValueKeys{Keys: renewed, Was: settings.ValueKeys})
	return err
}
