package apply

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// lastUndeclaredFormat is the log format of the last release whose client did not declare its format.
const lastUndeclaredFormat = 8

// authorOf returns settings that support the features known to the program that has produced the specs of a request to
// apply jobs. The server itself produces them from a job file, and other programs are assumed to keep unknown fields.
func authorOf(r *http.Request) *model.Settings {
	format, declared := decode.ClientFormat(r)
	switch {
	case !decode.IsJSON(r), !declared && !decode.IsRota(r):
		format = model.Format
	case !declared:
		format = lastUndeclaredFormat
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
			return droppedError("job "+spec.Key().String(), strings.Join(dropped, " and "))
		}
	}
	for _, d := range command.request.Defaults {
		stored := v.Defaults(d.Namespace)
		if stored != nil && stored.StopAfter != 0 && d.StopAfter == 0 && !author.Supports(model.FeatureDefaultStopAfter) {
			return droppedError("the defaults of namespace "+d.Namespace, "stop_after")
		}
		if stored != nil && stored.History != (model.History{}) && d.History == (model.History{}) && !author.Supports(model.FeatureArchive) {
			return droppedError("the defaults of namespace "+d.Namespace, "history")
		}
	}
	return nil
}

func droppedError(object, attributes string) error {
	return fmt.Errorf("%w: this would remove %s from %s, because your rota program is too old to know that: "+
		"upgrade the program, and if it has exported these files, export them again", model.ErrConflict, attributes, object)
}
