package sim

import (
	"context"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/transport/api"
)

// clientIP is the host that calls come from. No cut concerns it.
const clientIP = "10.0.0.100"

// callTimeout is how long a client waits for an answer.
const callTimeout = 12 * time.Second

// clients call the API of every node, each call on a goroutine of its own, and
// keep the history. All methods may be called concurrently.
type clients struct {
	c    *Cluster
	wg   sync.WaitGroup
	apis map[string]*api.Client

	mu    sync.Mutex
	calls []check.Call
}

func newClients(c *Cluster) *clients {
	l := &clients{c: c, apis: map[string]*api.Client{}}
	for _, n := range c.nodes {
		client, err := api.NewClientOver("http://"+n.IP+":7700", c.Net.dialer(clientIP, nil))
		if err != nil {
			c.t.Fatal(err)
		}
		if c.keys != nil {
			_ = client.SetCredential(api.Credential{Keys: c.keys}) // only a token can be malformed
		}
		l.apis[n.Name] = client
	}
	return l
}

// close waits for the answers and closes the connections.
func (l *clients) close() {
	l.wg.Wait()
	for _, client := range l.apis {
		client.Close()
	}
}

// do makes a call on a goroutine of its own.
func (l *clients) do(call check.Call) { l.wg.Go(func() { l.ask(call) }) }

// ask makes a call, notes it, and returns its fate.
func (l *clients) ask(call check.Call) check.Fate {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	call.Wait = callTimeout - 2*time.Second
	err := call.Make(ctx, l.apis[call.Node])
	outcome := call.Fate.String()
	if err != nil {
		outcome += ": " + err.Error()
	}
	l.c.Trace.add(check.Event{At: time.Now(), Node: call.Node, Job: call.Job, Runs: runsOf(call.RunID), Text: "api " + string(call.Op) + " " +
		call.Job.Name + " asked at " + call.Begin.UTC().Format("15:04:05.000000") + ": " + outcome})
	l.mu.Lock()
	defer l.mu.Unlock()
	l.calls = append(l.calls, call)
	return call.Fate
}

func runsOf(id string) []string {
	if id == "" {
		return nil
	}
	return []string{id}
}

// history returns what was asked so far.
func (l *clients) history() []check.Call {
	l.mu.Lock()
	defer l.mu.Unlock()
	return append([]check.Call(nil), l.calls...)
}

func jobNamed(name string) model.JobKey {
	return model.JobKey{Namespace: model.DefaultNamespace, Name: name}
}
