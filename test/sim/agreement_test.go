package sim

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// nightMinutes is the number of minutes of a night in which the cluster is up.
const nightMinutes = 12

// disagreement is a report that contradicts the records of the processes.
type disagreement struct {
	// source is the reporter, and about the work that it has got wrong, if any.
	source string
	about  duty
	text   string
}

// observer compares the receivers, health, why and the metrics with the records of a night.
type observer struct {
	*night
	clients *clients
	scrapes scrapes
	found   []disagreement
	// chatSeen and hookSeen count the messages that were examined. alerts has the events that the webhook has open.
	chatSeen, hookSeen int
	alerts             map[workGroup]map[string]bool
}

func (o *observer) disagree(source string, about duty, format string, args ...any) {
	text := fmt.Sprintf("at %s: ", time.Now().Format(time.TimeOnly)) + fmt.Sprintf(format, args...)
	o.found = append(o.found, disagreement{source, about, text})
}

func (o *observer) client() *api.Client { return o.clients.apis[o.Leader().Name] }

// playNight plays a night, and compares the reports in each minute. Then it calls morning, which may be nil.
func playNight(t *testing.T, seed uint64, morning func(*observer)) (o *observer) {
	synctest.Test(t, func(t *testing.T) {
		n := newNight(t, seed)
		o = &observer{night: n, clients: newClients(n.Cluster), alerts: map[workGroup]map[string]bool{}}
		defer o.clients.close()
		outageAfter := 2 + n.rng.IntN(nightMinutes)
		for minute := range nightMinutes {
			n.runUntilSecond(20)
			o.scrape()
			n.act(minute)
			n.runUntilSecond(50)
			o.compare()
			if minute >= outageAfter && n.isIdle() {
				outageAfter = nightMinutes
				o.outage()
			}
		}
		if morning != nil {
			morning(o)
		}
	})
	return o
}

// outage stops all nodes for more than two minutes, and gives them time to catch up.
func (o *observer) outage() {
	for _, node := range o.Nodes() {
		node.Kill()
	}
	o.Run(135 * time.Second)
	for _, node := range o.Nodes() {
		node.Start()
	}
	o.Wait("a leader", time.Minute, o.settled)
	o.scrape()
	for _, job := range nightJobNames { // the morning may make up their times before the next comparison
		o.scrapes.lastTrouble[job] = time.Now()
	}
}

func (o *observer) compare() {
	all := o.works()
	open := openWork(all)
	o.compareWebhook(all, open)
	o.compareChat(all)
	health, err := o.client().ClusterHealth(context.Background(), api.HealthQuery{})
	if err != nil {
		o.t.Fatal(err)
	}
	page := o.scrape()
	for _, job := range nightJobNames {
		var groups []duty
		for _, group := range slices.SortedFunc(maps.Keys(open), func(a, b workGroup) int { return strings.Compare(a.params, b.params) }) {
			if group.job == job {
				groups = append(groups, open[group])
			}
		}
		o.compareHealth(job, groups, &health)
		o.compareWhy(job, groups, undoneTimes(all, job))
		o.compareMetrics(job, groups, undoneTimes(all, job), page)
	}
}

// hookMessage holds the fields of a webhook's message that the comparison needs.
type hookMessage struct {
	Event, Job, Fix string
	Group           struct{ Params map[string]string }
	Resolves        []struct{ Event string }
}

// compareWebhook requires that exactly the groups with open work have an open alert, and that a recovery of a scheduled
// job names the command for the work that is left.
func (o *observer) compareWebhook(all []duty, open map[workGroup]duty) {
	messages := o.hook.Messages()
	for _, message := range messages[o.hookSeen:] {
		var m hookMessage
		if err := json.Unmarshal(message.Body, &m); err != nil {
			o.t.Fatal(err)
		}
		group := workGroup{job: m.Job}
		for name, value := range m.Group.Params {
			group.params = name + "=" + value
		}
		if o.alerts[group] == nil {
			o.alerts[group] = map[string]bool{}
		}
		if m.Event == model.EventFailure || m.Event == model.EventMissed {
			o.alerts[group][m.Event] = true
		}
		for _, r := range m.Resolves {
			delete(o.alerts[group], r.Event)
		}
		undone := slices.DeleteFunc(undoneTimes(all, m.Job), func(w duty) bool { return w.workGroup != group && group.params != "" || w.at.After(message.At) })
		if m.Event == model.EventRecovered && len(undone) > 0 && m.Fix == "" && !o.repaired.Load() {
			o.disagree("message", undone[len(undone)-1], "the recovery names no command: %s", message.Body)
		}
	}
	o.hookSeen = len(messages)
	for group, w := range open {
		if len(o.alerts[group])+len(o.alerts[workGroup{job: group.job}]) == 0 {
			o.disagree("receiver", w, "no alert is open for %v", w)
		}
	}
	for group, events := range o.alerts {
		isCovered := func(other workGroup) bool { return other == group || other.job == group.job && group.params == "" }
		if len(events) > 0 && !slices.ContainsFunc(slices.Collect(maps.Keys(open)), isCovered) {
			o.disagree("receiver", duty{}, "the alerts %v of %v are open, but its latest work is done", events, group)
		}
	}
}

// claimsRecovery matches the statement that a scheduled job has recovered.
var claimsRecovery = regexp.MustCompile(`(backup|sync)( \([a-z=]+\))? (recovered|[^\n]*has recovered since)`)

// compareChat requires that no message calls a job recovered while its times are undone, or mentions a job whose retries succeed.
func (o *observer) compareChat(all []duty) {
	texts := o.chat.Texts()
	for _, text := range texts[o.chatSeen:] {
		if match := claimsRecovery.FindStringSubmatch(text); match != nil && !o.repaired.Load() {
			if undone := undoneTimes(all, match[1]); len(undone) > 0 {
				o.disagree("message", undone[len(undone)-1], "the chat says:\n%s", text)
			}
		}
		if strings.Contains(text, "flaky") && len(undoneTimes(all, "flaky")) == 0 && !o.repaired.Load() {
			o.disagree("message", duty{}, "the chat mentions a job whose work is done:\n%s", text)
		}
	}
	o.chatSeen = len(texts)
}

func (o *observer) compareHealth(job string, open []duty, health *api.ClusterHealth) {
	var texts []string
	for _, f := range health.Findings {
		for _, p := range f.Problems {
			if p.Job == job && p.Severity == model.SeverityDegraded && (p.Kind == model.ProblemJobFailing || p.Kind == model.ProblemJobMissed) {
				texts = append(texts, p.Text)
			}
		}
	}
	isNamed := func(w duty) bool { return strings.Contains(strings.Join(texts, "\n"), w.params) }
	switch {
	case len(open) == 0 && len(texts) > 0:
		o.disagree("health", duty{}, "the latest work of %s is done, but health says %q", job, texts)
	case len(open) > 0 && len(texts) == 0:
		o.disagree("health", open[0], "health has no problem for %v", open[0])
	case len(open) > 0 && !slices.ContainsFunc(open, isNamed):
		o.disagree("wording", open[0], "health does not name the params of %v: %q", open[0], texts)
	}
}

// compareWhy requires that the explanation names an open group, and the first undone time.
func (o *observer) compareWhy(job string, open, undone []duty) {
	why, err := o.client().WhyJob(context.Background(), jobNamed(job), "", "UTC")
	if err != nil {
		o.t.Fatal(err)
	}
	text := strings.Join(why.Lines, "\n")
	if len(open) > 0 && !slices.ContainsFunc(open, func(w duty) bool { return strings.Contains(text, w.params) }) {
		o.disagree("why", open[0], "the explanation does not name %v:\n%s", open[0], text)
	}
	if len(undone) == 0 {
		if strings.Contains(text, "Not done") {
			o.disagree("why", duty{}, "all work of %s is done, but the explanation says:\n%s", job, text)
		}
		return
	}
	first := undone[0].at.UTC().Format(time.RFC3339)
	isOnlyFailure := len(undone) == 1 && undone[0].state == workFailed && strings.Contains(text, first) && strings.Contains(text, "rota retry")
	if !strings.Contains(text, "--from "+first) && !isOnlyFailure {
		o.disagree("why", undone[0], "the explanation has no command for %v:\n%s", undone[0], text)
	}
	if count := fmt.Sprintf("Not done: %d scheduled times", len(undone)); len(undone) > 1 && !strings.Contains(text, count) {
		o.disagree("wording", undone[0], "the explanation does not say %q:\n%s", count, text)
	}
}

// makeUp repairs the jobs, and makes up the night with one request. Each time must then have succeeded exactly once.
func makeUp(o *observer) {
	o.repaired.Store(true)
	o.cancelOlderThan(0)
	o.runUntilSecond(20)
	undone := slices.DeleteFunc(o.works(), func(w duty) bool { return !w.scheduled || !w.isUndone() })
	request := api.BackfillOptions{Period: api.Period{From: o.began.Format(time.RFC3339)}}
	for _, want := range []int{len(undone), 0} {
		done, err := o.client().HealUndone(context.Background(), api.Selection{Namespace: model.DefaultNamespace}, "", request)
		if err != nil || done.Queued != want {
			o.t.Fatalf("the heal has queued %d times, want %d: %v", done.Queued, want, err)
		}
	}
	o.runUntilSecond(50)
	for _, w := range o.works() {
		if w.scheduled && w.successes != 1 {
			o.disagree("heal", w, "%v has succeeded %d times", w, w.successes)
		}
	}
	o.compare()
}

// TestReportsAgreeOnUndoneWork checks that the receivers, health, why and the shipped Prometheus rules agree with the
// records of the processes, and that no message calls undone work done. ROTA_SIM_SEEDS sets the number of nights, and
// ROTA_SIM_SEED selects one.
//
//rota:suite long
func TestReportsAgreeOnUndoneWork(t *testing.T) {
	forEachSeed(t, 3, func(t *testing.T, seed uint64) {
		o := playNight(t, seed, makeUp)
		for _, d := range o.found {
			t.Errorf("%s: %s", d.source, d.text)
		}
		t.Run("rules", func(t *testing.T) {
			if out := o.scrapes.testRules(t); out != "" {
				t.Error(out)
			}
		})
	})
}
