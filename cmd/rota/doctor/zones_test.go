package doctor

import (
	"io/fs"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

func TestBuiltInZonesGetAWarning(t *testing.T) {
	m := &machine{settingsErr: fs.ErrNotExist}
	m.zones = func() string { return cron.BuiltInZones }
	if found := checkZones(t.Context(), m); found[0].Result != Warn {
		t.Errorf("got %+v, want a warning", found)
	}
}
