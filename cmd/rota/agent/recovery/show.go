package recovery

import (
	"encoding/json"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

// say prints a text for people, or v as JSON.
func (r *recovery) say(v any, text string) error {
	if r.json {
		enc := json.NewEncoder(r.out)
		enc.SetIndent("", "  ")
		return enc.Encode(v)
	}
	_, err := fmt.Fprintln(r.out, text)
	return err
}

// show prints what is known, and what to do next.
func (r *recovery) show(n *stoppedNode, who *roster, refusal error, zone *time.Location) error {
	next := `This node has the newest log of all survivors. "--yes" creates a new cluster from it.`
	if refusal != nil {
		next = strings.TrimPrefix(refusal.Error(), ErrNotRecovered.Error()+": ")
	}
	return r.say(struct {
		*roster
		Line     string `json:"line"`
		Snapshot uint64 `json:"snapshot"`
		Jobs     int    `json:"jobs"`
		Ready    bool   `json:"ready"`
		Next     string `json:"next"`
	}{who, who.Self.line(), n.position.Snapshot, n.jobs(), refusal == nil, next}, n.describe(who, next, zone))
}

func (n *stoppedNode) jobs() (count int) {
	for range n.store.Read().Jobs(model.JobKey{}) {
		count++
	}
	return count
}

func (n *stoppedNode) describe(who *roster, next string, zone *time.Location) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Cluster %s: %d jobs. The log here goes to index %d of term %d, its newest snapshot to %d.\n\n",
		who.Cluster, n.jobs(), who.Self.Index, who.Self.Term, n.position.Snapshot)
	table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "NODE\tVOTES\tIS HERE\tTERM\tINDEX\tLAST WORD OF A LEADER")
	for _, e := range who.Servers {
		votes, log := "no", "\t\t"
		if e.Voter {
			votes = "yes"
		}
		if e.Log != nil {
			heard := "not known"
			if !e.Log.Heard.IsZero() {
				heard = render.Time(model.At(e.Log.Heard), zone)
			}
			log = fmt.Sprintf("%d\t%d\t%s", e.Log.Term, e.Log.Index, heard)
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", e.Name, votes, e.Here, log)
	}
	_ = table.Flush() // into memory
	fmt.Fprintf(&b, `
For this command on another survivor:  --survivor %s

What only the lost nodes had is gone. Changes of the last moments may be missing: a job
that was applied, a pause, the end of a run. Work of those moments may run again.

Next: %s`, who.Self.line(), next)
	return b.String()
}
