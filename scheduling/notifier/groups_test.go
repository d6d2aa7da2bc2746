package notifier

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// withWorkers runs a test with a leader, a receiver, and the workers w0000 and so on, spread evenly over some regions.
func withWorkers(t *testing.T, workers, regions int, test func(r *rig)) {
	bubble(t, func(r *rig) {
		for i := range workers {
			name, token := fmt.Sprintf("w%04d", i), fmt.Sprint("r", i%regions)
			if i < regions {
				r.apply(model.OpPutToken, fsm.PutToken{At: r.now(), Token: model.Token{
					ID: token, Name: token, Role: model.RoleWorker, Namespaces: []string{"*"}, Digest: model.TokenDigest(token), Place: &model.WorkerPlace{Region: token},
				}})
			}
			r.apply(model.OpRegisterWorker, fsm.RegisterWorker{At: r.now(), ID: name, Token: token, Worker: model.WorkerDescription{
				Name: name, Incarnation: 1, Host: name, Capacity: 1, Format: model.Format,
			}})
		}
		r.service("chat", model.ReceiverSlack, func(*model.ReceiverSpec) {})
		stop := r.lead()
		defer func() { stop() }()
		r.elect = func() {
			stop()
			stop = r.lead()
		}
		test(r)
	})
}

// ofWorkers returns a condition for each worker with a number from first up to, but not including, end.
func ofWorkers(event string, first, end int) (found []model.Condition) {
	for i := first; i < end; i++ {
		found = append(found, model.Condition{Event: event, Subject: fmt.Sprintf("w%04d", i), Text: "a problem"})
	}
	return found
}

// wantAlerts checks the subjects of the open alerts for an event.
func (r *rig) wantAlerts(event, want string) {
	r.t.Helper()
	var got []string
	v := r.store.Read()
	for receiver := range v.Receivers() {
		for a := range v.ConditionAlerts(receiver.Spec.Key()) {
			if a.Name == event {
				got = append(got, a.Subject)
			}
		}
	}
	if slices.Sort(got); strings.Join(got, " ") != want {
		r.t.Errorf("%s: got alerts for %.200q, want %q", event, strings.Join(got, " "), want)
	}
}

const firstFive = "w0000 w0001 w0002 w0003 w0004"

func TestAlertsAboutWorkersAreBounded(t *testing.T) {
	for _, tt := range []struct {
		event            string
		workers, regions int
		want             string
	}{
		{model.EventNodeFaulty, 5, 1, firstFive},
		{model.EventNodeLost, 2000, 2, "workers/r0 workers/r1"},
		{model.EventClockOff, 100, 20, "workers/*"},
		{model.EventDiskFull, 200, 20, "workers/*"},
	} {
		withWorkers(t, tt.workers, tt.regions, func(r *rig) {
			r.hold(time.Minute, append(ofWorkers(tt.event, 0, tt.workers), model.Condition{Event: tt.event, Subject: "n1"})...)
			r.wantAlerts(tt.event, "n1 "+tt.want)
			r.hold(time.Minute)
			r.wantAlerts(tt.event, "")
		})
	}
}

func TestTheAlertOfAGroupCountsItsWorkers(t *testing.T) {
	withWorkers(t, 40, 2, func(r *rig) {
		const want = "6 of 20 workers in region r1 have a nearly full disk: w0001, w0003, w0005 and 3 more"
		if got := groupWorkers(r.store.Read(), nil, ofWorkers(model.EventDiskFull, 0, 12), 0); len(got) != 2 || got[1].Text != want {
			t.Errorf("got %+v, want the text %q", got, want)
		}
	})
}

func TestWorkersAreReportedWhileTheirNumberKeepsChanging(t *testing.T) {
	withWorkers(t, 6, 1, func(r *rig) {
		for range 3 {
			r.hold(12*time.Second, ofWorkers(model.EventClockOff, 0, 5)...)
			r.hold(12*time.Second, ofWorkers(model.EventClockOff, 0, 6)...)
		}
		r.wantAlerts(model.EventClockOff, firstFive)
	})
}

func TestAProblemThatSpreadsSlowlySharesAnAlert(t *testing.T) {
	withWorkers(t, 30, 1, func(r *rig) {
		for lost := 0; lost <= 30; lost += 5 { // the agents stop once their disks are full
			r.hold(time.Minute, append(ofWorkers(model.EventNodeLost, 0, lost), ofWorkers(model.EventDiskFull, lost, min(lost+5, 30))...)...)
		}
		r.wantAlerts(model.EventDiskFull, firstFive+" workers/r0")
		r.wantAlerts(model.EventNodeLost, firstFive+" workers/r0")
	})
}

func TestTheLastWorkersOfAGroupGetTheirOwnAlerts(t *testing.T) {
	withWorkers(t, 30, 1, func(r *rig) {
		lost := ofWorkers(model.EventNodeLost, 20, 30)
		r.hold(time.Minute, append(ofWorkers(model.EventDiskFull, 0, 20), lost...)...)
		r.wantAlerts(model.EventDiskFull, "workers/r0")
		r.hold(20*time.Second, append(ofWorkers(model.EventDiskFull, 0, 1), lost...)...)
		r.wantAlerts(model.EventDiskFull, "workers/r0")
		r.after(20 * time.Second)
		r.wantAlerts(model.EventDiskFull, "w0000")
	})
}

func TestShortProblemsNeitherOpenNorProlongTheAlertOfAGroup(t *testing.T) {
	withWorkers(t, 30, 1, func(r *rig) {
		lost := func(first, end int) []model.Condition { return ofWorkers(model.EventNodeLost, first, end) }
		r.hold(28*time.Second, lost(0, 5)...)
		r.hold(6*time.Second, lost(0, 10)...)
		r.wantAlerts(model.EventNodeLost, firstFive)
		r.hold(time.Minute, lost(0, 6)...)
		r.wantAlerts(model.EventNodeLost, firstFive+" workers/r0")
		for i := 10; i < 13; i++ {
			r.hold(20*time.Second, lost(0, 5)...)
			r.hold(4*time.Second, append(lost(0, 5), lost(i, i+1)...)...)
		}
		r.wantAlerts(model.EventNodeLost, firstFive)
	})
}

func TestTheAlertOfAGroupOutlastsInterruptions(t *testing.T) {
	withWorkers(t, 10, 1, func(r *rig) {
		full := ofWorkers(model.EventDiskFull, 0, 10)
		r.hold(time.Minute, full...)
		for _, interrupt := range []func(){func() {}, r.elect} {
			interrupt()
			r.hold(10 * time.Second) // there are no measurements for a while
			for range 30 {
				r.hold(2*time.Second, full...)
				r.wantAlerts(model.EventDiskFull, "workers/r0")
			}
		}
	})
}

func TestAWorkerThatIsLostAfterItsRecoveryHasNoOtherProblem(t *testing.T) {
	withWorkers(t, 10, 1, func(r *rig) {
		r.hold(time.Minute, ofWorkers(model.EventDiskFull, 0, 10)...)
		r.hold(15 * time.Second)
		r.hold(time.Minute, ofWorkers(model.EventNodeLost, 0, 2)...)
		r.wantAlerts(model.EventDiskFull, "")
	})
}
