package shadow

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/crontab"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

const (
	// maxTimes bounds the due times of one job. The newest are compared.
	maxTimes = 1_000_000
	// cronDelay is how many seconds after its time a start still belongs to it. A timer may take a minute by default.
	cronDelay, timerDelay = 59, 65
	// importedLabel names the format that a job was imported from.
	importedLabel = "imported"
)

// Job is a job with its ledger. One that is real is not compared, but its command is not forgotten.
type Job struct {
	model.Job
	Spec *model.JobSpec
	// Since is from when on its versions are Alike. Until is up to when its times are decided.
	Since, Until time.Time
	// Fires are its rows, newest first.
	Fires []model.Fire
}

// Alike reports whether two versions of a job start the same at the same times.
func Alike(a, b *model.JobSpec) bool {
	return targetOf(a) == targetOf(b) && reflect.DeepEqual(a.Schedules, b.Schedules)
}

// FromMachine reports whether the labels are those of a job that was imported from cron or a timer.
func FromMachine(labels map[string]string) bool { return importer.OfMachine(labels[importedLabel]) }

// target is what a job would be in a log. An empty node or user stands for any.
type target struct {
	node, user, command string
	unit, description   string
}

func targetOf(spec *model.JobSpec) (t target) {
	if len(spec.Tasks) == 0 {
		return t
	}
	if id := xxlIDOf(spec.Labels); id != "" {
		return target{node: XXLJob, command: xxlCommand(id)}
	}
	task := &spec.Tasks[0]
	for _, c := range slices.Concat(spec.Constraints, task.Constraints) {
		if c.Attribute == "name" && cmp.Or(c.Operator, "=") == "=" {
			t.node = c.Value
		}
	}
	if spec.Labels[importedLabel] == importer.Systemd {
		t.unit, t.description = strings.TrimPrefix(spec.Name, t.node+"-")+".service", spec.Description
	} else {
		t.user, t.command = task.User, logged(crontab.CommandOf(task))
	}
	t.node = strings.ToLower(t.node)
	return t
}

// due is a time of a job without its jitter. The other scheduler may start it up to the time latest.
type due struct {
	at, latest int64
	of         *subject
	paired     bool
}

// subject is a job while it is compared.
type subject struct {
	*Job
	result Result
	dues   []due
	// The ledger has each time after from, up to to. A start is at most delay seconds after its time.
	from, to, delay int64
}

// newSubject works out the times of a job, and the period for which they are complete.
func newSubject(job *Job, t target) (*subject, error) {
	s := &subject{Job: job, from: job.Since.Unix(), to: job.Until.Unix()}
	s.result = Result{Job: job.Key(), Node: t.node, User: t.user, Command: cmp.Or(t.unit, t.command), Paused: job.Paused,
		Both: []Pair{}, OnlyRota: []time.Time{}, OnlyCron: []time.Time{}}
	delay := int64(cronDelay)
	if t.unit != "" {
		delay = timerDelay
	}
	table, err := cronspec.NewTimetable(job.Key(), job.Spec.Schedules)
	if err != nil {
		return nil, err
	}
	for i := range table {
		s.addSchedule(table, i, delay)
	}
	s.dues = slices.DeleteFunc(s.dues, func(d due) bool { return d.at < s.from })
	return s, nil
}

// addSchedule adds the times that the ledger attributes to one schedule.
func (s *subject) addSchedule(table cronspec.Timetable, index int, delay int64) {
	block := &table[index]
	unjittered := func(t model.Time) int64 { return t.Time().Add(-block.Offset()).Unix() }
	delay += int64(time.Duration(block.Spec.Jitter).Seconds())
	since, oldest := model.At(s.Since), model.At(s.Until)
	s.delay, s.to = max(s.delay, delay), min(s.to, unjittered(oldest))
	for i := 0; i < len(s.Fires) && len(s.dues) < maxTimes; i++ {
		f := &s.Fires[i]
		oldest = f.ScheduledAt
		if f.Schedule != index || f.Upstream != nil || f.Last() <= since {
			continue
		}
		times, count := []model.Time{oldest}, 1
		if f.Until != 0 {
			times, count = table[index:index+1].Times(model.Range{From: oldest, To: f.Until + 1}, maxTimes)
		}
		if count > len(times) {
			oldest = f.Until
			break
		}
		for _, t := range times {
			if block.Skip(t) == "" {
				s.dues = append(s.dues, due{at: unjittered(t), latest: unjittered(t) + delay, of: s})
			}
		}
	}
	if block.First(model.Range{From: since + 1, To: oldest}) != 0 { // its row is no longer kept
		s.from = max(s.from, unjittered(oldest))
	}
}
