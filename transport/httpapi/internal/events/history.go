package events

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// historyFilter selects events of the history. Empty fields select everything.
type historyFilter struct {
	since                model.Time
	kinds                []string
	node, namespace, job string
}

func historyFilterOf(q url.Values, now model.Time) (historyFilter, error) {
	since, badSince := decode.SinceOf(q, now)
	kinds, badKinds := decode.ChoicesOf(q, "kinds", model.ClusterEventKinds()...)
	namespace, badNamespace := decode.NamespaceFilter(q)
	if namespace == decode.EveryNamespace || q.Get("namespace")+q.Get("job") == "" {
		namespace = ""
	}
	return historyFilter{since: since, kinds: kinds, node: q.Get("node"), namespace: namespace, job: q.Get("job")}, cmp.Or(badSince, badKinds, badNamespace)
}

func (f *historyFilter) matches(e *model.ClusterEvent) bool {
	ofKind := len(f.kinds) == 0 || slices.Contains(f.kinds, e.Kind)
	ofNode := f.node == "" || e.Names(f.node)
	ofJob := (f.namespace == "" || e.Namespace == f.namespace) && (f.job == "" || e.Job == f.job)
	return e.At >= f.since && ofKind && ofNode && ofJob
}

// ListHistory serves GET /v1/cluster-events.
func (a *API) ListHistory(r *http.Request) (pipeline.Reader, error) {
	page, before, badPage := decode.SeqPageOf(r.URL.Query())
	filter, badFilter := historyFilterOf(r.URL.Query(), a.Clock())
	return func(v pipeline.Views) (pipeline.Reply, error) {
		var rows []model.ClusterEvent
		var newest uint64
		for e := range v.Watch.ClusterEvents() {
			if len(rows) > page.Size {
				break
			}
			if e.Seq < before && filter.matches(e) {
				row := *e
				row.Text = describe(e)
				rows, newest = append(rows, row), max(newest, e.ModifyIndex)
			}
		}
		list := decode.ListOf(rows, page, v.Index(), func(e *model.ClusterEvent) []string { return []string{strconv.FormatUint(e.Seq, 10)} })
		reach := decode.Reach(list, filter.since, func(e *model.ClusterEvent) model.Time { return e.At })
		list.Incomplete = a.Lookup.State(v.Now).MissingEvents(reach, filter.namespace)
		return pipeline.Reply{Body: list, Newest: newest, Dated: true}, nil
	}, cmp.Or(badPage, badFilter)
}

// sentences has the text of each kind of event whose text is not stored, or is hidden from the caller.
var sentences = map[string]string{
	model.ClusterEventLeaderElected:     "{nodes} was elected leader",
	model.ClusterEventLeaderTransferred: "the leadership was transferred to {nodes}",
	model.ClusterEventNodeJoined:        "{nodes} joined the cluster",
	model.ClusterEventNodeLost:          "the leader lost contact with {nodes}",
	model.ClusterEventNodeStopped:       "{nodes} shut down",
	model.ClusterEventNodeBack:          "the leader is in contact with {nodes} again",
	model.ClusterEventNodeLeft:          "{nodes} left the cluster",
	model.ClusterEventAgentRestarted:    "{nodes} restarted after an orderly stop",
	model.ClusterEventAgentCrashed:      "{nodes} restarted after a crash, a kill or a power cut",
	model.ClusterEventVersionChanged:    "{nodes} changed from version {from} to {to}",
	model.ClusterEventFormatRaised:      "the log format was raised from {from} to {to}",
	model.ClusterEventClockSet:          "cluster time was set; it was {from} before",
	model.ClusterEventBackupRestored:    "the backup of {from} was restored",
	model.ClusterEventProblemStarted:    "a problem of the cluster started: {problem}",
	model.ClusterEventProblemEnded:      "a problem of the cluster ended: {problem}",
}

func describe(e *model.ClusterEvent) string {
	if e.Kind == model.ClusterEventCallRefused {
		return describeRefusedCall(e)
	}
	if e.Text != "" {
		return e.Text
	}
	sentence, nodes := sentences[e.Kind], e.Node
	if e.IsLeaderChange() && e.From != "" {
		sentence += "; the previous leader was {from}"
	}
	if e.More == 1 && len(e.MoreNodes) == 1 {
		nodes += " and " + e.MoreNodes[0]
	} else if e.More > 0 {
		nodes += fmt.Sprintf(" and %d other workers", e.More)
	}
	return strings.NewReplacer("{nodes}", nodes, "{from}", e.From, "{to}", e.To, "{problem}", e.Problem).Replace(sentence)
}

func describeRefusedCall(e *model.ClusterEvent) string {
	text := "a call to job " + model.JobKey{Namespace: e.Namespace, Name: e.Job}.String()
	if e.Subject != "" {
		text += " for " + e.Subject
	}
	text += " started no run"
	if e.More > 0 {
		text += fmt.Sprintf(" (%d times)", e.More+1)
	}
	return text + ": " + e.Text
}
