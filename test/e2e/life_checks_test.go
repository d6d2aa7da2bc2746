package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// lifeSettleWithin allows for work that has to wait 40 s for a server whose power was cut.
const lifeSettleWithin = 90 * time.Second

// check waits for each property of a working cluster in turn. If one does not come to hold, health must not be OK.
func (l *clusterLife) check(after string) {
	l.t.Helper()
	until := model.At(time.Now()).Add(model.Duration(2 * time.Second))
	for _, c := range []struct {
		name  string
		holds func() error
	}{
		{"members", l.checkMembers},
		{"the worker's list of servers", l.checkWorkersServers},
		{"secrets and tokens", l.checkSecretsAndTokens},
		{"pauses", l.checkPauses},
		{"scheduled times", func() error { return l.checkScheduledTimes(until) }},
		{"health", l.checkHealth},
	} {
		if l.broken[c.name] {
			continue
		}
		ctx, cancel := context.WithTimeout(l.t.Context(), lifeSettleWithin)
		if err := cluster.Poll(ctx, c.holds); err != nil {
			summary, _, _ := strings.Cut(l.health().Stdout, "\n")
			l.t.Errorf("after %s: %s: %v\nrota health says: %s", after, c.name, err, summary)
			l.broken[c.name] = true
		}
		cancel()
	}
	l.checkedUntil = until
}

// withClient calls a function with a client that uses a server's key file.
func (l *clusterLife) withClient(m *cluster.Machine, use func(*api.Client) error) error {
	keys, err := clusterkey.Load(m.KeyFile)
	if err != nil {
		return err
	}
	client, err := api.NewClient("https://" + m.IP + ":7700")
	if err != nil {
		return err
	}
	defer client.Close()
	if err := client.SetCredential(api.Credential{Keys: keys}); err != nil {
		return err
	}
	return use(client)
}

// checkMembers asks every server for its view of the nodes.
func (l *clusterLife) checkMembers() error {
	for _, m := range l.servers {
		err := l.withClient(m, func(client *api.Client) error {
			list, err := client.Nodes(l.t.Context(), api.Page{}, api.Read{Consistent: true})
			if err != nil {
				return err
			}
			return l.checkNodeList(list.Items)
		})
		if err != nil {
			return fmt.Errorf("according to %s: %w", m.Name, err)
		}
	}
	return nil
}

func (l *clusterLife) checkNodeList(list []api.Node) error {
	voters, members := 0, 0
	for _, n := range list {
		if n.Voter {
			voters++
		}
		if n.Status != model.NodeLeft {
			members++
		} else if n.Voter {
			return fmt.Errorf("%s has left, but still votes", n.Name)
		}
	}
	for _, m := range l.nodes() {
		i := slices.IndexFunc(list, func(n api.Node) bool { return n.Name == m.Name })
		if i < 0 {
			return fmt.Errorf("%s is not listed", m.Name)
		}
		switch n := list[i]; {
		case n.Status != model.NodeReady || n.Measured == nil:
			return fmt.Errorf("%s is %s; it has reported to the leader: %t", m.Name, n.Status, n.Measured != nil)
		case m != l.worker && n.Gossip != string(model.GossipAlive):
			return fmt.Errorf("%s is missing from gossip", m.Name)
		case n.Labels["rack"] != l.labels[m]:
			return fmt.Errorf("%s has the labels %v, want rack=%s", m.Name, n.Labels, l.labels[m])
		}
	}
	if want := []int{1: 1, 2, 3, 3, 5}[min(len(l.servers), 5)]; voters != want || members != len(l.nodes()) {
		return fmt.Errorf("%d of %d nodes vote, want %d of %d", voters, members, want, len(l.nodes()))
	}
	return nil
}

func (l *clusterLife) checkWorkersServers() error {
	var stored struct{ Servers []string }
	if err := json.Unmarshal([]byte(l.read(filepath.Join(l.worker.Dir, "worker.json"))), &stored); err != nil {
		return err
	}
	var want []string
	for _, m := range l.servers {
		want = append(want, m.IP+":7700")
	}
	if !slices.Equal(slices.Sorted(slices.Values(stored.Servers)), slices.Sorted(slices.Values(want))) {
		return fmt.Errorf("it has %v, want %v", stored.Servers, want)
	}
	return nil
}

// checkSecretsAndTokens uses the first token on every server, and runs a task that needs the secret on every node.
func (l *clusterLife) checkSecretsAndTokens() error {
	withToken := func(m *cluster.Machine, args ...string) cluster.Result {
		return cluster.StartProgram(l.t, []string{"ROTA_ADDR=" + m.IP, "ROTA_TOKEN=" + l.token}, args...).Wait()
	}
	for _, m := range l.servers {
		if r := withToken(m, "whoami"); r.Code != 0 {
			return fmt.Errorf("the token on %s: %s", m.Name, r.Stderr)
		}
	}
	if r := withToken(l.servers[0], "run", "probe", "--wait"); r.Code != 0 {
		return fmt.Errorf("the task with the secret: %w", errOf(r))
	}
	return nil
}

func (l *clusterLife) checkPauses() error {
	for _, job := range []string{"paused", "frozen"} {
		for _, begin := range l.records.Begins(job) {
			if model.At(begin.ScheduledAt) > l.checkedUntil {
				return fmt.Errorf("job %s has run for %s", job, begin.ScheduledAt)
			}
		}
	}
	if r := l.servers[0].Run("", "run", "frozen", "--namespace", "frozen"); r.Code == 0 || !strings.Contains(r.Stderr, "binding pause") {
		return fmt.Errorf("a manual run under the binding pause: %+v", r)
	}
	return nil
}

// checkScheduledTimes compares the outcomes of the times since the previous check with what the processes have recorded.
func (l *clusterLife) checkScheduledTimes(until model.Time) error {
	job := model.JobKey{Namespace: model.DefaultNamespace, Name: "tick"}
	return l.withClient(l.servers[0], func(client *api.Client) error {
		due := cluster.Every(job, 2*time.Second, 0, l.checkedUntil, until)
		fires, _, err := cluster.Settled(l.t.Context(), client, job, due.Instants, until)
		if err != nil {
			return err
		}
		runOf := map[time.Time]string{}
		for _, begin := range l.records.Begins(job.Name) {
			if other := runOf[begin.ScheduledAt]; other != "" && other != begin.Run {
				return fmt.Errorf("%s has the runs %s and %s", begin.ScheduledAt, other, begin.Run)
			}
			runOf[begin.ScheduledAt] = begin.Run
		}
		// A restored cluster does not know which times have run since its backup.
		due = cluster.Every(job, 2*time.Second, 0, max(l.checkedUntil, l.restoredAt), until)
		due.Terms.Again = true
		if verdict := cluster.Check(cluster.Evidence{Due: []cluster.Due{due}, Fires: fires, Records: l.records.Read()}); len(verdict.Violations) > 0 {
			return errors.New(verdict.String())
		}
		return nil
	})
}

// health runs rota health without the checks that rightly report what the test has done: the bulk pause, and repeated
// elections after several outages.
func (l *clusterLife) health() cluster.Result {
	skip := "pauses"
	if l.outages >= 2 {
		skip += ",elections"
	}
	return l.servers[0].Run("", "health", "--skip", skip)
}

func (l *clusterLife) checkHealth() error {
	if r := l.health(); r.Code != 0 && len(l.broken) == 0 {
		return errOf(r)
	}
	return nil
}
