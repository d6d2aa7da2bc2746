package xxljob_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob/xxljobtest"
)

func clientFor(network string) *xxljob.Client {
	return xxljob.NewClient(xxljob.Transport(&model.ExecutorApp{Namespace: "default", Name: "app", Networks: []string{network}}), xxljobtest.Token)
}

func TestOnlyTheNetworksOfTheAppAreCalled(t *testing.T) {
	var requests atomic.Int32
	target := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer target.Close()
	for _, address := range []string{target.URL, strings.Replace(target.URL, "127.0.0.1", "localhost", 1)} {
		err := clientFor("127.0.0.2").Run(t.Context(), address, xxljob.Trigger{})
		if !errors.Is(err, xxljob.ErrNotSent) || !strings.Contains(err.Error(), "outside the networks") {
			t.Errorf("calling %s: %v", address, err)
		}
	}
	redirecting := httptest.NewServer(http.RedirectHandler(target.URL, http.StatusTemporaryRedirect))
	defer redirecting.Close()
	if err := clientFor("127.0.0.1").Run(t.Context(), redirecting.URL, xxljob.Trigger{}); err == nil || requests.Load() > 0 {
		t.Errorf("error %v, and the other server got %d requests", err, requests.Load())
	}
}

func TestResponses(t *testing.T) {
	for _, c := range []struct {
		status     int
		body, want string
	}{
		{200, `{"code":200,"msg":null}`, "accepted"},
		{200, `{"code":500,"msg":"wrong token ` + xxljobtest.Token + `"}`, "refused: the executor responded: wrong token " + model.RedactedSecret},
		{200, `{"code":500,"msg":{"a":1}}`, `refused: the executor responded: {"a":1}`},
		{200, `[{"logId":1,"executeResult":{"code":500,"msg":"from Go"}}]`, "refused: the executor responded: from Go"},
		{200, `[{"logId":1,"handleCode":500,"handleMsg":"from Go"}]`, "refused: the executor responded: from Go"},
		{404, ``, "refused: the executor responded: HTTP status 404"},
		{502, ``, "unknown: the response has the HTTP status 502"},
		{200, `<html>`, "unknown: the response is not that of an XXL-JOB executor"},
		{200, `{}`, "unknown: the response is not that of an XXL-JOB executor"},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		got, err := "accepted", clientFor("127.0.0.1").Run(t.Context(), server.URL, xxljob.Trigger{})
		if _, refused := errors.AsType[*xxljob.RefusedError](err); refused {
			got = "refused: " + err.Error()
		} else if err != nil {
			got = "unknown: " + err.Error()
		}
		if server.Close(); !strings.HasPrefix(got, c.want) {
			t.Errorf("%d %s: %s, want %s", c.status, c.body, got, c.want)
		}
	}
}

func TestEveryLineOfALogIsReadOnce(t *testing.T) {
	for name, behavior := range map[string]xxljobtest.Behavior{"2.2 to 3.2": {}, "3.3 to 3.4": {UsesData: true}, "Node.js": {CountsFromZero: true}} {
		e := &xxljobtest.FakeExecutor{}
		e.Behave(behavior)
		client, log := xxljob.NewClient(xxljobtest.Network{"http://a": e}, xxljobtest.Token), &xxljob.Log{Executor: "http://a"}
		var got string
		for _, lines := range [][]string{nil, {"banner"}, {"1"}, nil, {"2", "", "2"}, {"3"}, nil} {
			e.Print(lines...)
			text, err := client.ReadLog(t.Context(), log)
			if got += text; err != nil {
				t.Fatal(err)
			}
		}
		if strings.TrimPrefix(got, "banner\n") != "1\n2\n\n2\n3\n" { // Node.js never serves its first line
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestAHugeLogIsReadFromNearItsEnd(t *testing.T) {
	for _, behavior := range []xxljobtest.Behavior{{}, {HidesEnd: true}, {HidesEnd: true, HeapLines: 1500}} {
		e := &xxljobtest.FakeExecutor{}
		e.Behave(behavior)
		e.Print(append(slices.Repeat([]string{strings.Repeat("x", 2000)}, 4300), "last")...)
		client, log := xxljob.NewClient(xxljobtest.Network{"http://a": e}, xxljobtest.Token), &xxljob.Log{Executor: "http://a"}
		notice, _ := client.ReadLog(t.Context(), log)
		rest, err := client.ReadLog(t.Context(), log)
		if !strings.Contains(notice, "skipped 3301 lines") || strings.Count(rest, "\n") != 1000 || !strings.HasSuffix(rest, "last\n") {
			t.Errorf("%+v: %q, then %d lines: %v", behavior, notice, strings.Count(rest, "\n"), err)
		}
	}
}

func fleet(n int) (xxljobtest.Network, []string) {
	network, addresses := xxljobtest.Network{}, make([]string, n)
	for i := range addresses {
		addresses[i] = fmt.Sprintf("http://e%03d", i)
		network[addresses[i]] = &xxljobtest.FakeExecutor{}
	}
	return network, addresses
}

func TestRouting(t *testing.T) {
	const busy = -1
	running := map[string]int{"http://e000": 2, "http://e001": 1, "http://e002": 3}
	for name, c := range map[string]struct {
		route xxljob.Route
		// state has a letter for each executor: i for idle, b for busy, d for down.
		state string
		want  int
	}{
		"round robin":                {xxljob.Route{Turn: 4}, "iii", 1},
		"round robin skips":          {xxljob.Route{Turn: 4}, "ibd", 0},
		"round robin, all busy":      {xxljob.Route{}, "bdb", busy},
		"failover":                   {xxljob.Route{Routing: model.RoutingFailover, Turn: 4}, "iii", 0},
		"failover skips":             {xxljob.Route{Routing: model.RoutingFailover}, "ddi", 2},
		"failover waits":             {xxljob.Route{Routing: model.RoutingFailover}, "dbi", busy},
		"least busy":                 {xxljob.Route{Routing: model.RoutingLeastBusy, Running: running}, "iii", 1},
		"least busy skips":           {xxljob.Route{Routing: model.RoutingLeastBusy, Running: running}, "ibi", 0},
		"broadcast":                  {xxljob.Route{Assigned: "http://e002"}, "iii", 2},
		"broadcast waits":            {xxljob.Route{Assigned: "http://e002"}, "iib", busy},
		"broadcast, executor down":   {xxljob.Route{Assigned: "http://e002"}, "iid", 0},
		"broadcast, executor is out": {xxljob.Route{Assigned: "http://gone", Turn: 1}, "iii", 1},
	} {
		network, addresses := fleet(len(c.state))
		for i, address := range addresses {
			network[address].SetBusy(0, c.state[i] == 'b')
			network[address].Behave(xxljobtest.Behavior{Down: c.state[i] == 'd'})
		}
		c.route.Executors = addresses
		got, err := new(xxljob.Router).Choose(t.Context(), xxljob.NewClient(network, xxljobtest.Token), &c.route)
		if c.want != busy && slices.Index(addresses, got.Executor) != c.want || (c.want == busy) != errors.Is(err, xxljob.ErrBusy) {
			t.Errorf("%s: %v, %v; want executor %d", name, got, err, c.want)
		}
	}
}

func TestConsistentHashMovesOnlyTheJobsOfALostExecutor(t *testing.T) {
	network, addresses := fleet(4)
	client, used := xxljob.NewClient(network, xxljobtest.Token), map[string]int{}
	for job := range int32(200) {
		choose := func(executors []string, turn uint64) string {
			got, _ := new(xxljob.Router).Choose(t.Context(), client, &xxljob.Route{Routing: model.RoutingConsistentHash, Executors: executors, JobID: job, Turn: turn})
			return got.Executor
		}
		before, after := choose(addresses, 0), choose(addresses[1:], 1)
		if used[before]++; before != addresses[0] && after != before {
			t.Errorf("job %d has moved from %s to %s", job, before, after)
		}
	}
	if len(used) != len(addresses) {
		t.Errorf("the jobs are spread as %v", used)
	}
}

func TestWrongTokenIsNotTakenForBusy(t *testing.T) {
	network, addresses := fleet(2)
	_, err := new(xxljob.Router).Choose(t.Context(), xxljob.NewClient(network, "other"), &xxljob.Route{Executors: addresses})
	if errors.Is(err, xxljob.ErrBusy) || !strings.Contains(fmt.Sprint(err), "none of 2 executors can be called; executor http://e000: the executor responded: wrong token") {
		t.Error(err)
	}
}

func TestSilentExecutorsDelayOnlyTheFirstChoice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network, addresses := fleet(30)
		for _, address := range addresses[:29] {
			network[address].Behave(xxljobtest.Behavior{Hangs: true})
		}
		router, client := new(xxljob.Router), xxljob.NewClient(network, xxljobtest.Token)
		for _, limit := range []time.Duration{6 * time.Second, 0} {
			began := time.Now()
			got, err := router.Choose(t.Context(), client, &xxljob.Route{Routing: model.RoutingFailover, Executors: addresses})
			if got.Executor != addresses[29] || time.Since(began) > limit {
				t.Errorf("%v after %s: %v", got, time.Since(began), err)
			}
		}
	})
}
