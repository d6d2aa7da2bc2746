package fsm

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

var sharedJob = model.JobKey{Namespace: "shop", Name: "a"}

func (l *lab) share(namespaces ...string) {
	s := spec(sharedJob.Name, 0)
	s.Namespace, s.SharedWith, s.Timezone = sharedJob.Namespace, namespaces, "Asia/Tokyo"
	l.put(s)
}

func (l *lab) sharedJobSucceeds() {
	l.now += second
	id := fmt.Sprint("m", l.index)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: sharedJob, Again: true})
	work(l, id, nil)
}

func TestAFollowerOfASharedJobIsHeldRestoredAndHealed(t *testing.T) {
	old := labWithNodes(t)
	old.share(model.DefaultNamespace)
	old.put(spec("a", 0)) // a job of the same name in the follower's namespace
	old.must(model.OpPutJobs, model.PutJobs{At: old.now, Jobs: []model.PutJob{{Spec: follower("b", "shop/a"), InheritsZone: true}}})
	old.pause("b", true)
	old.succeed("a", "namesake", false)
	old.sharedJobSucceeds()
	held := old.runsOf("b")
	if len(held) != 1 || !held[0].Held || held[0].InheritedZone != "Asia/Tokyo" || held[0].Again {
		t.Fatalf("the follower has the runs %+v", held)
	}

	l := &followerLab{lab: labWithNodes(t)}
	l.now = old.now + minute
	l.mustRestore(old.backedUp(), model.RestoreOptions{CatchUp: true})
	l.pause("b", false)
	l.drain(true)
	l.sharedJobSucceeds()
	l.drain(false)
	l.wantLedger(model.UndoneFailed, "succeeded")

	l.share() // a time that the follower already has is its own
	if l.healUndone("b", held[0].FireTime()) != 1 || First(l.view().ActiveRuns(key("b"))).RunTime() != held[0].RunTime() {
		t.Error("the failed time is not made up")
	}
}

func TestSharingReachesManyFollowersThroughTheBacklog(t *testing.T) {
	l := alertLab(t, receiver("hook", model.ReceiverWebhook))
	namespaces := []string{model.DefaultNamespace, "web"}
	l.share(namespaces...)
	var followers []model.JobKey
	for i := range 20 {
		s := follower(fmt.Sprint("f", i/2), "shop/a")
		s.Namespace = namespaces[i%2]
		l.put(s)
		followers = append(followers, s.Key())
	}
	l.setBudget(20)
	l.sharedJobSucceeds()
	l.finishBacklog()
	l.share("web")
	l.finishBacklog()
	l.sharedJobSucceeds()
	l.finishBacklog()
	for _, key := range followers {
		withdrawn, want := key.Namespace != "web", 2
		if withdrawn {
			want = 1
		}
		if runs, stall := count(l.view().Runs(key)), l.view().Stats(key).Stall; runs != want || stall.Is(model.CauseNoUpstream) != withdrawn {
			t.Errorf("%s has %d runs, and the stall %v", key, runs, stall)
		}
	}
	if open := l.view().Receiver(key("hook")).Open; open != 10 {
		t.Errorf("%d alerts are open after the withdrawal", open)
	}
	l.share(namespaces...)
	if open := l.view().Receiver(key("hook")).Open; open != 0 {
		t.Errorf("%d alerts are open although the job is shared again", open)
	}
}
