package cli

import (
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
)

const (
	// zoneVariable names the environment variable with the default of --tz.
	zoneVariable = "ROTA_TZ"
	// localZone is the value of --tz that selects the zone of this machine.
	localZone = "local"
)

// addZoneFlag adds --tz, and makes a.now report the time in the chosen zone. Call it before any command copies a.now.
func (a *app) addZoneFlag(root *cobra.Command) {
	root.PersistentFlags().StringVar(&a.tz, "tz", "", "time `ZONE` in which times are shown and read: an IANA name, UTC or local (default $"+zoneVariable+", then local)")
	clock := a.now
	a.now = func() time.Time {
		if a.chosenZone == nil {
			return clock()
		}
		return clock().In(a.chosenZone)
	}
}

// useZone applies --tz or $ROTA_TZ after the flags have been parsed.
func (a *app) useZone(cmd *cobra.Command) (err error) {
	name, source := a.tz, "--tz"
	// An agent shows no times, so a mistake in the variable must not keep it from starting.
	if name == "" && cmd.Name() != "agent" {
		name, source = os.Getenv(zoneVariable), "$"+zoneVariable
	}
	if name == "" || strings.EqualFold(name, localZone) {
		return nil
	}
	if a.chosenZone, err = cron.LoadZone(name); err != nil {
		return usagef(cmd, "%s: %w", source, err)
	}
	for _, period := range a.periods { // --from may have been parsed before --tz
		period.resolve()
	}
	cmd.SetContext(render.WithZone(cmd.Context(), a.chosenZone))
	return nil
}

// zone returns the time zone in which the command shows and reads times.
func (a *app) zone() *time.Location { return a.now().Location() }

// formatTime formats a time for a table, a detail view or a message. It returns "" if t is not set.
func (a *app) formatTime(t model.Time) string { return render.Time(t, a.zone()) }

// timeCell is formatTime for a table that is given the current time, whose location is the chosen zone.
func timeCell(t model.Time, now time.Time) render.Cell {
	return render.Text(render.Time(t, now.Location()))
}
