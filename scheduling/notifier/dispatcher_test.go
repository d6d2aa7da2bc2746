package notifier

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

// service is a receiver's service, which can be switched off.
type service struct {
	*sendtest.Service
	web  *web
	spec model.ReceiverSpec
	down atomic.Bool
}

// service applies a receiver of a kind, with a service that answers for it. change may be nil.
func (r *rig) service(name, kind string, change func(*model.ReceiverSpec)) *service {
	r.t.Helper()
	s := &service{Service: sendtest.New(kind, sendtest.Options{})}
	s.web = r.receiver(name+".test", func(w http.ResponseWriter, req *http.Request) {
		if s.down.Load() {
			http.Error(w, "switched off", http.StatusBadGateway)
			return
		}
		s.ServeHTTP(w, req)
	})
	s.spec = model.ReceiverSpec{Name: name, Kind: kind, URL: model.Secret("http://" + name + ".test" + s.Path())}
	if kind == model.ReceiverPagerDuty {
		s.spec.RoutingKey = sendtest.Token
	}
	if change != nil {
		change(&s.spec)
	}
	s.spec.Complete(model.DefaultNamespace)
	r.putReceiver(s.spec)
	return s
}

func (r *rig) putReceiver(spec model.ReceiverSpec) {
	r.t.Helper()
	if errs := spec.Validate(); len(errs) > 0 {
		r.t.Fatal(errs)
	}
	r.apply(model.OpApplyReceivers, model.ApplyReceivers{Receivers: []model.ReceiverSpec{spec}, File: model.ApplyFile{PutJobs: model.PutJobs{At: r.now()}}})
}

func (r *rig) status(s *service) model.ReceiverStatus {
	return r.store.Read().Receiver(s.spec.Key()).ReceiverStatus
}

// wantTexts checks that the service has taken one message for each part, which has it.
func (r *rig) wantTexts(s *service, parts ...string) {
	r.t.Helper()
	synctest.Wait()
	texts := s.Texts()
	if !slices.EqualFunc(texts, parts, strings.Contains) {
		r.t.Fatalf("%s has taken %d messages, want %d with %q:\n%s\nrefused: %q", s.spec.Name, len(texts), len(parts), parts, strings.Join(texts, "\n--\n"), s.Refused())
	}
}

func TestBurstIsAHandfulOfMessages(t *testing.T) {
	jobs := 500
	if testing.Short() {
		jobs = 125
	}
	bubble(t, func(r *rig) {
		var chats []*service
		for _, kind := range []string{model.ReceiverSlack, model.ReceiverDingTalk, model.ReceiverFeishu, model.ReceiverWeCom} {
			chats = append(chats, r.service(kind, kind, nil))
		}
		pager, manager := r.service("pager", model.ReceiverPagerDuty, nil), r.service("manager", model.ReceiverAlertmanager, nil)
		defer r.lead()()
		for i := range jobs {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
			r.after(25 * time.Second / time.Duration(jobs))
		}
		r.after(34 * time.Second)
		r.wantTexts(chats[0], "j0 failed")
		r.after(time.Hour)
		for _, chat := range chats {
			r.wantTexts(chat, "j0 failed", fmt.Sprint(jobs-1, " jobs failed on n1"))
		}
		if len(pager.Messages()) > 6 || len(pager.Open()) != 4 || len(manager.Open()) != jobs {
			t.Errorf("after an hour %d events and %d incidents, want 6 at most and 4; %d alerts, want %d", len(pager.Messages()), len(pager.Open()), len(manager.Open()), jobs)
		}
		for i := range jobs {
			r.finish(fmt.Sprint("j", i), model.AttemptSucceeded)
			synctest.Wait()
		}
		r.after(61 * time.Second)
		r.wantTexts(chats[1], "failed", "failed", "j0 recovered", fmt.Sprint(jobs-1, " jobs recovered"))
		for _, s := range append(chats, pager, manager) {
			if len(s.Open())+len(s.Refused())+r.status(s).Pending > 0 {
				t.Errorf("%s: open %d, refused %q, %+v", s.spec.Name, len(s.Open()), s.Refused(), r.status(s))
			}
		}
	})
}

// TestRobotsLimitIsNotReached: with the shortest group_for that is taken, and an event every second.
func TestRobotsLimitIsNotReached(t *testing.T) {
	jobs := 600
	if testing.Short() {
		jobs = 150 // in the same two minutes
	}
	for _, kind := range []string{model.ReceiverSlack, model.ReceiverDingTalk, model.ReceiverFeishu, model.ReceiverWeCom, model.ReceiverPagerDuty} {
		bubble(t, func(r *rig) {
			s := r.service("ops", kind, func(spec *model.ReceiverSpec) { spec.GroupFor = model.ReceiverKindOf(kind).MinGroupFor })
			stop := r.lead()
			for i := range jobs {
				r.job(fmt.Sprint("j", i))
				r.end(fmt.Sprint("j", i))
				r.finish(fmt.Sprint("j", max(i-30, 0)), model.AttemptSucceeded)
				if r.after(2 * time.Minute / time.Duration(jobs)); i%7 == 0 { // a new leader keeps to it too
					stop()
					stop = r.lead()
				}
			}
			stop()
			if len(s.Refused()) > 0 || len(s.Messages()) < 20 {
				t.Errorf("%s has taken %d messages, and refused %q", kind, len(s.Messages()), s.Refused())
			}
		})
	}
}

func TestFailingReceiverIsRetriedAndReported(t *testing.T) {
	bubble(t, func(r *rig) {
		broken, other := r.service("broken", model.ReceiverDingTalk, nil), r.service("other", model.ReceiverSlack, nil)
		broken.down.Store(true)
		defer r.lead()()
		r.job("a")
		r.end("a")
		r.after(4*time.Minute + 59*time.Second)
		r.wantTexts(other, "a failed")
		if tries := len(broken.web.requests()); tries < 7 || tries > 10 {
			t.Errorf("%d tries in five minutes", tries)
		}
		r.after(time.Hour)
		r.wantTexts(other, "a failed", "receiver broken is failing")
		r.end("a")
		broken.down.Store(false)
		if err := r.notifier().Test(r.t.Context(), &broken.spec); err != nil {
			r.t.Fatal(err)
		}
		r.wantTexts(broken, "test", "a failed") // at once, and as one
		r.after(2 * time.Minute)
		r.wantTexts(other, "a failed", "is failing", "a failed", "receiver broken no longer fails")
	})
}

//rota:suite long
func TestReceiverIsLeftAloneAsItAsks(t *testing.T) {
	bubble(t, func(r *rig) {
		busy := r.receiver("busy.test", func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Retry-After", "120")
			w.WriteHeader(http.StatusTooManyRequests)
		})
		r.putReceiver(model.ReceiverSpec{Namespace: model.DefaultNamespace, Name: "busy", Kind: model.ReceiverWebhook, URL: "http://busy.test/", On: []string{model.EventFailure}})
		r.job("a")
		r.job("b")
		stop := r.lead()
		r.end("a")
		r.after(time.Second)
		stop()
		defer r.lead()()
		r.end("b")
		if r.after(118 * time.Second); len(busy.requests()) != 1 {
			t.Errorf("%d requests within its pause", len(busy.requests()))
		}
		if r.after(2 * time.Second); len(busy.requests()) != 2 {
			t.Errorf("%d requests after its pause, want one more", len(busy.requests()))
		}
		if r.after(25 * time.Hour); r.stats().Failed != 2 || r.stats().Pending != 0 {
			t.Errorf("after a day: %+v", r.stats())
		}
	})
}

// TestOrderOfEachJob: a job whose messages fail holds up its own, and no others.
func TestOrderOfEachJob(t *testing.T) {
	bubble(t, func(r *rig) {
		var refuse atomic.Bool
		refuse.Store(true)
		got := make(chan string, 100)
		r.receiver("hook.test", func(w http.ResponseWriter, req *http.Request) {
			var e struct{ Job, Event string }
			if err := json.NewDecoder(req.Body).Decode(&e); err != nil || e.Job == "odd" && refuse.Load() {
				w.WriteHeader(http.StatusInternalServerError)
				return
			}
			got <- e.Job + " " + e.Event
		})
		r.putReceiver(model.ReceiverSpec{Namespace: model.DefaultNamespace, Name: "hook", Kind: model.ReceiverWebhook, URL: "http://hook.test/", On: []string{model.EventFailure, model.EventRecovered}})
		defer r.lead()()
		for _, job := range []string{"odd", "even"} {
			r.job(job)
			r.end(job)
			r.finish(job, model.AttemptSucceeded)
			r.after(time.Minute)
		}
		refuse.Store(false)
		r.after(10 * time.Minute)
		close(got)
		var order []string
		for e := range got {
			order = append(order, e)
		}
		if want := []string{"even failure", "even recovered", "odd failure", "odd recovered"}; !slices.Equal(order, want) {
			t.Errorf("got %q, want %q", order, want)
		}
	})
}

// TestFrequentJobHoldsUpNoOtherCheck: it pings more often than Healthchecks takes.
func TestFrequentJobHoldsUpNoOtherCheck(t *testing.T) {
	bubble(t, func(r *rig) {
		pings := r.service("pings", model.ReceiverHealthchecks, func(spec *model.ReceiverSpec) { spec.PerJob = true })
		defer r.lead()()
		r.job("frequent")
		r.job("nightly")
		for range 300 {
			r.finish("frequent", model.AttemptSucceeded)
			r.after(time.Second)
		}
		r.end("frequent")
		r.end("nightly")
		last := func(check string) (action string) {
			for _, m := range pings.Messages() {
				if m.Key == check {
					action = m.Action
				}
			}
			return action
		}
		if r.after(maxRest); last("nightly") != "7" || r.status(pings).Pending > 12 {
			t.Errorf("the other job's last ping is %q; %+v", last("nightly"), r.status(pings))
		}
		if r.after(5 * time.Minute); last("frequent") != "7" {
			t.Errorf("its own last ping is %q, want that of its failure", last("frequent"))
		}
	})
}

func TestQuietHoursHoldMessages(t *testing.T) {
	bubble(t, func(r *rig) { // it is midnight of UTC, and eight in Shanghai
		chat := r.service("chat", model.ReceiverWeCom, func(spec *model.ReceiverSpec) {
			spec.Quiet = []model.QuietHours{{From: "22:00", To: "9:30", Timezone: "Asia/Shanghai"}}
		})
		defer r.lead()()
		r.job("a")
		for range 300 {
			r.end("a")
		}
		r.after(90*time.Minute - time.Second)
		r.wantTexts(chat)
		r.after(time.Second)
		r.wantTexts(chat, "300 times")
	})
}

func TestCoversQuietHours(t *testing.T) {
	night, weekend := model.QuietHours{From: "22:00", To: "07:00", Days: []string{"fri"}}, model.QuietHours{From: "00:00", To: "24:00", Days: []string{"sat", "sun"}}
	for local, want := range map[string][2]bool{ // 2027 begins with a Friday
		"01 06:59": {false, false}, "01 21:59": {false, false}, "01 22:00": {true, false}, "02 00:00": {true, true}, "02 06:59": {true, true},
		"02 07:00": {false, true}, "02 22:00": {false, true}, "03 23:59": {false, true}, "04 00:00": {false, false},
	} {
		at, err := time.Parse("2006-01-02 15:04", "2027-01-"+local)
		if got := [2]bool{night.Covers(at), weekend.Covers(at)}; err != nil || got != want {
			t.Errorf("%s: night and weekend are %v, want %v (%v)", local, got, want, err)
		}
	}
}

func TestGroupingGoesOnWhenTheClockIsSet(t *testing.T) {
	for _, by := range []time.Duration{-240 * time.Hour, 240 * time.Hour} {
		bubble(t, func(r *rig) {
			chat, manager := r.service("chat", model.ReceiverSlack, nil), r.service("manager", model.ReceiverAlertmanager, nil)
			defer r.lead()()
			r.job("a")
			r.end("a")
			r.after(time.Second)
			r.end("a")
			r.apply(model.OpSetClock, fsm.SetClock{At: r.now(), Correction: model.Duration(by)})
			r.after(58 * time.Second)
			r.wantTexts(chat, "a failed")
			r.after(2 * time.Second)
			r.wantTexts(chat, "a failed", "a failed")
			if r.after(time.Hour); len(manager.Open()) != 1 {
				t.Errorf("set by %s: the alert is not repeated; refused: %q", by, manager.Refused())
			}
		})
	}
}

func TestAlertmanagerRepeatsByGroupFor(t *testing.T) {
	bubble(t, func(r *rig) {
		s := r.service("am", model.ReceiverAlertmanager, func(s *model.ReceiverSpec) { s.GroupFor = model.Duration(time.Hour) })
		defer r.lead()()
		r.job("a")
		r.end("a")
		r.after(30 * time.Minute)
		if n := len(s.web.requests()); n != 1 {
			t.Errorf("%d requests in 30 minutes with group_for 1h", n)
		}
	})
}

func TestCorrectionDuringATry(t *testing.T) {
	bubble(t, func(r *rig) {
		old := r.receiver("old.test", hang)
		good := r.receiver("new.test", nil)
		spec := model.ReceiverSpec{Namespace: model.DefaultNamespace, Name: "hook", Kind: model.ReceiverWebhook, URL: "http://old.test/", On: []string{model.EventFailure}}
		r.putReceiver(spec)
		defer r.lead()()
		r.job("a")
		r.end("a")
		for len(old.requests()) < 12 {
			r.after(time.Second)
		}
		spec.URL = "http://new.test/"
		r.putReceiver(spec)
		r.after(5 * time.Minute)
		if len(good.requests()) == 0 {
			t.Errorf("not tried 5 minutes after the correction: %+v", r.store.Read().Receiver(spec.Key()).ReceiverStatus)
		}
	})
}
