package executor

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

func itemsFileOf(env []string) string {
	for _, variable := range env {
		if path, ok := strings.CutPrefix(variable, itemsFileVariable+"="); ok {
			return path
		}
	}
	return ""
}

func TestLongItemsAreInAFile(t *testing.T) {
	root := t.TempDir()
	bubble(t, func(r *rig) {
		r.files.root = root
		items := slices.Repeat([]string{strings.Repeat("x", 1000)}, 200)
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Command: "x", Shards: &model.Shards{Count: 1, Items: items}}}}, nil)
		env := r.request("t", 0).Env
		var got []string
		data, err := os.ReadFile(itemsFileOf(env))
		if err != nil || json.Unmarshal(data, &got) != nil || !slices.Equal(got, items) || !slices.Contains(env, itemsVariable+"="+itemsTooLong) {
			t.Fatalf("%d items in the file, error %v", len(got), err)
		}
		r.procs.endWith(model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}, proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		r.after(10 * step)
		if left, _ := os.ReadDir(root); len(left) > 0 {
			t.Errorf("left after the attempt: %v", left)
		}
	})
}

func TestAStoppingAgentKeepsOnlyTheItemFilesOfRunningAttempts(t *testing.T) {
	root := t.TempDir()
	bubble(t, func(r *rig) {
		r.files.root = root
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Command: "x", Shards: &model.Shards{Count: 2, Items: []string{"a", "b"}}}}}, nil)
		ended, running := itemsFileOf(r.request("t", 0).Env), itemsFileOf(r.request("t", 1).Env)
		r.listen(true, false) // the result does not reach the log
		r.procs.end(model.AttemptRef{RunID: "run", Task: "t", Attempt: 1}, model.AttemptSucceeded)
		r.end()
		if _, err := os.Stat(ended); err == nil {
			t.Error("the file of the ended attempt remains")
		}
		if _, err := os.Stat(running); err != nil {
			t.Errorf("the file of the running attempt: %v", err)
		}
	})
}

func TestANewAgentKeepsOnlyTheItemFilesOfItsAttempts(t *testing.T) {
	root := t.TempDir()
	give := func(node, attempt string) string {
		req := proc.StartRequest{ID: attempt}
		if err := newAttemptFiles(root, node).writeItems(&req, "[]"); err != nil {
			t.Fatal(err)
		}
		return itemsFileOf(req.Env)
	}
	exists := func(path string) bool {
		_, err := os.Stat(path)
		return err == nil
	}
	running, ended, other := give("n1", "a"), give("n1", "b"), give("n2", "b")
	files := newAttemptFiles(root, "n1")
	if files.adopt([]string{"a"}); !exists(running) || exists(ended) || !exists(other) {
		t.Errorf("files exist: running %v, ended %v, of another node %v", exists(running), exists(ended), exists(other))
	}
	if files.remove("a"); exists(running) {
		t.Error("the file of an adopted attempt is not removed")
	}
}

func TestAContainerGetsItsItemsAsAVolume(t *testing.T) {
	req := proc.StartRequest{ID: "a", Container: &podman.Container{}}
	if err := newAttemptFiles(t.TempDir(), "n1").writeItems(&req, "[]"); err != nil {
		t.Fatal(err)
	}
	if c := req.Container; itemsFileOf(c.Env) != itemsInContainer || !strings.HasSuffix(c.Volumes[0], ".json:"+itemsInContainer+":ro,z") || req.Env != nil {
		t.Errorf("request %+v, container %+v", req, c)
	}
}
