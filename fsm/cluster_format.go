package fsm

import (
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

// supports reports whether the log format of this state includes a feature. Apply asks before it does anything that
// older programs did differently, so that an entry written before the format was raised keeps its result.
func (v *View) supports(f model.Feature) bool {
	if v.format == 0 { // one command asks often, and only the last of its writes raises it
		v.format = v.Settings().Format
	}
	return f.InFormat(v.format)
}

// RaiseFormat allows commands up to the given format from here on.
type RaiseFormat struct {
	Format int `codec:"f"`
	// At is the time for the history of the cluster. It is zero for a new cluster, which has not been upgraded.
	At model.Time `codec:"at,omitempty"`
}

// applyRaiseFormat never goes back: what the log holds already must be known.
func applyRaiseFormat(c *change, cmd *RaiseFormat) (any, error) {
	if err := model.CheckKnownFormat(cmd.Format, model.Format); err != nil {
		return nil, err
	}
	s := *c.Settings()
	if cmd.Format > s.Format {
		upgrade := !s.Supports(model.FeatureOriginRules) && model.FeatureOriginRules.InFormat(cmd.Format)
		moveMarks := !s.Supports(model.FeatureMarkRows) && model.FeatureMarkRows.InFormat(cmd.Format)
		recordRemovals := !s.Supports(model.FeatureRemovedHistory)
		raised := model.ClusterEvent{At: cmd.At, Kind: model.ClusterEventFormatRaised, From: strconv.Itoa(s.Format), To: strconv.Itoa(cmd.Format)}
		s.Format, c.format = cmd.Format, cmd.Format
		beginArchive(&s, c.index)
		c.putSettings(&s)
		recordClusterEvent(c, raised)
		if recordRemovals {
			changeLosses(c, func(l *model.HistoryLosses) { l.Unrecorded = cmd.At })
		}
		if moveMarks {
			moveMarksToRows(c)
		}
		if upgrade {
			upgradeState(c)
		}
	}
	return nil, nil
}

// checkName is the rule of names for a command of the log.
func (v *View) checkName(s string) error {
	if v.supports(model.FeatureUnicodeNames) {
		return model.CheckLoggedName(s)
	}
	if err := v.Settings().CheckName(s); err != nil && model.CheckLoggedName(s) == nil {
		return err
	}
	return model.CheckID(s)
}
