package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func calendar(name string, holidays ...string) model.WorkCalendar {
	c := model.WorkCalendar{Namespace: model.DefaultNamespace, Name: name}
	for _, day := range holidays {
		c.Holidays = append(c.Holidays, model.DaySpan{From: day})
	}
	return c
}

func onWorkdays(name string, c model.WorkCalendar) model.PutJob {
	s := spec(name, 1)
	s.Schedules[0].OnlyOn, s.Schedules[0].Calendar = c.Name+".workdays", &c
	return model.PutJob{Spec: s}
}

// declaring returns the command that applies calendars and jobs.
func (l *lab) declaring(calendars []model.WorkCalendar, jobs ...model.PutJob) model.ApplyDeclared {
	for i := range jobs {
		for range jobs[i].Spec.Schedules {
			jobs[i].Next = append(jobs[i].Next, l.now+10*second)
		}
	}
	return model.ApplyDeclared{Calendars: calendars, Rest: model.ApplyReceivers{File: model.ApplyFile{PutJobs: model.PutJobs{At: l.now, Jobs: jobs}}}}
}

// TestCopiesOfACalendarStayEqual: two applies that cross must not leave a job with days that its calendar has no more.
func TestCopiesOfACalendarStayEqual(t *testing.T) {
	l := newLab(t)
	old, now := calendar("cn", "2026-10-01"), calendar("cn", "2026-10-01", "2027-10-01")
	l.must(model.OpApplyDeclared, l.declaring([]model.WorkCalendar{old}, onWorkdays("a", old), onWorkdays("b", old)))
	before := l.hash()
	for name, r := range map[string]Result{
		"a job is left behind": l.apply(model.OpApplyDeclared, l.declaring([]model.WorkCalendar{now}, onWorkdays("a", now))),
		"a job is ahead":       l.apply(model.OpApplyDeclared, l.declaring(nil, onWorkdays("c", now))),
		"its calendar is gone": l.apply(model.OpApplyDeclared, l.declaring(nil, onWorkdays("c", calendar("de")))),
		"one in use is to go":  l.apply(model.OpDeleteCalendar, DeleteCalendar{l.now, key("cn")}),
	} {
		if !errors.Is(r.Err, model.ErrConflict) {
			t.Errorf("%s: %v", name, r.Err)
		}
	}
	if l.hash() != before {
		t.Error("a refusal has changed the state")
	}
	l.must(model.OpApplyDeclared, l.declaring([]model.WorkCalendar{now}, onWorkdays("a", now), onWorkdays("b", now)))
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("a")})
	l.put(spec("b", 1))
	l.must(model.OpDeleteCalendar, DeleteCalendar{l.now, key("cn")})
}

func TestEmptyDefaultsHaveNoRow(t *testing.T) {
	l := newLab(t)
	for i, step := range []struct {
		user                    string
		created, changed, there bool
	}{{"", false, false, false}, {"a", true, true, true}, {"a", false, false, true}, {"b", false, true, true}, {"", false, true, false}} {
		cmd := model.ApplyDeclared{Defaults: []model.NamespaceDefaults{{Namespace: "web", Defaults: model.Defaults{User: step.user}}}}
		r := l.must(model.OpApplyDeclared, cmd).(model.ApplyResult).Declared[0]
		if r.Created != step.created || r.Changed != step.changed || (l.view().Defaults("web") != nil) != step.there {
			t.Errorf("step %d: %+v, and the row is %+v", i, r, l.view().Defaults("web"))
		}
	}
}
