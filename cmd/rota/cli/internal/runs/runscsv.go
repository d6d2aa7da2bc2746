package runs

import (
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

var runColumns = []string{
	"run", "namespace", "job", "version", "state", "trigger", "started_by", "approved_by", "due_at", "started_at", "ended_at", "seconds", "retries",
	"nodes", "params", "reason",
}

// exportRuns prints runs as CSV, one page at a time.
func exportRuns(a *app.App, cmd *cobra.Command, limit int, fetch func(api.Page) (api.List[model.Run], error)) error {
	if limit == 0 || !cmd.Flags().Changed("limit") {
		limit = math.MaxInt // unlike 0, it includes the archive
	}
	w, header, written := csv.NewWriter(cmd.OutOrStdout()), [][]string{runColumns}, 0
	list, err := app.EachPage(limit, fetch, func(runs []model.Run) error {
		rows := header
		for i := range runs {
			rows = append(rows, runRow(&runs[i], a.Zone()))
		}
		header, written = nil, written+len(runs)
		return w.WriteAll(rows)
	})
	if err != nil && written > 0 {
		return fmt.Errorf("the export is incomplete, and ends after %d runs: %w", written, err)
	}
	if err == nil && list.NextPageToken != "" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Exported the first %d; omit --limit to export all.\n", written)
	}
	a.NoteIncomplete(cmd.ErrOrStderr(), "runs", list.Incomplete)
	return err
}

func runRow(r *model.Run, zone *time.Location) []string {
	timeCell := func(t model.Time) string {
		if t == 0 {
			return ""
		}
		return t.Time().In(zone).Format("2006-01-02T15:04:05.000Z07:00")
	}
	seconds, params := "", ""
	if took, ok := r.Took(); ok {
		seconds = strconv.FormatFloat(time.Duration(took).Seconds(), 'f', 3, 64)
	}
	if len(r.Params) > 0 {
		var encoded strings.Builder
		encoder := json.NewEncoder(&encoded)
		encoder.SetEscapeHTML(false)
		_ = encoder.Encode(r.Params) // strings can always be encoded
		params = strings.TrimSpace(encoded.String())
	}
	return []string{
		r.ID, r.Namespace, r.Job, strconv.FormatUint(r.Version, 10), string(r.State), r.Trigger,
		textCell(cmp.Or(r.StartedBy, r.StarterName())), textCell(strings.Join(r.ApprovedBy, ", ")),
		timeCell(r.DueAt()), timeCell(r.StartedAt), timeCell(r.EndedAt), seconds, strconv.Itoa(r.Retries),
		nodesOf(r, " "), textCell(params), textCell(runReason(r, zone)),
	}
}

// textCell keeps a spreadsheet from evaluating a user's text. It adds an apostrophe wherever a cell could begin with a
// formula. Spreadsheets in many locales also begin a cell after a semicolon, and then disregard the quotes around it.
func textCell(text string) string {
	parts := strings.Split(render.Clean(text), ";")
	for i, part := range parts {
		if start := strings.TrimLeft(part, ` "`); strings.IndexAny(start, "=+-@＝＋－＠") == 0 {
			parts[i] = "'" + part
		}
	}
	return strings.Join(parts, ";")
}
