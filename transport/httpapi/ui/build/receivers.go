package main

import (
	"encoding/json"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// receiverKinds returns the value of RECEIVER_KINDS, whose type is declared in src/env.d.ts.
func receiverKinds() (string, error) {
	var kinds []map[string]any
	for _, name := range model.ReceiverKinds() {
		kind := model.ReceiverKindOf(name)
		var destination []map[string]any
		for _, a := range model.ReceiverAttributes() {
			if required := slices.Contains(kind.Required, a.Name); required || a.Credential && slices.Contains(kind.Optional, a.Name) {
				destination = append(destination, map[string]any{"name": a.Name, "required": required, "secret": a.Secret})
			}
		}
		kinds = append(kinds, map[string]any{"name": name, "inDialog": kind.InDialog, "destination": destination})
	}
	text, err := json.Marshal(kinds)
	return string(text), err
}
