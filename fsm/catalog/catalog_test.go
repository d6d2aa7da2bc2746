package catalog

import (
	"fmt"
	"maps"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestPublishedJobsNeverChange: the writer changes entries in place only while no catalog has them.
func TestPublishedJobsNeverChange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, rows := NewWriter(), map[string]*model.Job{}
		published := map[*Catalog]map[string]*model.Job{}
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			name := fmt.Sprint(rapid.IntRange(0, 3).Draw(t, "job"))
			switch action := rapid.IntRange(0, 3).Draw(t, "action"); {
			case action == 3:
				w.Compact()
			case action == 0:
				published[w.Publish()] = maps.Clone(rows)
			case action == 1 && rows[name] != nil:
				w.Update(rows[name], nil)
				delete(rows, name)
			default:
				rows[name] = &model.Job{Namespace: "ns", Name: name}
				w.Update(nil, rows[name])
			}
		}
		published[w.Publish()] = rows
		for c, want := range published {
			got := map[string]*model.Job{}
			for j := range c.Jobs(model.Selector{}, model.JobKey{}) {
				got[j.Key.Name] = j.Row
			}
			if !maps.Equal(got, want) {
				t.Fatalf("a catalog has %v, and had %v", got, want)
			}
		}
	})
}

func TestLabelsFollowTheCurrentVersion(t *testing.T) {
	w, key := NewWriter(), model.JobKey{Namespace: "ns", Name: "a"}
	version := func(number uint64, labels map[string]string) *model.JobVersion {
		v := &model.JobVersion{Namespace: key.Namespace, Name: key.Name, Version: number}
		v.SetSpec(&model.JobSpec{Labels: labels})
		return v
	}
	expect := func(step, want string) {
		t.Helper()
		if got, _ := w.Publish().Job(key).Labels().Get("team"); got != want {
			t.Errorf("%s: the team is %q, want %q", step, got, want)
		}
	}
	versions := []*model.JobVersion{version(1, map[string]string{"team": "red"}), version(2, nil), version(3, map[string]string{"team": "blue"})}
	var job *model.Job
	for i, team := range []string{"red", "", "blue"} {
		job = &model.Job{Namespace: key.Namespace, Name: key.Name, Version: versions[i].Version}
		w.Update(nil, job)
		w.Update(nil, versions[i])
		expect(fmt.Sprint("version ", job.Version), team)
	}
	w.Update(versions[0], versions[0])
	expect("after a change to an old version", "blue")
	w.Update(versions[0], nil)
	expect("without an old version", "blue")

	// The labels of the deleted job differ here only to show where the result comes from.
	w.Update(nil, &model.DeletedJob{Job: *job, Labels: versions[0].Labels()})
	w.Update(job, nil)
	expect("after the delete", "blue")
	w.Update(versions[2], nil)
	expect("without the last version", "red")
}
