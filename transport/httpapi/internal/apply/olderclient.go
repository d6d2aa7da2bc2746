package apply

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// authorOf returns settings that support the features known to the program that has produced the specs of a request to
// apply jobs. The server itself produces them from a job file, and other programs are assumed to keep unknown fields.
func authorOf(r *http.Request) *model.Settings {
	format, isRota := decode.ClientFormat(r)
	if !isRota || !decode.IsJSON(r) {
		format = model.Format
	}
	return &model.Settings{Format: format}
}

// checkNothingDropped refuses a request that would remove attributes which its author does not know. An older program
// omits them from an export without a warning, and cannot show their removal in a plan.
func checkNothingDropped(v *fsm.View, author *model.Settings, command *prepared) error {
	if author.Format >= model.Format {
		return nil
	}
	for i := range command.Jobs {
		spec := &command.Jobs[i].Spec
		job := v.Job(spec.Key())
		if job == nil || job.Deleting {
			continue
		}
		if dropped := author.UnsupportedRemovals(v.Version(job.Key(), job.Version).Spec(), spec); len(dropped) > 0 {
			return fmt.Errorf("%w: this would remove %s from job %s, because your rota program is too old to know that: "+
				"upgrade the program, and if it has exported these files, export them again", model.ErrConflict, strings.Join(dropped, " and "), spec.Key())
		}
	}
	return nil
}
