package leader

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// TestWarningsOfPools: a lower limit names what it holds up; what comes with it, or is
// no lower than before, is no news.
func TestWarningsOfPools(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		w.apply(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 5}}})
		defer w.lead(w.leader().placeShards, w.beating("n1"))()
		for weight, name := range []string{"", "a", "b", "c"} {
			if weight > 0 {
				s := specOf(name)
				s.Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: weight}}
				w.put(s)
			}
		}
		w.startJob("b", "b-1")
		w.startJob("c", "c-1")
		w.after(time.Second)
		changed := specOf("c")
		warnings := func(limit int, changes bool) []string {
			return warningsOf(w.store.Read(), []model.PutJob{{Spec: changed}}, []model.PoolResult{{Name: "db", Limit: limit, Changed: changes}})
		}
		if got := warnings(5, true); got != nil {
			t.Errorf("of a limit that is enough: %q", got)
		}
		if got := warnings(1, false); got != nil {
			t.Errorf("of a limit that is as it was: %q", got)
		}
		want := []string{
			"pool db: 5 of it are in use, and its limit is 1 now; running attempts continue, and no more start until less is in use",
			`job b, task "main": it takes 2 of pool db, whose limit is 1 now; it would wait until that is raised, or the job changed`,
		}
		if diff := cmp.Diff(want, warnings(1, true)); diff != "" {
			t.Errorf("of a limit that is too low (-want +got):\n%s", diff)
		}
	})
}

// TestWarningsOfNodes are bounded, and count the rest.
func TestWarningsOfNodes(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		var jobs []model.PutJob
		for i := range warn.MaxWarnings + 3 {
			s := specOf(fmt.Sprintf("j%02d", i))
			s.Tasks[0].Weight = 101
			jobs = append(jobs, model.PutJob{Spec: s})
		}
		got := warningsOf(w.store.Read(), jobs, nil)
		if len(got) != warn.MaxWarnings+1 || got[warn.MaxWarnings] != "and 3 more" || !strings.Contains(got[0], "capacity of 100") {
			t.Errorf("%d warnings: %q", len(got), got)
		}
	})
}

// TestWarningsOfJobs: what is legal and hardly meant, and schedules that are over.
func TestWarningsOfJobs(t *testing.T) {
	bubble(t, func(w *world) {
		past := specOf("past")
		past.Schedules = []model.Schedule{{At: []model.Time{1}}}
		next, err := FirstInstants(&past, w.now())
		if err != nil {
			t.Fatal(err)
		}
		odd := specOf("odd")
		odd.Schedules = []model.Schedule{{Cron: "0 0 9 ? * 6"}}
		got := warningsOf(w.store.Read(), []model.PutJob{{Spec: odd, Next: []model.Time{2}}, {Spec: past, Next: next}, {Spec: specOf("by-hand")}}, nil)
		if len(got) != 2 || !strings.Contains(got[0], "job odd: in cron") || !strings.Contains(got[1], "job past: no time") {
			t.Errorf("%q", got)
		}
	})
}

// TestWarningsOfSecrets: one that is missing, or is of another namespace, is named with what to do.
func TestWarningsOfSecrets(t *testing.T) {
	bubble(t, func(w *world) {
		w.apply(model.OpPutSecret, fsm.PutSecret{At: w.now(), Namespace: model.DefaultNamespace, Name: "db", Sealed: []byte("sealed")})
		ours := specOf("a")
		ours.Tasks[0].Env = map[string]string{"DB": "${secrets.db}", "API": "${secrets.api}"}
		theirs := ours
		theirs.Namespace = "ops"
		want := []string{
			`job a: it needs a secret that is missing: secret api: not found in the namespace default: create it with "rota secret put api"`,
			`job ops/a: it needs a secret that is missing: secret api: not found in the namespace ops: create it with "rota secret put --namespace ops api"`,
			`job ops/a: it needs a secret that is missing: secret db: not found in the namespace ops: create it with "rota secret put --namespace ops db"`,
		}
		if diff := cmp.Diff(want, warningsOf(w.store.Read(), []model.PutJob{{Spec: ours}, {Spec: theirs}}, nil)); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestWarningsOfTriggers(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		here, nowhere := specOf("here"), specOf("nowhere")
		here.Triggers = []model.Trigger{{Kind: model.TriggerBoot}}
		nowhere.Triggers, nowhere.Region = here.Triggers, "mars"
		got := strings.Join(warningsOf(w.store.Read(), []model.PutJob{{Spec: here}, {Spec: nowhere}}, nil), "\n")
		if !strings.Contains(got, "job nowhere: no node watches") || strings.Contains(got, "job here") {
			t.Error(got)
		}
	})
}
