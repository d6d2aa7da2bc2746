package bench

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// rotaCluster is a scheduler. Apart from its capacity and the overlap policy of its jobs, it has the default settings.
type rotaCluster struct {
	t       *testing.T
	c       *cluster.Cluster
	client  *api.Client // of the first leader
	program string
}

func startRota(t *testing.T, starts *startLog, _ bool) scheduler {
	c := cluster.Start(t, roomy)
	return &rotaCluster{t, c, c.Leader().Client(), starts.program}
}

func (r *rotaCluster) addJob(name, cron string) {
	job := model.JobSpec{
		Namespace: model.DefaultNamespace, Name: name,
		Tasks: []model.Task{{Name: "main", Driver: model.DriverExec, Command: r.program}},
	}
	if cron != "" {
		job.Schedules = []model.Schedule{{Cron: cron, Overlap: model.OverlapAllow}} // as in Nomad
	}
	put(r.t, r.client, []model.JobSpec{job})
}

func (r *rotaCluster) trigger(job string) error {
	_, err := r.client.RunJob(r.t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: job}, "")
	return err
}

func (r *rotaCluster) leader() int { return slices.Index(r.c.Nodes, r.c.Leader()) }

func (r *rotaCluster) pid(server int) int {
	pid := r.c.Nodes[server].PID()
	if pid == 0 {
		r.t.Fatalf("server %d has exited", server)
	}
	return pid
}

func (r *rotaCluster) restart(server int) {
	r.c.Nodes[server].Gone()
	r.c.Nodes[server].Start()
}
