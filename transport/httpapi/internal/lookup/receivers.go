package lookup

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Receiver returns the definition of a receiver, or an error that wraps [model.ErrNotFound].
func Receiver(v *fsm.View, key model.JobKey) (*model.ReceiverSpec, error) {
	found := v.Receiver(key)
	if found == nil {
		return nil, model.Reason("no_receiver").Errorf("receiver %s: %w in the namespace %s: \"rota receivers\" lists them", key.Name, model.ErrNotFound, key.Namespace)
	}
	return &found.Spec, nil
}
