package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestLeaderDiesWhileRestoring: whenever it dies, the nodes have all of the backup or
// nothing of it, the dead one included once it is back.
//
//rota:suite long
func TestLeaderDiesWhileRestoring(t *testing.T) {
	if !long() {
		t.Skip("takes a minute or more; make e2e runs it")
	}
	const jobs = 50_000
	file := largeBackup(t, jobs)
	for _, after := range []time.Duration{700, 1000, 1300, 1600, 2000, 3000} {
		c := cluster.Start(t, cluster.Options{})
		leader := c.Leader()
		restore := c.StartCLI(c.Followers()[0], "", "backup", "restore", file)
		cluster.Until(t, time.Now().Add(after*time.Millisecond))
		leader.Kill()
		said := restore.Wait()
		c.Leader()
		leader.Start()
		c.WaitReady()
		sameHash(t, c)
		found := 0
		for job, err := range jobsOf(t, leader) {
			if err != nil {
				t.Fatal(err)
			}
			if job.RestoredAt > 0 {
				found++
			}
		}
		if found != 0 && found != jobs || said.Code == 0 && found == 0 {
			t.Errorf("killed after %d ms: %d of %d jobs are there, the command ended with %d: %s", after, found, jobs, said.Code, said.Stderr)
		}
		for _, n := range c.Nodes {
			n.Kill()
		}
	}
}

// jobsOf yields the jobs that a node has.
func jobsOf(t *testing.T, n *cluster.Node) func(yield func(api.Job, error) bool) {
	return func(yield func(api.Job, error) bool) {
		page := api.Page{PerPage: 10_000}
		for {
			list, err := n.Client().Jobs(t.Context(), model.DefaultNamespace, page, api.Read{})
			if err != nil {
				yield(api.Job{}, err)
				return
			}
			for _, job := range list.Items {
				if !yield(job, nil) {
					return
				}
			}
			if page.Token = list.NextPageToken; page.Token == "" {
				return
			}
		}
	}
}

// largeBackup writes a backup of so many jobs, without a cluster.
func largeBackup(t *testing.T, jobs int) string {
	t.Helper()
	store := fsm.NewStore(func(err error) { t.Error(err) })
	index, now := uint64(0), model.At(time.Now())
	apply := func(op model.Opcode, command any) {
		index++
		answer := store.Apply(&raft.Log{Index: index, Type: raft.LogCommand, Data: fsm.Encode(op, command)})
		if r, _ := answer.(fsm.Result); r.Err != nil {
			t.Fatal(r.Err)
		}
	}
	apply(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	for i := 0; i < jobs; i += 1000 {
		put := model.PutJobs{At: now}
		for n := range 1000 {
			put.Jobs = append(put.Jobs, model.PutJob{Next: []model.Time{now.Add(3600e9)}, Spec: model.JobSpec{
				Namespace: model.DefaultNamespace, Name: fmt.Sprintf("job-%06d", i+n),
				Schedules: []model.Schedule{{Cron: "0 3 * * *"}}, Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}},
			}})
		}
		apply(model.OpPutJobs, put)
	}
	file := filepath.Join(t.TempDir(), "backup")
	f, err := os.Create(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := store.Read().WriteBackup(f, model.BackupHeader{CreatedAt: now}); err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	return file
}
