package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCallbacksOfTasks(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("j", 0, sharded("a", model.Shards{Count: 3}), sharded("none", model.Shards{NoItems: true}, "a"), task("b", "a"), task("never", "b"))
	s.Tasks[2].Retry.Attempts = 2
	for _, name := range []string{"a", "none", "b", "never", ""} {
		s.Notify = append(s.Notify, model.Notify{Kind: model.NotifyExec, On: model.TaskEvents, Command: "call", Task: name})
	}
	l.put(s)
	l.took(l.start("j", "m1"))
	work(l, "m1", map[string]bool{"b/0": true})
	l.took(l.retryShards("b"))
	s.Description = "changed"
	l.must(model.OpUpdateRun, UpdateRun{l.now, "m1", l.put(s).Version}) // the ends that it replays are no events
	work(l, "m1", nil)
	var got []string
	ids := map[string]bool{}
	for n := range l.view().Notifications(0) {
		got = append(got, n.Target.Task+":"+n.Name)
		if n.Target.Task != "" && (n.Task != n.Target.Task || ids[n.ID]) {
			t.Errorf("for task %s: %+v", n.Target.Task, n.Event)
		}
		ids[n.ID] = n.Target.Task != ""
	}
	want := strings.Fields("a:success none:success :retry b:retry b:failure :failure b:success never:success :success")
	if !slices.Equal(want, got) {
		t.Errorf("got %v", got)
	}
}

func starting(name, other string, params map[string]string) model.JobSpec {
	s := spec(name, 0)
	s.Notify = []model.Notify{{Kind: model.NotifyJob, On: []string{model.EventSuccess}, Job: other, Params: params}}
	return s
}

func TestStartsThatAreRefused(t *testing.T) {
	needy := spec("needy", 0)
	needy.Params = []model.Param{{Name: "p"}}
	circular := starting("a", "b", nil)
	circular.After = []string{"c"}
	for want, jobs := range map[string][]model.JobSpec{
		`there is no job "b"`:               {starting("a", "b", nil)},
		`job needy has no param "q"`:        {starting("a", "needy", map[string]string{"p": "1", "q": "2"})},
		`param "p" of job needy has no def`: {starting("a", "needy", nil)},
		"for ever: b -> a -> b":             {spec("b", 0), starting("a", "b", nil), starting("b", "a", nil)},
		"for ever: a -> b -> c -> a":        {spec("c", 0), starting("b", "c", nil), circular},
		"cannot start itself":               {starting("a", "a", nil)},
	} {
		l := newLab(t)
		var err error
		for _, s := range jobs {
			err = l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s}, {Spec: needy}}}).Err
		}
		if !errors.Is(err, model.ErrInvalid) || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("want %q, got %v", want, err)
		}
		checkInvariants(t, l.view())
	}
}
