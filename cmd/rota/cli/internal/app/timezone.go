package app

import (
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

const (
	// ZoneVariable names the environment variable with the default of --tz.
	ZoneVariable = "ROTA_TZ"
	// localZone is the value of --tz that selects the zone of this machine.
	localZone = "local"
)

// Now returns the current time in the zone in which the command shows and reads times.
func (a *App) Now() time.Time {
	now := time.Now()
	if a.Clock != nil {
		now = a.Clock()
	}
	if a.chosenZone == nil {
		return now
	}
	return now.In(a.chosenZone)
}

// ChosenZone returns the zone that --tz or $ROTA_TZ names, or nil if the user chose none.
func (a *App) ChosenZone() *time.Location { return a.chosenZone }

// OnZone registers a function that is called after all flags have been parsed, if the user chose a zone.
func (a *App) OnZone(f func()) { a.onZone = append(a.onZone, f) }

// useZone applies --tz or $ROTA_TZ after the flags have been parsed.
func (a *App) useZone(cmd *cobra.Command) (err error) {
	name, source := a.tz, "--tz"
	// An agent shows no times, so a mistake in the variable must not keep it from starting.
	if name == "" && cmd.Name() != "agent" {
		name, source = os.Getenv(ZoneVariable), "$"+ZoneVariable
	}
	if name == "" || strings.EqualFold(name, localZone) {
		return nil
	}
	a.chosenZone, err = cron.LoadZone(name)
	if err != nil {
		return Usagef(cmd, "%s: %w", source, err)
	}
	for _, f := range a.onZone {
		f()
	}
	cmd.SetContext(render.WithZone(cmd.Context(), a.chosenZone))
	return nil
}

// Zone returns the time zone in which the command shows and reads times.
func (a *App) Zone() *time.Location { return a.Now().Location() }

// FormatTime formats a time for a table, a detail view or a message. It returns "" if t is not set.
func (a *App) FormatTime(t model.Time) string { return render.Time(t, a.Zone()) }
