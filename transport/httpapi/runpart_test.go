package httpapi

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// runShard places a shard on a node, and reports a result unless outcome is empty.
func (w *world) runShard(run, task string, shard, node int, outcome string) {
	w.t.Helper()
	id := fmt.Sprint("id-", node)
	ref := w.store.Read().Shard(run, task, shard).Ref()
	w.must(model.OpArmShards, &fsm.ArmShards{At: start, Placements: []fsm.Placement{{AttemptRef: ref, Node: id, Incarnation: 1}}})
	report := fsm.AttemptReport{AttemptRef: w.store.Read().Shard(run, task, shard).Ref(), Kind: fsm.ReportStarted, StartedAt: start}
	if outcome != "" {
		report.Kind, report.EndedAt, report.Outcome = fsm.ReportEnded, start+model.Time(shard+1)*1e9, outcome
	}
	w.must(model.OpReportAttempts, &fsm.ReportAttempts{At: start, Node: id, Incarnation: 1, Reports: []fsm.AttemptReport{report}})
}

// listed describes the tasks and shards in the response to a query, such as "a:0,1 b:".
func (w *world) listed(id, query string) string {
	w.t.Helper()
	run := get[api.Run](w, "/v1/runs/"+id+"?"+query)
	var words []string
	for _, task := range run.Tasks {
		var shards []string
		for _, s := range task.Items {
			shards = append(shards, fmt.Sprint(s.Index))
		}
		words = append(words, task.Name+":"+strings.Join(shards, ","))
	}
	if run.Partial {
		words = append(words, "partial")
	}
	return strings.Join(words, " ")
}

// startChain starts a run of the tasks a, b, c and d, which follow each other. b has three shards.
func startChain(w *world) string {
	job := spec("chain", "a", "b", "c", "d")
	for i := range job.Tasks[1:] {
		job.Tasks[i+1].DependsOn = []string{job.Tasks[i].Name}
	}
	job.Tasks[1].Shards = &model.Shards{Count: 3}
	w.node(1)
	w.putJob(job, 0)
	return w.manual("chain", 1)
}

func TestPartsOfARun(t *testing.T) {
	w := newWorld(t)
	id := startChain(w)
	w.runShard(id, "a", 0, 1, model.AttemptSucceeded)
	early := w.store.Index()
	w.runShard(id, "b", 0, 1, model.AttemptSucceeded)
	w.runShard(id, "b", 1, 1, "")
	late := w.store.Index()
	for query, want := range map[string]string{
		"":                                  "a:0 b:0,1,2 c: d:",
		"task=b":                            "b:0,1,2 partial",
		"task=b&shard=0":                    "b:0 partial",
		"state=succeeded":                   "a:0 b:0 c: d: partial",
		"node=n1":                           "a:0 b:0,1 c: d: partial",
		"limit=2":                           "a:0 b:0 c: d: partial",
		"limit=4&summary":                   "a:0 b:0,1,2 c: d:",
		"task=other":                        "partial",
		"until_end":                         "partial",
		fmt.Sprint("changed_since=", early): "b:0,1,2 partial",
		fmt.Sprint("changed_since=", late):  "b:1,2 partial",
		fmt.Sprint("task=d&changed_since=", late): "d: partial",
	} {
		if got := w.listed(id, query); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
	for _, query := range []string{"shard=-1", "changed_since=x", "until_end=maybe", "state=done", "limit=-1", "changed_since=1&limit=1", "changed_since=1&summary"} {
		wantError(t, w.call("GET", "/v1/runs/"+id+"?"+query, nil), http.StatusBadRequest, api.CodeBadRequest)
	}
}

func TestChangesIncludeTheShardsThatAreExplained(t *testing.T) {
	w := newWorld(t)
	job := spec("large")
	job.Tasks[0].Shards = &model.Shards{Count: 150}
	w.node(1)
	w.putJob(job, 0)
	id := w.manual("large", 1)
	w.runShard(id, "main", 0, 1, model.AttemptSucceeded)
	shards := get[api.Run](w, fmt.Sprint("/v1/runs/", id, "?changed_since=", w.store.Index())).Tasks[0].Items
	if len(shards) != 100 || shards[0].Index != 1 || shards[99].Index != 100 {
		t.Errorf("%d shards are listed, want the shards 1 to 100", len(shards))
	}
}

func TestReadWaitsUntilTheEndOfARun(t *testing.T) {
	w := newWorld(t)
	id := startChain(w)
	w.runShard(id, "a", 0, 1, model.AttemptSucceeded)
	waiting := w.background("GET", "/v1/runs/"+id+"?until_end&index=1&wait=1m")
	w.blocked(1)
	for shard := range 3 {
		w.runShard(id, "b", shard, 1, model.AttemptSucceeded)
	}
	w.runShard(id, "c", 0, 1, model.AttemptFailed)
	if run := answer[api.Run](t, within(t, "the response", waiting), http.StatusOK); run.State != model.RunFailed || run.Partial {
		t.Errorf("the run is %s, partial: %t", run.State, run.Partial)
	}
	if got := w.listed(id, fmt.Sprint("changed_since=", w.store.Index())); got != "a:0 b:0,1,2 c:0 d:" {
		t.Errorf("the ended run has %q", got)
	}
}

func TestPartsOfARunAreShownOnlyToItsNamespace(t *testing.T) {
	w := newTwoTeams(t)
	for _, query := range []string{"until_end", "changed_since=1", "task=main&shard=0", "summary", "limit=1&slowest"} {
		own, other := w.as("reader", "GET", "/v1/runs/"+w.own+"?"+query, nil), w.as("reader", "GET", "/v1/runs/"+w.other+"?"+query, nil)
		if own.Code != http.StatusOK || other.Code != http.StatusNotFound {
			t.Errorf("%s: status %d for its own run, and %d for another", query, own.Code, other.Code)
		}
	}
}

func TestSummaryDescribesTheOmittedShards(t *testing.T) {
	const shards = 60
	w := newWorld(t)
	job := spec("large")
	job.Tasks[0].Shards = &model.Shards{Count: shards}
	w.node(1)
	w.node(2)
	w.putJob(job, 0)
	id := w.manual("large", 1)
	for i := range shards {
		outcome := model.AttemptSucceeded
		if i == shards-1 {
			outcome = model.AttemptFailed
		}
		w.runShard(id, "main", i, 1+i%2, outcome)
	}
	whole, part := get[api.Run](w, "/v1/runs/"+id), get[api.Run](w, "/v1/runs/"+id+"?summary")
	task := part.Tasks[0]
	if diff := cmp.Diff(whole.Tasks[0].Summarize(), task.Summary); diff != "" || task.Summary.Durations.Slowest.Index != shards-2 {
		t.Errorf("summary %+v: %s", task.Summary, diff)
	}
	if !part.Partial || len(task.Items) != api.ListedShards+1 || task.Items[api.ListedShards].State != model.ShardFailed {
		t.Errorf("%d shards are listed, partial: %t", len(task.Items), part.Partial)
	}
	if got := w.listed(id, "state=succeeded&slowest&limit=2"); got != "main:57,58 partial" {
		t.Errorf("the slowest shards are %q", got)
	}
	for _, filter := range []string{"shard=50", "slowest&limit=5", "slowest&limit=30", "node=n1&limit=15"} {
		if got, want := w.listed(id, "summary&"+filter), w.listed(id, filter); got != want {
			t.Errorf("summary&%s: got %q, want %q", filter, got, want)
		}
		if diff := cmp.Diff(task.Summary, get[api.Run](w, "/v1/runs/"+id+"?summary&"+filter).Tasks[0].Summary); diff != "" {
			t.Errorf("%s changes the summary: %s", filter, diff)
		}
	}
	if got := get[api.Run](w, "/v1/runs/"+id+"?summary&node=n1").Tasks[0].Items; len(got) != api.ListedShards {
		t.Errorf("%d shards of one node are listed", len(got))
	}
}
