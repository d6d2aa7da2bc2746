package machines

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/guest"
	"github.com/rota-scheduler/rota/transport/api"
)

// wrongBy is the amount by which a server's clock is ahead after a power cut.
const wrongBy = 16 * time.Hour

// TestWrongClockAfterPowerCut checks that a wrong clock on the first leader after a power cut does not become cluster
// time, whether or not that clock is corrected before the election.
func TestWrongClockAfterPowerCut(t *testing.T) {
	long(t)
	deb := currentPackage(t)
	network := guest.NewNetwork(t, guest.Debian13)
	if network == nil {
		return
	}
	wrong, stale, absent := network.Add(guest.Debian13, 11), network.Add(guest.Debian13, 12), network.Add(guest.Debian13, 13)
	guest.Boot(t, wrong, stale, absent)
	s := setUp(t, deb, wrong, stale, absent)
	wrong.ClockOffset = wrongBy

	// The stale server misses a write, so it cannot win the next election.
	cutPower := func(job string) {
		stale.CutPower()
		s.applyDaily(t, job, time.Now().Add(wrongBy/2))
		wrong.CutPower()
		absent.CutPower()
	}

	t.Log("the clock is corrected before the election")
	cutPower("corrected")
	guest.Boot(t, wrong)
	waitFor(t, wrong, "systemctl is-active rota")
	wrong.Run(t, fmt.Sprintf("date --set '%d seconds ago'", wrongBy/time.Second))
	guest.Boot(t, stale)
	s.checkClusterTime(t, wrong, "corrected")
	guest.Boot(t, absent)
	s.waitReady(t)

	t.Log("the clock stays wrong")
	cutPower("uncorrected")
	guest.Boot(t, wrong, stale)
	s.checkClusterTime(t, wrong, "uncorrected")
}

// applyDaily applies a job that runs every day at the given time. It waits until the cluster accepts writes.
func (s *site) applyDaily(t *testing.T, name string, at time.Time) {
	t.Helper()
	job := model.JobSpec{
		Namespace: model.DefaultNamespace, Name: name,
		Schedules: []model.Schedule{{Cron: fmt.Sprintf("%d %d * * *", at.UTC().Minute(), at.UTC().Hour())}},
		Tasks:     []model.Task{{Name: "main", Command: "/bin/true"}},
	}
	guest.Eventually(t, timeout, "the job "+name+" is applied", func() error {
		_, err := s.client.PutJobs(t.Context(), []model.JobSpec{job}, false)
		return err
	})
}

// checkClusterTime checks that the given server leads with the true time, and has not decided a future time of the job.
func (s *site) checkClusterTime(t *testing.T, leader *guest.Guest, job string) {
	t.Helper()
	s.applyDaily(t, "probe-"+job, time.Now().Add(wrongBy/2))
	s.succeeds(t, "probe-"+job)
	if current, err := s.client.Leader(t.Context()); err != nil || current.Name != leader.Name {
		t.Errorf("the leader is %q, want %q; error: %v", current.Name, leader.Name, err)
	}
	if clock, err := s.client.Clock(t.Context()); err != nil || time.Since(clock.Time.Time()).Abs() > time.Minute {
		t.Errorf("cluster time is %s, want %s; error: %v", clock.Time, model.At(time.Now()), err)
	}
	fires, err := s.client.Fires(t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: job}, api.Page{}, api.Read{Consistent: true})
	if err != nil || len(fires.Items) > 0 {
		t.Fatalf("%s has the outcomes %+v, want none; error: %v", job, fires.Items, err)
	}
}
