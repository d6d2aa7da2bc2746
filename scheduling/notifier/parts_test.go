package notifier

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

// behindFirewall applies a receiver whose requests get an error status if blocks returns true for their body.
func (r *rig) behindFirewall(kind string, status int, blocks func(body string) bool) *service {
	s := &service{Service: sendtest.New(kind, sendtest.Options{})}
	s.web = r.receiver("firewall.test", func(w http.ResponseWriter, req *http.Request) {
		body, _ := io.ReadAll(req.Body)
		if blocks(string(body)) {
			http.Error(w, "blocked", status)
			return
		}
		req.Body = io.NopCloser(strings.NewReader(string(body)))
		s.ServeHTTP(w, req)
	})
	s.spec = model.ReceiverSpec{Name: "ops", Kind: kind, URL: model.Secret("http://firewall.test" + s.Path()), GroupFor: model.Duration(time.Minute)}
	s.spec.Complete(model.DefaultNamespace)
	r.putReceiver(s.spec)
	return s
}

func TestUnknownErrorBlocksOnlyItsJob(t *testing.T) {
	for kind, status := range map[string]int{model.ReceiverWebhook: 403, model.ReceiverSlack: 400, model.ReceiverDingTalk: 500} {
		bubble(t, func(r *rig) {
			var fixed atomic.Bool
			s := r.behindFirewall(kind, status, func(body string) bool {
				return !fixed.Load() && strings.Contains(body, "poison")
			})
			for _, job := range []string{"first", "poison", "third"} {
				r.job(job)
				r.end(job)
			}
			defer r.lead()()
			r.after(time.Hour)
			r.finish("poison", model.AttemptSucceeded)
			r.job("later")
			r.end("later")
			r.after(2 * time.Minute)
			if stats := r.stats(); stats.Delivered != 3 || stats.Pending != 2 {
				t.Fatalf("%s: %+v", kind, stats)
			}
			fixed.Store(true)
			r.after(time.Hour)
			if texts := s.Texts(); r.stats().Delivered != 5 || !strings.Contains(texts[len(texts)-1], "recovered") {
				t.Errorf("%s: %+v, %q", kind, r.stats(), texts)
			}
		})
	}
}

func TestUnknownErrorShortensMessage(t *testing.T) {
	bubble(t, func(r *rig) {
		s := r.behindFirewall(model.ReceiverSlack, 403, func(body string) bool { return strings.Contains(body, "full") })
		defer r.lead()()
		r.job("a")
		r.end("a")
		r.after(time.Minute)
		r.wantTexts(s, "exit code 7")
	})
}

func TestSplittingDoesNotFloodAFailingService(t *testing.T) {
	bubble(t, func(r *rig) {
		var fixed atomic.Bool
		s := r.behindFirewall(model.ReceiverSlack, 500, func(string) bool { return !fixed.Load() })
		for i := range 50 {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		defer r.lead()()
		if r.after(time.Hour); len(s.web.requests()) > 30 {
			t.Errorf("%d requests in an hour", len(s.web.requests()))
		}
		fixed.Store(true)
		r.after(15 * time.Minute)
		if texts := strings.Join(s.Texts(), "\n"); r.stats().Delivered != 50 || strings.Contains(texts, "left out") {
			t.Errorf("%+v:\n%s", r.stats(), texts)
		}
	})
}

func TestRejectedAlertDoesNotEndOtherAlerts(t *testing.T) {
	bubble(t, func(r *rig) {
		s := r.refusingService(model.ReceiverAlertmanager, "poison")
		for _, job := range []string{"first", "poison", "third"} {
			r.job(job)
			r.end(job)
		}
		defer r.lead()()
		if r.after(10 * time.Minute); len(s.Open()) != 2 {
			t.Errorf("Alertmanager has %q", s.Open())
		}
	})
}

func TestTriggerDoesNotOvertakeResolveOfItsIncident(t *testing.T) {
	queue := []*model.Notification{
		{Seq: 1, Part: 1, NextAt: 100, Event: model.Event{Job: "a", Resolves: []model.Resolved{{Incident: "burst"}}}},
		{Seq: 2, NextAt: 5, Incident: "burst", Event: model.Event{Job: "b"}},
		{Seq: 3, NextAt: 5, Incident: "other", Event: model.Event{Job: "c"}},
	}
	var sendable []uint64
	for _, n := range slices.Concat(sendableParts(slices.Values(queue))...) {
		sendable = append(sendable, n.Seq)
	}
	if slices.Sort(sendable); !slices.Equal(sendable, []uint64{1, 3}) {
		t.Errorf("sendable notifications: %v, want 1 and 3", sendable)
	}
}

func TestHealthyHalfDoesNotWaitForStuckParts(t *testing.T) {
	for _, stuck := range []int{1, 3, 8} {
		bubble(t, func(r *rig) {
			r.behindFirewall(model.ReceiverSlack, 403, func(body string) bool { return strings.Contains(body, "poison") })
			defer r.lead()()
			for i := range stuck {
				r.job(fmt.Sprint("poison", i))
				r.end(fmt.Sprint("poison", i))
			}
			r.after(3 * time.Hour)
			for _, job := range []string{"poisonx", "good"} {
				r.job(job)
				r.end(job)
			}
			if r.after(7 * time.Minute); r.stats().Delivered != 1 {
				t.Errorf("behind %d stuck parts: %+v", stuck, r.stats())
			}
		})
	}
}

func TestPartsAreRejoinedAfterAnOutage(t *testing.T) {
	outage := 120
	if testing.Short() {
		outage = 30
	}
	for _, minutes := range []int{outage, outage + 1, outage + 2} { // the outage ends at each stage of a split
		bubble(t, func(r *rig) {
			var fixed atomic.Bool
			s := r.behindFirewall(model.ReceiverSlack, 500, func(string) bool { return !fixed.Load() })
			defer r.lead()()
			for i := range minutes {
				r.job(fmt.Sprint("j", i))
				r.end(fmt.Sprint("j", i))
				r.after(time.Minute)
			}
			fixed.Store(true)
			if r.after(4 * time.Minute); r.stats().Pending != 0 || len(s.Texts()) > 6 {
				t.Errorf("%d messages after %d minutes: %+v", len(s.Texts()), minutes, r.stats())
			}
		})
	}
}

func TestReceiverFailingStaysOpenWhileAMessageIsStuck(t *testing.T) {
	bubble(t, func(r *rig) {
		var fixed atomic.Bool
		r.behindFirewall(model.ReceiverSlack, 403, func(body string) bool { return !fixed.Load() && strings.Contains(body, "poison") })
		chat := r.service("chat", model.ReceiverSlack, func(s *model.ReceiverSpec) {
			s.On = []string{model.EventReceiverFailing, model.EventRecovered}
		})
		defer r.lead()()
		r.job("poison")
		r.end("poison")
		for i := range 4 {
			r.after(30 * time.Minute)
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		if texts := chat.Texts(); len(texts) != 1 {
			t.Fatalf("while the message is stuck: %q", texts)
		}
		fixed.Store(true)
		r.after(20 * time.Minute)
		if texts := chat.Texts(); len(texts) != 2 || !strings.Contains(texts[1], "no longer fails") {
			t.Errorf("after its delivery: %q", texts)
		}
	})
}

func TestSeveralRejectedAlertsDoNotEndOtherAlerts(t *testing.T) {
	bubble(t, func(r *rig) {
		s := r.refusingService(model.ReceiverAlertmanager, "poison")
		for _, job := range []string{"a", "apoison", "b", "zpoison"} {
			r.job(job)
			r.end(job)
		}
		defer r.lead()()
		if r.after(10 * time.Minute); len(s.Open()) != 2 {
			t.Errorf("Alertmanager has %q", s.Open())
		}
	})
}

func TestRejectedRepetitionIsBoundedAndReachesEveryChunk(t *testing.T) {
	bubble(t, func(r *rig) {
		s := r.behindFirewall(model.ReceiverAlertmanager, 400, func(body string) bool { return strings.Contains(body, "poison") })
		m := &message{receiver: &model.Receiver{Spec: s.spec}}
		for _, job := range append(slices.Repeat([]string{"poison"}, fsm.MaxReceiverNotifications), "good") {
			m.items = append(m.items, &model.Notification{Incident: job, Event: model.Event{Name: model.EventFailure, Job: job}})
		}
		d := &dispatcher{
			Notifier: r.notifier(), lanes: map[lane]bool{}, busy: map[model.JobKey]int{}, turnOf: map[model.JobKey]uint64{},
			outcomes: make(chan *message, 1),
		}
		d.start(r.t.Context(), m)
		d.tries.Wait()
		if requests := len(s.web.requests()); m.err == nil || len(s.Open()) != 1 || requests != maxRepeatRequests+2 {
			t.Errorf("%d requests, error %v; Alertmanager has %q", requests, m.err, s.Open())
		}
	})
}

func TestRecoveryWithoutIncidentBlocksNoClusterAlert(t *testing.T) {
	queue := []*model.Notification{
		{Seq: 1, Part: 1, Event: model.Event{Job: "a", Resolves: []model.Resolved{{}}}},
		{Seq: 2, Event: model.Event{Name: model.EventScalingStuck}},
	}
	if parts := sendableParts(slices.Values(queue)); len(parts) != 2 {
		t.Errorf("%d parts are sendable, want 2", len(parts))
	}
}

func TestSuspectDoesNotWaitForItsOwnPause(t *testing.T) {
	r, paused := &model.Receiver{Spec: model.ReceiverSpec{Kind: model.ReceiverSlack}}, &model.Notification{Part: 1, NextAt: model.Time(time.Hour)}
	if suspect, other := dueAt(r, paused, true), dueAt(r, paused, false); suspect >= paused.NextAt || other != paused.NextAt {
		t.Errorf("a suspect is due at %d, and another part at %d", suspect, other)
	}
}
