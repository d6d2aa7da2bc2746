package e2e

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// question asks for something that is stored, through the API, by the command line, or
// both. Of the answer the fields in moving may change while the cluster goes on.
type question struct {
	path   string
	args   []string
	moving []string
}

// questions ask for all that is in the estate now.
func (e *estate) questions() []question {
	e.t.Helper()
	all := "?namespace=*&per_page=10000"
	list := []question{
		{"/v1/jobs" + all, []string{"jobs", "--namespace", "*", "-n", "0"}, jobProgress},
		{"/v1/runs" + all, []string{"runs", "--namespace", "*", "-n", "0"}, nil},
		{"/v1/pools", []string{"pools"}, []string{"modify_index"}},
		{"/v1/settings", []string{"settings"}, []string{"format", "measured_timings"}},
		{"/v1/autoscale", []string{"autoscale"}, nil},
		{"/v1/notifications" + all, []string{"notifications", "-n", "0"}, []string{"tries", "next_at", "last_error", "modify_index"}},
		{"/v1/nodes", []string{"nodes"}, []string{
			"incarnation", "version", "format", "leader", "health", "gossip", "running", "armed", "load", "measured", "modify_index",
			"applied_index", "clock_offset", "last_contact", "lease_until", "jobs",
			"status", // follows the health; the stored status is set_status
		}},
	}
	if e.release.extended() {
		list = append(list, extendedQuestions...)
	}
	if e.archived != "" {
		list = append(list, e.aboutRun(e.archived)...)
	}
	client, page := e.c.Leader().Client(), api.Page{PerPage: 10_000}
	jobs, err := client.Jobs(e.t.Context(), api.AllNamespaces, page, api.Read{})
	runs, runsErr := client.Runs(e.t.Context(), api.RunFilter{Namespace: api.AllNamespaces}, page, api.Read{})
	if err := errors.Join(err, runsErr); err != nil {
		e.t.Fatal(err)
	}
	for i := range jobs.Items {
		list = append(list, e.aboutJob(&jobs.Items[i])...)
	}
	for i := range runs.Items {
		if r := &runs.Items[i]; r.State.Ended() && !e.ofLoad(r.JobKey()) {
			list = append(list, e.aboutRun(r.ID)...)
		}
	}
	return list
}

// ofLoad reports whether a job is one of those that are due all the time.
func (e *estate) ofLoad(key model.JobKey) bool { _, ok := e.load.since[key]; return ok }

// jobProgress are the fields of a job that change with each of its runs.
var jobProgress = []string{"next", "last_run", "last_ended", "running", "waiting", "stats"}

// busy jobs have runs meanwhile.
var busy = []string{"talk", "slices", "placed", "failing", "trial", workerJob}

// aboutJob asks for each version of a job, and for its ledger.
func (e *estate) aboutJob(job *api.Job) []question {
	path, in := "/v1/jobs/"+job.Name, "?namespace="+url.QueryEscape(job.Namespace)
	var moving []string
	if e.ofLoad(job.Key()) || slices.Contains(busy, job.Name) {
		moving = jobProgress
	}
	list := []question{{path + "/fires" + in + "&per_page=10000", []string{"fires", job.Name, "--namespace", job.Namespace, "-n", "0"}, nil}}
	for v := range job.Version {
		version := strconv.FormatUint(v+1, 10)
		moving := moving
		if v+1 < job.Version { // the released program showed these of the current one
			moving = append(slices.Clone(moving), "version", "updated_at", "next", "description", "labels", "schedules")
		}
		list = append(list, question{path + in + "&version=" + version, []string{"job", job.Name, "--namespace", job.Namespace, "--version", version}, moving})
	}
	return list
}

// memory is what an estate said of itself.
type memory struct {
	e         *estate
	questions []question
	said      answers
}

func (e *estate) remember() *memory {
	e.t.Helper()
	m := &memory{e: e, questions: e.questions()}
	var err error
	if m.said, err = e.ask(m.questions, e.c.Leader(), e.released); err != nil {
		e.t.Fatal(err)
	}
	e.t.Logf("%d questions are asked before and after", len(m.questions))
	return m
}

// check asks every node, by the new command line too, whether everything is as it was.
func (m *memory) check() {
	m.e.t.Helper()
	for _, n := range m.e.c.Nodes {
		cluster.Eventually(m.e.t, settleWithin, n.Name+" to know everything", func() error {
			now, err := m.e.ask(m.questions, n, cluster.Binary(m.e.t))
			if err != nil {
				return err
			}
			for i, q := range m.questions {
				if err := kept(q, m.said.api[i], now.api[i]); err != nil {
					return fmt.Errorf("GET %s: %w", q.path, err)
				}
				if err := kept(q, m.said.cli[i], now.cli[i]); err != nil {
					return fmt.Errorf("rota %s: %w", strings.Join(q.args, " "), err)
				}
			}
			return nil
		})
	}
}

// aboutRun asks for a run with its attempts, and for what each shard has printed.
func (e *estate) aboutRun(id string) []question {
	e.t.Helper()
	run, _, err := e.c.Leader().Client().Run(e.t.Context(), id, api.Read{})
	if err != nil {
		e.t.Fatal(err)
	}
	list := []question{{"/v1/runs/" + id, []string{"status", id}, nil}, {"", []string{"logs", id}, nil}}
	for i := range run.Tasks {
		for _, s := range run.Tasks[i].Items {
			list = append(list, question{fmt.Sprintf("/v1/runs/%s/logs?task=%s&shard=%d", id, s.Task, s.Index), nil, nil})
		}
	}
	return list
}

// hostMarks matches what names the hosts in the output of the per_node task "nodes". Earlier versions print a title for each
// shard, and this one prints a label before each line. The API's answers are compared for each shard.
var hostMarks = regexp.MustCompile(`(?m)^==> nodes\b.*\n|^\w+ +\| `)

// answers are what a node and a command line say to questions: decoded JSON, or text.
type answers struct{ api, cli []any }

func (e *estate) ask(questions []question, n *cluster.Node, program string) (answers, error) {
	var a answers
	for _, q := range questions {
		var said, printed any
		if q.path != "" {
			text, err := n.Get(e.t.Context(), q.path)
			if err != nil {
				return a, err
			}
			said = decoded(text)
		}
		if q.args != nil {
			r := e.c.CLIOf(program, n, append([]string{"-o", "json"}, q.args...)...)
			if r.Code != 0 {
				return a, fmt.Errorf("rota %s: exit code %d: %s", strings.Join(q.args, " "), r.Code, r.Stderr)
			}
			printed = decoded([]byte(hostMarks.ReplaceAllString(r.Stdout, "")))
		}
		a.api, a.cli = append(a.api, said), append(a.cli, printed)
	}
	return a, nil
}

func get(address string) ([]byte, error) {
	resp, err := http.Get(address)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("GET %s: %s: %s", address, resp.Status, body)
	}
	return body, err
}

// decoded returns what JSON says, with numbers as they stand there, or else the text.
func decoded(text []byte) any {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil || d.More() {
		return string(text)
	}
	return v
}

// kept returns what an answer lacks of the one before, nil if nothing. Fields and
// elements of lists may have been added.
func kept(q question, before, after any) error {
	switch b := before.(type) {
	case map[string]any:
		a, _ := after.(map[string]any)
		for name, value := range b {
			// The ID of a group of failures is not stored. Each version derives it from its own rule for grouping.
			if name == "index" || name == "failure_group" || slices.Contains(q.moving, name) {
				continue
			}
			err := kept(q, value, a[name])
			if list, ok := value.([]any); ok && name == "items" {
				err = allKept(q, list, a[name])
			}
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		return nil
	case []any:
		a, _ := after.([]any)
		if len(a) != len(b) {
			return fmt.Errorf("%d elements were %d", len(a), len(b))
		}
		for i := range b {
			if err := kept(q, b[i], a[i]); err != nil {
				return fmt.Errorf("%d: %w", i, err)
			}
		}
		return nil
	}
	if before != after {
		return fmt.Errorf("it was %#v and is %#v", before, after)
	}
	return nil
}

// allKept looks for each element of a listing, in which there may be new ones.
func allKept(q question, before []any, after any) error {
	a, _ := after.([]any)
	for _, b := range before {
		if !settled(b) {
			continue
		}
		var why error
		if !slices.ContainsFunc(a, func(now any) bool {
			err := kept(q, b, now)
			why = errors.Join(why, err)
			return err == nil
		}) {
			return fmt.Errorf("none of %d is %v:\n%.2000s", len(a), b, fmt.Sprint(why))
		}
	}
	return nil
}

// settled reports whether a run has ended, or a fire has its outcome. What is neither
// counts as settled.
func settled(element any) bool {
	m, _ := element.(map[string]any)
	return m["outcome"] != "" && m["state"] != string(model.RunPending) && m["state"] != string(model.RunRunning)
}
