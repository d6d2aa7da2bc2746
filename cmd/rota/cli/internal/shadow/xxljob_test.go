package shadow

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
)

func fromXXLJob(id, expr string) Job {
	return changed(at("xxl-"+id, "", expr), func(j *Job) { j.Spec.Labels = map[string]string{"imported": "xxl-job", "xxl_job_id": id} })
}

// triggers returns an export with rows of the form "ID HH:MM:SS MESSAGE", between two manual starts.
func triggers(rows ...string) string {
	text := "job_id,trigger_time,trigger_msg\n9,2026-12-31 09:00:00,Manual trigger\n9,2026-12-31 13:29:00,Manual trigger\n"
	for _, row := range rows {
		fields := strings.SplitN(row+" ", " ", 3)
		text += fmt.Sprintf("%s,2026-12-31 %s,%s\n", fields[0], fields[1], fields[2])
	}
	return text
}

func TestCompareWithXXLJob(t *testing.T) {
	twice, both := fromXXLJob("1", "0 11,12 * * *"), triggers("1 11:00:00", "1 12:00:01")
	released := changed(twice, func(j *Job) { j.Shadow, j.ReleasedAt = false, j.Fires[1].ScheduledAt })
	for name, c := range map[string]struct {
		jobs  []Job
		files []string
		want  string
	}{
		"agrees":             {[]Job{twice}, []string{both, both}, "agrees 2 0 0"},
		"shards and retries": {[]Job{twice}, []string{triggers("1 11:00:00", "1 11:00:00", "1 11:00:10 Fail retry trigger", "1 12:00:00")}, "agrees 2 0 0"},
		"each second":        {[]Job{fromXXLJob("1", "0-2 0 11 * * *")}, []string{triggers("1 11:00:00", "1 11:00:01", "1 11:00:02")}, "agrees 3 0 0"},
		"differs":            {[]Job{twice}, []string{triggers("1 11:00:00", "1 12:30:00")}, "differs 1 1 1"},
		"unknown job":        {[]Job{twice}, []string{both, triggers("12 11:00:00")}, "agrees 2 0 0; XXL-JOB  job 12 [] 1"},
		"runs twice":         {[]Job{released}, []string{both}, "XXL-JOB  job 1 [xxl-1] 1"},
		"beside cron":        {[]Job{twice, at("a", "x", "0 11 * * *")}, []string{both, frame + ran("x", "11:00")}, "agrees 2 0 0; agrees 1 0 0"},
		"without the table":  {[]Job{twice}, []string{frame + "Dec 31 10:00:00 web1 backup: dumping xxl_job_log\n"}, "not_compared 0 0 0"},
		"dump": {[]Job{twice}, []string{"INSERT INTO `xxl_job_log` (`job_id`, `trigger_time`) VALUES (1, '2026-12-31 11:00:00'), (1, '2026-12-31 12:00:00');"},
			"agrees 2 0 0"},
	} {
		if got := summary(t, c.jobs, c.files...); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAJobThatIsStoppedInBothSchedulersDoesNotCount(t *testing.T) {
	log := &Log{Now: clock(13, 30), Zone: time.UTC}
	if err := log.Read(strings.NewReader("job_id,trigger_time\n")); !errors.Is(err, errNoTriggers) {
		t.Errorf("an empty table: got %v", err)
	}
	if err := log.Read(strings.NewReader(triggers("1 11:00:00"))); err != nil {
		t.Fatal(err)
	}
	stopped := changed(fromXXLJob("2", "0 12 * * *"), func(j *Job) { j.Paused = true })
	if r := must(Compare([]Job{fromXXLJob("1", "0 11 * * *"), stopped}, log)); !r.Agree {
		t.Errorf("%+v", r.Jobs)
	}
}
