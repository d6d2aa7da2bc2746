package bench

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestGraphRun: one run of many trivial tasks, side by side, in a line of fans,
// and as shards of one task, beside the time in which this machine starts as many
// programs. The program that a task runs is the same.
func TestGraphRun(t *testing.T) {
	skipIfShort(t)
	for _, p := range programs(t) {
		t.Run(filepath.Base(p.path), func(t *testing.T) {
			interleaved(t, 7, func(t *testing.T, b build) func(int) {
				c := b.start(t, cluster.Options{})
				return func(round int) { graphRun(t, b, c, p, round) }
			})
		})
	}
}

func graphRun(t *testing.T, b build, c *cluster.Cluster, p program, round int) {
	n := size(2000, 60)
	latest := floorOf(t, p)
	for _, shape := range []struct {
		name string
		spec model.JobSpec
	}{
		{"side by side", wide(n)}, {"in fans of 100", fans(n, 100)}, {"as shards of one task", sharded(n)},
	} {
		for i := range shape.spec.Tasks {
			shape.spec.Tasks[i].Command = p.path
		}
		shape.spec.Namespace, shape.spec.Name = model.DefaultNamespace, fmt.Sprintf("graph-%d-%d", round, len(shape.name))
		put(t, c.Client(0), []model.JobSpec{shape.spec})
		leader := c.Leader()
		before := used(t, c)
		took := timeOfRun(t, leader.Client(), shape.spec.Key())
		spent := used(t, c).sub(before)
		floor := latest
		latest = floorOf(t, p)
		floor = (floor + latest) / 2 // the speed of the machine drifts
		ideal := perSecond(floor, n)
		name := fmt.Sprintf("a run of %d tasks (%s), %s", n, p.name, shape.name)
		b.recordTime(t, name, took)
		b.record(t, name+": against the floor", took.Seconds()/ideal.Seconds(), factor)
		logEach(t, spent, n)
	}
}

// timeOfRun runs a job and returns how long that took, from the trigger to the end.
func timeOfRun(t *testing.T, client *api.Client, job model.JobKey) (took time.Duration) {
	t.Helper()
	start := time.Now()
	if err := runNow(t.Context(), client, job); err != nil {
		t.Fatal(err)
	}
	gently(t, "the end of the run", func() error {
		list, err := client.Runs(t.Context(), api.RunFilter{Job: job.Name, State: model.RunSucceeded}, api.Page{}, api.Read{})
		if err == nil && len(list.Items) == 0 {
			err = errors.New("it has not succeeded")
		}
		if err == nil {
			took = list.Items[0].EndedAt.Time().Sub(start)
		}
		return err
	})
	return took
}

func trivial(i int, after ...string) model.Task {
	return model.Task{Name: fmt.Sprintf("t%04d", i), Driver: model.DriverExec, Command: "/bin/true", DependsOn: after}
}

// wide is n tasks that wait for nothing.
func wide(n int) (s model.JobSpec) {
	for i := range n {
		s.Tasks = append(s.Tasks, trivial(i))
	}
	return s
}

// fans is n tasks in a line of fans: one task, then width that wait for it, then
// one that waits for those, and so on.
func fans(n, width int) (s model.JobSpec) {
	var open []string
	last := ""
	for i := range n {
		switch {
		case i%(width+1) == 0:
			s.Tasks = append(s.Tasks, trivial(i, open...))
			open, last = nil, s.Tasks[i].Name
		default:
			s.Tasks = append(s.Tasks, trivial(i, last))
			open = append(open, s.Tasks[i].Name)
		}
	}
	return s
}

// sharded is one task of n shards.
func sharded(n int) (s model.JobSpec) {
	s.Tasks = []model.Task{trivial(0)}
	s.Tasks[0].Shards = &model.Shards{Count: n}
	return s
}

// TestManyShards: shards without a process are placed, started and ended, and then listed. A cluster of the default
// capacity holds 300 at a time.
func TestManyShards(t *testing.T) {
	skipIfShort(t)
	interleaved(t, 9, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{})
		return func(round int) { manyShards(t, b, c, fmt.Sprint("many-", round)) }
	})
}

func manyShards(t *testing.T, b build, c *cluster.Cluster, name string) {
	n := size(model.MaxShards, 400)
	spec := sharded(n)
	spec.Namespace, spec.Name, spec.Tasks[0].Driver, spec.Tasks[0].Command = model.DefaultNamespace, name, model.DriverNoop, ""
	put(t, c.Client(0), []model.JobSpec{spec})
	before := used(t, c)
	took := timeOfRun(t, c.Leader().Client(), spec.Key())
	b.recordTime(t, fmt.Sprintf("%d shards without a process: whole run", n), took)
	logEach(t, used(t, c).sub(before), n)
	start := time.Now()
	if lines := strings.Count(b.cli(t, c, c.Nodes[0], "shards", spec.Name, "--limit", "0").Stdout, "\n"); lines != n+1 {
		t.Errorf("rota shards has printed %d lines", lines)
	}
	b.recordTime(t, fmt.Sprintf("%d shards without a process: rota shards", n), time.Since(start))
}
