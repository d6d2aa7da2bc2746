package sim

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// TestOneLostMachineSendsFewMessages loses a node while it runs 30 jobs.
func TestOneLostMachineSendsFewMessages(t *testing.T) {
	if testing.Short() {
		t.Skip("make test-long runs it")
	}
	for name, scene := range map[string]struct {
		// cron is the schedule of all jobs. Without one, they are started 20 s apart, so that they are replaced at different times.
		cron   string
		work   time.Duration
		pinned bool
	}{
		"frequent jobs": {cron: "* * * * *", work: 20 * time.Second},
		"pinned jobs":   {cron: "* * * * *", work: 20 * time.Second, pinned: true},
		"long tasks":    {work: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: scene.work} }})
				c.Wait("the newest format", time.Minute, func() bool { return c.settings().Format == model.Format })
				chat, victim := c.addReceivers(model.ReceiverSpec{Name: "chat", Kind: model.ReceiverSlack})[0], c.followers()[0]
				onVictim := model.Constraint{Attribute: "name", Value: victim.Name}
				for i := range 30 {
					job := manualJob(fmt.Sprint("job", i), func(*model.Task) {})
					job.Affinities = []model.Affinity{{Constraint: onVictim, Weight: 100}}
					if scene.pinned {
						job.Constraints = []model.Constraint{onVictim}
					}
					if scene.cron != "" {
						job.Schedules = []model.Schedule{{Cron: scene.cron}}
					}
					c.Apply(job)
					if scene.cron == "" {
						c.startManual(job.Name, job.Name)
						c.Run(20 * time.Second)
					}
				}
				c.Wait("the jobs run", 2*time.Minute, func() bool { return len(c.Record.Starts()) == 30 })
				c.Run(5 * time.Second)
				victim.Kill()
				c.Run(20 * time.Minute)
				if texts := chat.Texts(); len(texts) == 0 || len(texts) > 3 {
					t.Errorf("the chat has %d messages:\n%s", len(texts), strings.Join(texts, "\n--\n"))
				}
			})
		})
	}
}
