package send

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Batch is what one message to a receiver stands for.
type Batch struct {
	// Receiver has its secrets not yet expanded.
	Receiver *model.ReceiverSpec
	// Items are 1 to 2,000, oldest first; exactly one if the receiver does not group.
	Items []*model.Notification
	// Omitted counts the notifications that were dropped before these, because too many waited or the service refused them.
	Omitted int
	// Cluster is the UUID of the cluster. It may be empty.
	Cluster string
	// Base is the address of the web page, such as https://rota.example.com:7700, without a slash at its end.
	// The receiver's Link wins over it.
	Base string
	// Try counts from 1.
	Try int
	// Refusals is that of [model.Notification]. It decides how much of the content is left out.
	Refusals int
}

// with returns the batch with other items.
func (b *Batch) with(items ...*model.Notification) *Batch {
	part := *b
	part.Items = items
	return &part
}

// count returns for how many events it stands.
func (b *Batch) count() int {
	count := 0
	for _, n := range b.Items {
		count += 1 + n.Repeats
	}
	return count
}

// id is the same for two batches if they bring the same events to the same receiver.
func (b *Batch) id() string {
	parts := []string{b.Cluster, b.Receiver.Key().String()}
	for _, n := range b.Items {
		parts = append(parts, n.ID, strconv.Itoa(n.Repeats))
	}
	return digest(parts...)
}

// digest returns 32 hexadecimal digits that stand for a list of texts.
func digest(parts ...string) string {
	h := sha256.New()
	for _, part := range parts {
		fmt.Fprintf(h, "%d:%s", len(part), part)
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// page returns the address of a path of the web page; empty if the address of that is unknown.
func (b *Batch) page(path string) string {
	base := strings.TrimSuffix(strings.TrimRight(cmp.Or(b.Receiver.Link, b.Base), "/"), "/ui")
	if base == "" || b.withoutDetails() { // some chats refuse links to unknown hosts
		return ""
	}
	// These would end a link in a chat.
	return strings.NewReplacer("(", "%28", ")", "%29", "<", "%3C", ">", "%3E", "|", "%7C", " ", "%20").Replace(base + "/ui/" + path)
}

// pathOf returns the path of the page that shows most of an event.
func pathOf(e *model.Event) string {
	switch {
	case e.Problem != nil: // the overview lists the problems
	case e.RunID != "":
		return "runs/" + url.PathEscape(e.RunID)
	case e.Job != "":
		return jobPath(e)
	case e.Subject == model.AllWorkersSubject || e.Subject == model.WorkersSubject:
		return "nodes"
	case isAboutNode(e) && model.IsWorkersSubject(e.Subject):
		return "nodes?region=" + url.QueryEscape(strings.TrimPrefix(e.Subject, model.WorkersSubject))
	case isAboutNode(e):
		return "nodes/" + url.PathEscape(e.Subject)
	}
	return ""
}

func jobPath(e *model.Event) string {
	return "jobs/" + url.PathEscape(e.Namespace) + "/" + url.PathEscape(e.Job) + "/history"
}

// conditionOf returns the event of the cluster that an event is, or ends. For other events it is their name.
func conditionOf(e *model.Event) string {
	if e.Job == "" && e.Name == model.EventRecovered && len(e.Resolves) > 0 {
		return e.Resolves[0].Event
	}
	return e.Name
}

func isAboutNode(e *model.Event) bool {
	return e.Job == "" && e.Problem == nil && e.Subject != "" && conditionOf(e) != model.EventReceiverFailing
}

// topicOf names what an event is about: a job, a group of its runs, or one condition of the cluster. A recovery has the topic of its problems.
func topicOf(e *model.Event) string {
	if e.Problem != nil {
		return e.Condition().Incident()
	}
	if e.Job != "" {
		return strings.TrimSpace(e.JobKey().String() + " " + e.GroupID())
	}
	return conditionOf(e) + " " + e.Subject
}

// nodeOf returns the node of an event's attempt, if it has one.
func nodeOf(e *model.Event) string {
	if e.EventAttempt == nil {
		return ""
	}
	return e.Node
}

// severityOf returns a word that both PagerDuty and the usual routes of Alertmanager know.
func severityOf(event string) string {
	switch event {
	case model.EventFailure, model.EventMissed, model.EventNodeLost, model.EventNoLeader:
		return "critical"
	case model.EventTest:
		return "info"
	}
	return "warning"
}
