package cliflag

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestPeriodFlags(t *testing.T) {
	a := &app.App{Clock: func() time.Time { return time.Date(2026, 3, 2, 3, 0, 0, 0, time.FixedZone("", 3600)) }}
	for flags, want := range map[string]string{
		"--to 04:00 --from 02:00":  "{2026-03-02T02:00:00+01:00 2026-03-02T04:00:00+01:00}",
		"--since 23:00 --to 01:00": "{2026-03-01T23:00:00+01:00 2026-03-02T01:00:00+01:00}",
		"--since 2d --to 04:00":    "{2d 2026-03-01T04:00:00+01:00}",
	} {
		var cmd cobra.Command
		var period api.Period
		Period(a, &cmd, &period, input.Past)
		if err := cmd.ParseFlags(strings.Fields(flags)); err != nil || fmt.Sprint(period) != want {
			t.Errorf("%s: %v, %v; want %s", flags, period, err, want)
		}
	}
}
