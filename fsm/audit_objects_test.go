package fsm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// auditedBy returns the subjects of the audit rows that a command adds, in their order.
func (l *lab) auditedBy(op model.Opcode, command any) (subjects []string) {
	l.t.Helper()
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	before := count(l.view().Audit())
	l.must(op, command)
	rows := slices.Collect(l.view().Audit())
	for _, row := range slices.Backward(rows[:len(rows)-before]) {
		subjects = append(subjects, "["+row.Namespaces+"] "+row.Subject)
	}
	return subjects
}

func TestAnApplyAuditsExactlyTheObjectsThatItChanges(t *testing.T) {
	l := newLab(t)
	var cmd model.ApplyDeclared
	file := &cmd.Rest.File
	file.At = l.now
	for _, name := range []string{"a", "b", "c", "d", "e", "f", "payroll"} {
		file.Jobs = append(file.Jobs, model.PutJob{Spec: spec(name, 0)})
	}
	file.Jobs[1].Spec.Namespace = "other"
	file.Pools = []model.PutPool{{Name: "db", Limit: 1}}
	cmd.Defaults = []model.NamespaceDefaults{{Namespace: "other", Defaults: model.Defaults{Timezone: "UTC"}}}
	check := func(when string, want ...string) {
		t.Helper()
		if diff := cmp.Diff(want, l.auditedBy(model.OpApplyDeclared, cmd)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", when, diff)
		}
	}
	check("the first apply", "[] pool db", "[default] job a, job c, job d, job e, job f", "[default] job payroll",
		"[other] defaults of namespace other", "[other] job other/b")
	check("an apply that changes nothing")
	file.Jobs[6].Spec.Description = "changed"
	check("a change of the last job", "[default] job payroll")
}

func TestTheAuditLogDoesNotCutLongNames(t *testing.T) {
	l := newLab(t)
	cmd := model.PutJobs{At: l.now}
	for i := range 7 {
		job := spec(fmt.Sprint(strings.Repeat("j", 60), i), 0)
		job.Namespace = strings.Repeat("n", 60)
		cmd.Jobs = append(cmd.Jobs, model.PutJob{Spec: job})
	}
	subjects := strings.Join(l.auditedBy(model.OpPutJobs, cmd), "\n")
	for _, job := range cmd.Jobs {
		if n := strings.Count(subjects, job.Spec.Key().String()); n != 1 {
			t.Errorf("job %s is named %d times in:\n%s", job.Spec.Key(), n, subjects)
		}
	}
}

func TestABackfillAuditsEveryJobThatGetsTimes(t *testing.T) {
	l := newLab(t)
	cmd := QueueBackfills{At: l.now, Trigger: model.TriggerBackfill}
	for _, name := range []string{"a", "b", "c", "d", "e", "f", "g"} {
		l.put(spec(name, 1))
		cmd.Jobs = append(cmd.Jobs, BackfillJob{Job: key(name), Times: []BackfillTime{{Time: l.now - minute}}})
	}
	cmd.Jobs[0].Times = nil
	want := []string{"[default] job b, job c, job d, job e, job f: backfill", "[default] job g: backfill"}
	if diff := cmp.Diff(want, l.auditedBy(model.OpQueueBackfills, cmd)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
