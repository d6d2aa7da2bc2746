package describe

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// NextTime returns a sentence with the next scheduled time of a job, with a leading space, or "" if there is none.
func NextTime(job *api.Job, zone *time.Location) string {
	if job.Next == 0 {
		return ""
	}
	return " Its next scheduled time is " + render.Time(job.Next, zone) + "."
}

// Silence describes the silence of a job or a node. It returns "" for nil.
func Silence(s *model.Silence, now time.Time) string {
	if s == nil {
		return ""
	}
	return fmt.Sprintf("until %s%s, ID %s: %s", render.TimeWithAge(s.EndsAt, now), model.By(s.By), s.ID, cmp.Or(s.Reason, "no reason given"))
}

const unverifiedSource = `This is the text that the client sent. It does not define the job by itself, ` +
	`for example because it uses variables or a default has changed. "rota history JOB VERSION --spec" shows what runs.`

// Source returns the text of a job for printing. Of its control characters only line ends and tabs take effect.
func Source(cmd *cobra.Command, text string, verified bool) string {
	if !verified {
		fmt.Fprintln(cmd.ErrOrStderr(), unverifiedSource)
	}
	var b strings.Builder
	for line := range strings.Lines(text) {
		b.WriteString(CleanKeepingTabs(strings.TrimSuffix(line, "\n")) + "\n")
	}
	return b.String()
}

// WriteDiff prints indented lines, with removed lines in red and added lines in green.
func WriteDiff(b *strings.Builder, screen render.Screen, details []jobdiff.DetailLine) {
	styles := map[string]render.Style{"+": render.Good, "-": render.Bad}
	for _, line := range details {
		text := CleanKeepingTabs(line.Text)
		if line.Sign != "" {
			text = "  " + line.Sign + " " + text
		}
		b.WriteString("    " + render.Paint(text, styles[line.Sign], screen.Color) + "\n")
	}
}

// CleanKeepingTabs makes a line safe to print like render.Clean, but keeps its tabs.
func CleanKeepingTabs(line string) string {
	parts := strings.Split(line, "\t")
	for i := range parts {
		parts[i] = render.Clean(parts[i])
	}
	return strings.Join(parts, "\t")
}
