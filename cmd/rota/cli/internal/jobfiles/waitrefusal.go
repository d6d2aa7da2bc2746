package jobfiles

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/transport/api"
)

const waitAlternative = `use on_node_loss = "fail" in the job file ("rota import" writes "wait" for crontabs and systemd timers)`

// explainWaitRefusal adds advice if a cluster refused on_node_loss = "wait" because it does not support the value yet.
// An older agent reports the value as a mistake in the job, so its refusal can only be recognized by the text.
func explainWaitRefusal(err error) error {
	var status *api.StatusError
	if !errors.As(err, &status) {
		return err
	}
	if status.Code == api.CodeUpgrading && strings.Contains(status.Message, `on_node_loss = "wait"`) {
		return fmt.Errorf("%w. Until then, %s", err, waitAlternative)
	}
	for i, d := range slices.Backward(status.Diagnostics) { // the advice is printed once, after the last refusal
		if strings.Contains(d.Summary, `on_node_loss: "wait": want one of restart, fail, skip`) {
			status.Diagnostics[i].Detail = `The cluster runs an older version of rota that does not support "wait". Upgrade every node; until then, ` + waitAlternative
			break
		}
	}
	return err
}
