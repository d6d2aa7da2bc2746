package sim

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// The chat and the pager move to an address at which nothing listens, and then the alert of a wrong clock is due.
//
//rota:suite long
func TestHeartbeatStopsWhileAlertsReachNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		receiver := func(name string) *model.Receiver {
			return a.Leader().Store().Read().Receiver(model.JobKey{Namespace: model.DefaultNamespace, Name: name})
		}
		put := func(specs ...model.ReceiverSpec) {
			a.Propose(model.OpApplyReceivers, func(now model.Time) any {
				return model.ApplyReceivers{Receivers: specs, File: model.ApplyFile{PutJobs: model.PutJobs{At: now}}}
			})
		}
		pingsIn := func(d time.Duration) int {
			before := len(a.beat.Messages())
			a.Run(d)
			return len(a.beat.Messages()) - before
		}
		chat := receiver("chat").Spec
		deadChat, deadPager := chat, receiver("pager").Spec
		deadChat.URL, deadPager.URL = "http://10.0.1.1:84/", "http://10.0.1.1:84/"
		put(deadChat, deadPager)
		wrong := a.followers()[0]
		wrong.StepClock(time.Minute)
		a.Run(4 * time.Minute)
		if pingsIn(time.Minute) == 0 || receiver(model.HeartbeatName).Withheld != "" {
			t.Error("the heartbeat stopped before the receivers had been failing for five minutes")
		}
		a.Wait("the heartbeat is withheld", 10*time.Minute, func() bool { return receiver(model.HeartbeatName).Withheld != "" })

		old := a.Leader()
		old.Kill()
		pings := pingsIn(15 * time.Second)
		old.Start()
		pings += pingsIn(time.Minute)
		if reason := receiver(model.HeartbeatName).Withheld; pings != 0 || !strings.Contains(reason, "receiver chat is failing") {
			t.Errorf("after a change of leader: %d pings, withheld: %q", pings, reason)
		}

		put(chat)
		if pingsIn(time.Minute) == 0 {
			t.Error("the heartbeat has not resumed, although the chat works")
		}
		if texts := strings.Join(a.chat.Texts(), "\n"); !strings.Contains(texts, "the clock of node "+wrong.Name) {
			t.Errorf("the chat lacks the alert that was waiting:\n%s", texts)
		}
	})
}
