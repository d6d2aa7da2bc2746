package bench

import (
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// use is a command, or a request as "METHOD PATH BODY", and the person who sends it. A request of "github" is signed.
type use struct {
	person, what string
	// prepare runs first, and is not timed.
	prepare func(*company)
}

var uses = []use{
	{"admin", "leader", nil}, // the floor: a process that asks for nothing of the state
	{"sam", "jobs -A", nil},
	{"sam", "GET /v1/jobs?namespace=*", nil},
	{"sam", "runs -A", nil},
	{"sam", "GET /v1/runs?namespace=*", nil},
	{"sam", "run restart --node-label role=web --dry-run", nil},
	{"sam", "GET /v1/jobs/restart/nodes?node_label=role%3Dweb", nil},
	{"sam", "run restart --node web0 --param password=correct-horse -q", nil},
	{"kim", "status restart", awaitApproval},
	{"kim", "approve restart", nil},
	{"sam", `POST /v1/jobs/restart/run {"params":{"password":"correct-horse"}}`, awaitIdle},
	{"kim", "reject restart", awaitApproval},
	{"admin", "update restart --latest", startOutdatedRun},
	{"admin", "cancel restart", nil},
	{"admin", "retry failing", awaitIdle},
	{"admin", "run --node-label role=web -- /bin/echo up", awaitIdle},
	{"admin", `POST /v1/commands/plan {"args":["uptime"],"nodes":{"labels":{"role":"web"}}}`, nil},
	{"admin", "node label web0 canary=yes", nil},
	{"admin", "run load --wait", nil}, // it starts the followers in other namespaces
	{"github", "POST /v1/jobs/deploy/call {}", awaitIdle},
	{"admin", "GET /v1/health", nil},
	{"admin", "apply FILE", nil},
	{"admin", "plan FILE", nil},
	{"admin", "heal --namespace * --undone --from 1d", nil},
	{"admin", "backup save FILE.backup", removeBackup},
	{"admin", "runs -A -n 0", nil},
	{"admin", "runs -A -n 1000000", nil},
	{"admin", "runs -A --csv", nil},
	{"admin", "GET /v1/runs?namespace=*&per_page=1000", nil},
}

// TestFeatures times the self-service features, and the lists of runs, in a company of 300 jobs and in one of ten times
// that size.
func TestFeatures(t *testing.T) {
	skipIfShort(t)
	jobs := size(300, 5)
	small, large := newCompany(t, jobs), newCompany(t, 10*jobs)
	for range schedule(3) {
		for _, u := range uses {
			name, before, after := fmt.Sprintf("%s: %s", u.person, u.what), small.time(u), large.time(u)
			current.recordTime(t, fmt.Sprintf("%s: %d jobs", name, jobs), before)
			current.record(t, name+": ten times the size", after.Seconds()/before.Seconds(), factor)
		}
	}
}

func (c *company) time(u use) time.Duration {
	if u.prepare != nil {
		u.prepare(c)
	}
	start := time.Now()
	if method, rest, _ := strings.Cut(u.what, " "); method == http.MethodGet || method == http.MethodPost {
		path, body, _ := strings.Cut(rest, " ")
		c.request(u.person, method, path, body)
	} else {
		c.rota(u.person, strings.Replace(u.what, "FILE", c.file, 1))
	}
	return time.Since(start)
}

// request sends a request that must succeed.
func (c *company) request(person, method, path, body string) {
	address := strings.Replace(c.Client(0).Addr(), "http://", "https://", 1)
	req, err := http.NewRequestWithContext(c.t.Context(), method, address+path, strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	if person == "github" {
		mac := hmac.New(sha256.New, []byte(hookKey))
		mac.Write([]byte(body))
		req.Header.Set("X-Hub-Signature-256", fmt.Sprintf("sha256=%x", mac.Sum(nil)))
	} else {
		req.Header.Set("Authorization", "Bearer "+c.tokens[person])
	}
	resp, err := c.http.Do(req)
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	if text, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode/100 != 2 {
		c.t.Fatalf("%s %s: %s: %s, %v", method, path, resp.Status, text, err)
	}
}

func awaitIdle(c *company) {
	cluster.Eventually(c.t, time.Minute, "every run ends", func() error {
		active := api.RunQuery{Namespace: api.AllNamespaces, States: []string{string(model.RunPending), string(model.RunRunning)}}
		list, err := c.Client(0).FindRuns(c.t.Context(), active, api.Page{PerPage: 1}, api.Read{})
		if err == nil && len(list.Items) > 0 {
			err = fmt.Errorf("a run of job %s is %s", list.Items[0].Job, list.Items[0].State)
		}
		return err
	})
}

func awaitApproval(c *company) {
	cluster.Eventually(c.t, time.Minute, "the question", func() error {
		list, err := c.Client(0).Runs(c.t.Context(), api.RunFilter{Job: "restart"}, api.Page{PerPage: 1}, api.Read{})
		if err != nil {
			return err
		}
		run, _, err := c.Client(0).Run(c.t.Context(), list.Items[0].ID, api.Read{})
		if err == nil && run.Tasks[0].Request == nil {
			err = errors.New("it has not been asked")
		}
		return err
	})
}

// startOutdatedRun starts a run of the job "restart", and then changes the job.
func startOutdatedRun(c *company) {
	awaitIdle(c)
	c.rota("admin", "run restart -q")
	awaitApproval(c)
	job, err := c.Client(0).Job(c.t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: "restart"}, 0)
	if err != nil {
		c.t.Fatal(err)
	}
	job.Spec.Description = "changed"
	put(c.t, c.Client(0), []model.JobSpec{*job.Spec})
}

func removeBackup(c *company) { _ = os.Remove(c.file + ".backup") } // the first round has none
