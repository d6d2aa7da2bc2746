package doctor

import (
	"context"
	"errors"
	"io/fs"

	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm/model"
)

// checkFormatHold reports a format hold.
func checkFormatHold(_ context.Context, m *machine) []Finding {
	format, err := formathold.Read(m.cfg.DataDir)
	switch {
	case errors.Is(err, fs.ErrPermission) && !m.root:
		return []Finding{skip("this user cannot read %s: run this as root", m.cfg.DataDir)}
	case err != nil:
		return []Finding{fail("rota upgrade hold, or rota upgrade release", "the agent cannot start: %v", err)}
	case format == 0:
		return []Finding{ok("none: the log format rises once all nodes are upgraded")}
	case format >= model.Format:
		return []Finding{warn("rota upgrade release, unless you are about to try a newer version",
			"this node holds log format %d, which has no effect on this version, whose newest format is %d", format, model.Format)}
	}
	return []Finding{warn("rota upgrade release, once the previous version is no longer needed",
		"this node holds log format %d: its cluster cannot use newer features, and it cannot join a cluster with a newer format", format)}
}
