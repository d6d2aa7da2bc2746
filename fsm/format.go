package fsm

import (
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
}

// applyRaiseFormat never goes back: what the log holds already must be known.
func applyRaiseFormat(c *change, cmd *RaiseFormat) (any, error) {
	s := *c.Settings()
	if cmd.Format > s.Format {
		upgrade := !s.Supports(model.FeatureOriginRules) && model.FeatureOriginRules.InFormat(cmd.Format)
		moveMarks := !s.Supports(model.FeatureMarkRows) && model.FeatureMarkRows.InFormat(cmd.Format)
		s.Format, c.format = cmd.Format, cmd.Format
		c.putSettings(&s)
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
