package notifier

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
)

// untilWithheld is long enough for two receivers to fail one after the other.
const untilWithheld = 30 * time.Minute

func (r *rig) heartbeat() *service {
	return r.service(model.HeartbeatName, model.ReceiverHealthchecks, func(spec *model.ReceiverSpec) { spec.Every = model.Duration(time.Minute) })
}

// wantHeartbeat checks the next minute of the heartbeat. reason is the beginning of the reason for which it must be
// withheld, or "" if it must be sent.
func (r *rig) wantHeartbeat(beat *service, reason string) {
	r.t.Helper()
	before := len(beat.Messages())
	r.after(time.Minute)
	sent, got := len(beat.Messages()) > before, r.status(beat).Withheld
	if sent != (reason == "") || sent != (got == "") || !strings.HasPrefix(got, reason) {
		r.t.Fatalf("heartbeat sent: %t, withheld: %q; want withheld: %q", sent, got, reason)
	}
}

// failJob applies a job with the given receiver blocks in a namespace, and lets one run fail.
func (r *rig) failJob(namespace string, blocks ...model.Subscription) {
	spec := model.JobSpec{Namespace: namespace, Name: "backup", Tasks: []model.Task{{Name: "t", Driver: model.DriverNoop}}, Receivers: blocks}
	r.apply(model.OpPutJobs, model.PutJobs{At: r.now(), Jobs: []model.PutJob{{Spec: spec}}})
	now, ref := r.now(), model.AttemptRef{RunID: "run-of-" + namespace, Task: "t"}
	r.apply(model.OpStartRun, fsm.StartRun{At: now, ID: ref.RunID, Job: spec.Key()})
	r.apply(model.OpArmShards, fsm.ArmShards{At: now, Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	ref.Attempt = 1
	r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: ref, Kind: fsm.ReportEnded, StartedAt: now, EndedAt: now, ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1},
	}}})
}

func TestWhichFailingReceiversStopTheHeartbeat(t *testing.T) {
	type receiver struct {
		name, namespace, kind string
		on                    []string
		// added is true if the failing job adds the event failure for this receiver.
		down, added bool
	}
	const ofOps, ofTeam = "receiver ops is failing", "a receiver of another namespace is failing"
	dead, deadOfTeam := receiver{name: "ops", down: true}, receiver{name: "private", namespace: "team", down: true}
	for name, test := range map[string]struct {
		receivers []receiver
		withheld  string
	}{
		"no receivers":                     {},
		"the only receiver":                {[]receiver{dead}, ofOps},
		"one of two":                       {[]receiver{dead, {name: "spare"}}, ""},
		"both":                             {[]receiver{dead, {name: "spare", on: []string{model.EventReceiverFailing}, down: true}}, ofOps},
		"the other gets only that alert":   {[]receiver{dead, {name: "spare", on: []string{model.EventReceiverFailing}}}, ""},
		"the other gets no events":         {[]receiver{dead, {name: "spare", on: []string{}}}, ofOps},
		"the other gets different events":  {[]receiver{dead, {name: "spare", on: []string{model.EventNodeLost}}}, ofOps},
		"the other gets failures":          {[]receiver{dead, {name: "spare", on: []string{model.EventFailure}}}, ""},
		"the other is Healthchecks":        {[]receiver{dead, {name: "spare", kind: model.ReceiverHealthchecks}}, ofOps},
		"the other belongs to a team":      {[]receiver{dead, {name: "spare", namespace: "team"}}, ofOps},
		"a receiver added by a job":        {[]receiver{{name: "ops", on: []string{}, down: true, added: true}}, ofOps},
		"a receiver without alert events":  {[]receiver{{name: "ops", on: []string{model.EventStart}, down: true}}, ""},
		"Healthchecks":                     {[]receiver{{name: "ops", kind: model.ReceiverHealthchecks, down: true}}, ""},
		"a team receiver":                  {[]receiver{deadOfTeam, {name: "ops"}}, ""},
		"a team receiver, narrow default":  {[]receiver{deadOfTeam, {name: "ops", on: []string{model.EventNodeLost}}}, ""},
		"only a team receiver":             {[]receiver{deadOfTeam}, ofTeam},
		"a team's, beside an idle default": {[]receiver{deadOfTeam, {name: "ops", on: []string{}}}, ofTeam},
		"a team's, beside its second":      {[]receiver{deadOfTeam, {name: "spare", namespace: "team"}}, ""},
		"a team's, beside another team's":  {[]receiver{deadOfTeam, {name: "spare", namespace: "other"}}, ofTeam},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(r *rig) {
				beat := r.heartbeat()
				var blocks []model.Subscription
				var down []*service
				for _, want := range test.receivers {
					s := r.service(want.name, cmp.Or(want.kind, model.ReceiverWebhook), func(spec *model.ReceiverSpec) { spec.Namespace, spec.On = want.namespace, want.on })
					if want.down {
						s.down.Store(true)
						down = append(down, s)
					}
					if want.added {
						blocks = append(blocks, model.Subscription{Name: want.name, Add: []string{model.EventFailure}})
					}
				}
				defer r.lead()()
				r.failJob(model.DefaultNamespace, blocks...)
				r.failJob("team")
				r.after(untilWithheld)
				for _, s := range down {
					if r.status(s).Failures == 0 {
						r.t.Fatalf("receiver %s was never tried", s.spec.Key())
					}
				}
				r.wantHeartbeat(beat, test.withheld)
				for _, private := range []string{"private", "team", ".test", "switched off"} {
					if reason := r.status(beat).Withheld; strings.Contains(reason, private) {
						r.t.Errorf("the reason %q reveals %q", reason, private)
					}
				}
			})
		})
	}
}

func TestTheHeartbeatResumesWhenAlertsCanBeDelivered(t *testing.T) {
	for name, fix := range map[string]func(*rig, *service){
		"the service works again": func(r *rig, ops *service) {
			ops.down.Store(false)
			r.after(maxPause)
		},
		"a test passes": func(r *rig, ops *service) {
			ops.down.Store(false)
			if err := r.notifier().Test(r.t.Context(), &ops.spec); err != nil {
				r.t.Fatal(err)
			}
		},
		"the receiver is changed": func(r *rig, ops *service) {
			r.receiver("new.test", answers(200, "ok"))
			ops.spec.URL = "http://new.test/"
			r.putReceiver(ops.spec)
		},
		"the receiver is deleted": func(r *rig, ops *service) {
			r.apply(model.OpDeleteReceiver, fsm.DeleteReceiver{At: r.now(), Receiver: ops.spec.Key()})
		},
		"a second receiver is added": func(r *rig, _ *service) { r.service("spare", model.ReceiverSlack, nil) },
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(r *rig) {
				beat, ops := r.heartbeat(), r.service("ops", model.ReceiverSlack, nil)
				ops.down.Store(true)
				stop := r.lead()
				r.failJob(model.DefaultNamespace)
				r.after(untilWithheld)
				stop()
				defer r.lead()()
				r.wantHeartbeat(beat, "receiver ops is failing") // a new leader withholds it too
				fix(r, ops)
				r.wantHeartbeat(beat, "")
				r.after(untilWithheld)
				r.wantHeartbeat(beat, "")
			})
		})
	}
}

func TestShortFailuresAndQuietHoursKeepTheHeartbeat(t *testing.T) {
	for name, quiet := range map[string][]model.QuietHours{"a short failure": nil, "quiet hours": {{From: "00:04", To: "08:00"}}} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(r *rig) { // it begins at midnight
				beat, ops := r.heartbeat(), r.service("ops", model.ReceiverSlack, func(spec *model.ReceiverSpec) { spec.Quiet = quiet })
				ops.down.Store(true)
				defer r.lead()()
				r.failJob(model.DefaultNamespace)
				for minute := range 30 {
					if minute == 4 {
						if r.status(ops).Failures == 0 {
							r.t.Fatal("the receiver was never tried")
						}
						ops.down.Store(quiet != nil)
					}
					r.wantHeartbeat(beat, "")
				}
			})
		})
	}
}

func TestAWithheldHeartbeatIsExplainedOnce(t *testing.T) {
	bubble(t, func(r *rig) {
		beat, ops := r.heartbeat(), r.service("ops", model.ReceiverSlack, nil)
		var log strings.Builder
		n := r.notifier()
		n.cfg.Logger = slog.New(slog.NewTextHandler(&log, nil))
		ctx, cancel := context.WithCancel(r.t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer cancel()
		running.Go(func() { _ = n.Run(ctx) }) // it always returns nil

		r.after(time.Second)
		index, pings := r.store.Index(), len(beat.Messages())
		r.after(time.Hour)
		if entries, sent := int(r.store.Index()-index), len(beat.Messages())-pings; entries != 60 || sent != 60 {
			r.t.Errorf("an idle hour has %d log entries and %d pings, want 60 of each", entries, sent)
		}

		ops.down.Store(true)
		r.failJob(model.DefaultNamespace)
		r.after(untilWithheld)
		withheld := r.status(beat)
		r.after(time.Hour)
		if got := r.status(beat); got != withheld {
			r.t.Errorf("the status of the withheld heartbeat changed from %+v to %+v", withheld, got)
		}
		problems := fmt.Sprint((&health.Health{View: r.store.Read(), Now: r.now()}).Check().Findings)
		if !strings.Contains(problems, "the heartbeat is withheld: receiver ops is failing") {
			r.t.Errorf("health does not name the cause: %s", problems)
		}
		cancel()
		running.Wait()
		if got := log.String(); strings.Count(got, "alerts cannot be delivered") != 1 || strings.Contains(got, "scheduling is stuck") {
			r.t.Errorf("the log must name the cause once:\n%s", got)
		}
	})
}
