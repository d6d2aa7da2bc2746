package nodeerrors

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestErrorKeepsItsStartUntilItIsCleared(t *testing.T) {
	now := model.Time(100)
	b := NewBoard(func() model.Time { return now })
	e := model.NodeError{Kind: model.NodeErrorReload, Text: "refused"}
	b.Update(e, errors.New("first"))
	now++
	b.Update(e, errors.New("second"))
	if got := b.Current(5); len(got) != 1 || got[0].Since != 105 || got[0].Message() != "refused: second" {
		t.Errorf("errors: %+v", got)
	}
	b.Update(e, nil)
	b.SetWhile(model.NodeError{Kind: model.NodeErrorFence}, func() bool { return false })
	if got := OfServer(nil, b.Current(0), nil); got != nil {
		t.Errorf("the report is %+v, want none", got)
	}
}

func TestReportOfAWorkerIsBoundedAndFair(t *testing.T) {
	errs := []model.NodeError{{Kind: model.NodeErrorFence}, {Kind: model.NodeErrorPathTrigger, Namespace: "quiet", Since: 2, Text: strings.Repeat("\x1b", 9999)}}
	for i := range 100 {
		errs = append(errs, model.NodeError{Kind: model.NodeErrorPathTrigger, Namespace: "noisy", Job: fmt.Sprint(i), Since: 1})
	}
	got := OfWorker(OfWorker(errs).Errors).Errors // on the worker, then on its relay
	if len(got) != workerLimit || got[workerLimit-1].More != 101-workerLimit {
		t.Fatalf("errors: %+v", got)
	}
	if e := got[1]; e.Namespace != "quiet" || len(e.Text) > maxText || strings.Contains(e.Text, "\x1b") {
		t.Errorf("the second error is %+v", e)
	}
}

func TestErrorsOfJobsThatWouldNotRunAreDropped(t *testing.T) {
	s, paused := fsmtest.New(t), fsmtest.Spec("paused")
	paused.Paused = true
	s.Put(1, fsmtest.Spec("active"), paused)
	var errs []model.NodeError
	for _, job := range []string{"active", "paused", "deleted"} {
		errs = append(errs, model.NodeError{Kind: model.NodeErrorPathTrigger, Namespace: model.DefaultNamespace, Job: job})
	}
	foreign := &model.Node{Enrollment: &model.Enrollment{Namespaces: []string{"other"}}}
	if got := Accepted(s.Store.Read(), foreign, errs); got != nil {
		t.Errorf("a worker of another namespace has reported %+v", got)
	}
	for _, got := range []*model.NodeFindings{Accepted(s.Store.Read(), &model.Node{}, errs), OfServer(s.Store.Read(), errs, nil)} {
		if len(got.Errors) != 1 || got.Errors[0].Job != "active" {
			t.Errorf("errors: %+v", got.Errors)
		}
	}
}
