package executor

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/internal/workdir"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

func firstAttempt(task string) model.AttemptRef {
	return model.AttemptRef{RunID: "run", Task: task, Attempt: 1}
}

func workspaceJob() model.JobSpec {
	return model.JobSpec{Name: "j", Workspace: true, Files: []model.File{{Name: "bin/load", Content: "#!/bin/sh\n"}, {Name: "conf", Content: "x"}}, Tasks: []model.Task{
		{Name: "a", Command: "./bin/load"},
		{Name: "b", Command: "x", Args: []string{"${run.workspace}/data"}, Dir: "bin", DependsOn: []string{"a"}},
	}}
}

func must(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func modeOf(path string) os.FileMode {
	info, err := os.Lstat(path)
	if err != nil {
		return 0
	}
	return info.Mode()
}

// finish ends the first attempt of a task, and starts the tasks that follow.
func (r *rig) finish(task, outcome string) {
	r.procs.end(firstAttempt(task), outcome)
	r.after(time.Second)
	r.armPending()
	r.after(time.Second)
}

func TestTasksShareAWorkspaceUntilTheRunSucceeds(t *testing.T) {
	for _, outcome := range []string{model.AttemptSucceeded, model.AttemptFailed} {
		bubble(t, func(r *rig) {
			r.runHere(workspaceJob(), nil)
			dir := r.request("a", 0).Dir
			if modeOf(dir) != os.ModeDir|0o700 || modeOf(dir+"/bin/load") != 0o755 || modeOf(dir+"/conf") != 0o644 {
				t.Fatalf("%q has the mode %v, its script %v, its other file %v", dir, modeOf(dir), modeOf(dir+"/bin/load"), modeOf(dir+"/conf"))
			}
			must(t, os.WriteFile(dir+"/data", nil, 0o600))
			r.finish("a", model.AttemptSucceeded)
			b := r.request("b", 0)
			if b.Dir != dir+"/bin" || modeOf(b.Argv[1]) == 0 || !slices.Contains(b.Env, "ROTA_WORKSPACE="+dir) || !slices.Contains(b.Env, "ROTA_FILES_DIR="+dir) {
				t.Errorf("the second task gets %+v", b)
			}
			if open, _ := r.OpenWorkspaces(); open != 1 {
				t.Errorf("%d workspaces are open, want 1", open)
			}
			r.finish("b", outcome)
			if entries, _ := os.ReadDir(r.workDirs.Path); (len(entries) == 1) != (outcome == model.AttemptSucceeded) {
				t.Errorf("after the run has %s, the node has %v", outcome, entries)
			}
		})
	}
}

func TestAVanishedWorkspaceIsNotReplacedByAnEmptyOne(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(workspaceJob(), nil)
		dir := r.request("a", 0).Dir
		must(t, os.RemoveAll(dir))
		r.finish("a", model.AttemptSucceeded)
		if s := r.store.Read().Shard("run", "b", 0); s.State != model.ShardFailed || !strings.Contains(s.Reason, "--from-task") {
			t.Fatalf("the second task is %s: %s", s.State, s.Reason)
		}
		for i, from := range []string{"b", "a"} {
			retry := fsm.RetryRunWithOptions{RetryRun: fsm.RetryRun{At: r.clock.Now(), ID: "run", Number: i + 1}, From: []string{from}}
			r.apply(model.OpRetryRunWithOptions, retry)
			r.armPending()
			r.after(time.Second)
			if exists := modeOf(dir) != 0; exists != (from == "a") {
				t.Errorf("after a retry from task %s, the workspace exists: %v", from, exists)
			}
		}
	})
}

func TestTheOutputOfAFailedTaskIsNoEmptyText(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(model.JobSpec{Name: "j", Tasks: []model.Task{
			{Name: "a", Command: "mktemp"},
			{Name: "b", Command: "rm", Args: []string{"/tmp/${tasks.a.output}"}, DependsOn: []string{"a"}, RunIf: model.RunIfAllDone},
		}}, nil)
		r.finish("a", model.AttemptFailed)
		if s := r.store.Read().Shard("run", "b", 0); s.State != model.ShardFailed || !strings.Contains(s.Reason, "has not succeeded") {
			t.Errorf("the second task is %s: %s", s.State, s.Reason)
		}
	})
}

func TestPlantedLinksAreNotFollowed(t *testing.T) {
	outside := t.TempDir()
	must(t, os.WriteFile(outside+"/load", []byte("kept"), 0o600))
	bubble(t, func(r *rig) {
		r.runHere(workspaceJob(), nil)
		dir := r.request("a", 0).Dir
		must(t, os.RemoveAll(dir+"/bin"), os.Symlink(outside, dir+"/bin"), os.Remove(dir+"/conf"), os.Symlink(outside+"/load", dir+"/conf"))
		must(t, os.MkdirAll(dir+"/locked/deep", 0o700), os.Symlink(outside, dir+"/locked/deep/link"), os.Chmod(dir+"/locked/deep", 0), os.Chmod(dir+"/locked", 0o500))
		r.finish("a", model.AttemptSucceeded)
		if modeOf(dir+"/bin/load") != 0o755 || modeOf(dir+"/conf") != 0o644 {
			t.Error("the files were not written again")
		}
		r.finish("b", model.AttemptSucceeded)
		if entries, _ := os.ReadDir(r.workDirs.Path); len(entries) != 1 {
			t.Errorf("the node still has %v", entries)
		}
	})
	if data, _ := os.ReadFile(outside + "/load"); string(data) != "kept" {
		t.Errorf("the file outside the workspace now has %q", data)
	}
}

func TestFilesWithoutAWorkspaceLastForOneAttempt(t *testing.T) {
	bubble(t, func(r *rig) {
		spec := workspaceJob()
		spec.Workspace, spec.Tasks = false, spec.Tasks[:1]
		r.runHere(spec, nil)
		r.after(2 * workSweepRetry)
		req := r.request("a", 0)
		if modeOf(req.Dir+"/bin/load") != 0o755 || !slices.Contains(req.Env, "ROTA_FILES_DIR="+req.Dir) || strings.Contains(strings.Join(req.Env, " "), "ROTA_WORKSPACE") {
			t.Fatalf("request %+v", req)
		}
		if r.finish("a", model.AttemptFailed); modeOf(req.Dir) != 0 {
			t.Error("the directory outlasts its attempt")
		}
	})
}

func TestAContainerGetsItsDirectoryAsAVolume(t *testing.T) {
	for inContainer, workspace := range map[string]bool{workspaceInContainer: true, filesInContainer: false} {
		bubble(t, func(r *rig) {
			spec := workspaceJob()
			spec.Workspace, spec.Tasks = workspace, []model.Task{{Name: "a", Driver: model.DriverPodman, Container: &model.Container{Image: "alpine"}}}
			r.runHere(spec, nil)
			c := r.request("a", 0).Container
			source, _, _ := strings.Cut(c.Volumes[0], ":")
			if c.Dir != inContainer || c.Volumes[0] != source+":"+inContainer+":z" || modeOf(source+"/conf") != 0o644 || !slices.Contains(c.Env, "ROTA_FILES_DIR="+inContainer) {
				t.Errorf("container %+v", c)
			}
		})
	}
}

func TestAWorkspaceBelongsToTheTasksUser(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can start tasks as another user")
	}
	bubble(t, func(r *rig) {
		parent := filepath.Dir(r.workDirs.Path)
		must(t, os.Chmod(parent, 0o711), os.Chmod(filepath.Dir(parent), 0o711))
		spec := workspaceJob()
		spec.Tasks[0].User, spec.Tasks[1].User = "54321:54322", "54321:54322"
		r.runHere(spec, nil)
		for _, name := range []string{"", "/bin", "/bin/load"} {
			var stat syscall.Stat_t
			if must(t, syscall.Stat(r.request("a", 0).Dir+name, &stat)); stat.Uid != 54321 || stat.Gid != 54322 {
				t.Errorf("%q belongs to %d:%d", name, stat.Uid, stat.Gid)
			}
		}
	})
}

func TestOldWorkspacesAreRemovedOnlyAfterCatchingUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		unknown, adopted := workdir.WorkspaceName("old.1"), workdir.WorkspaceName("run.7")
		must(t, r.workDirs.Create(unknown, -1, -1), r.workDirs.Create(adopted, -1, -1))
		id := firstAttempt("a").String()
		r.procs.known[id] = &proc.Status{ID: id, State: proc.Running}
		exists := func(name string) bool { return modeOf(filepath.Join(r.workDirs.Path, name)) != 0 }
		r.run()
		defer r.end()
		if r.after(time.Hour); !exists(unknown) {
			t.Fatal("a workspace was removed before the state had caught up")
		}
		r.grant()
		if r.after(time.Second); exists(unknown) || !exists(adopted) {
			t.Fatalf("the unknown workspace exists: %t; that of a live attempt: %t", exists(unknown), exists(adopted))
		}
		r.procs.end(firstAttempt("a"), model.AttemptKilled)
		if r.after(time.Second); exists(adopted) {
			t.Error("the workspace outlasts its last attempt")
		}
	})
}

// startingAfterItsRun returns an attempt whose start has waited for a halted supervisor until after its run was
// deleted, and the attempt's workspace.
func (r *rig) startingAfterItsRun() (a *attempt, dir string) {
	a = &attempt{state: starting, workDir: workdir.WorkspaceName("caller.7")}
	dir = filepath.Join(r.workDirs.Path, a.workDir)
	r.Engine.mu.Lock()
	r.attempts[firstAttempt("a")] = a
	r.Engine.mu.Unlock()
	must(r.t, r.workDirs.Create(a.workDir, -1, -1))
	tick.Wake(r.workDirsChanged)
	r.grant()
	if r.after(time.Second); modeOf(dir) == 0 {
		r.t.Fatal("the workspace was removed during the start")
	}
	return a, dir
}

func TestAWorkspaceIsRemovedAfterARefusedStart(t *testing.T) {
	bubble(t, func(r *rig) {
		a, dir := r.startingAfterItsRun()
		r.started(r.t.Context(), firstAttempt("a"), a, proc.ErrExpired)
		if r.after(time.Second); modeOf(dir) != 0 {
			t.Error("the workspace outlasts the refused start")
		}
	})
}

func TestAWorkspaceIsKeptWhileARepeatedStartIsAdopted(t *testing.T) {
	bubble(t, func(r *rig) {
		a, dir := r.startingAfterItsRun()
		withFile := func(content string) *workDir {
			return &workDir{name: a.workDir, isWorkspace: true, files: []model.File{{Name: "conf", Content: content}}}
		}
		must(t, r.claimFiles(a, withFile("x")))
		listed := make(chan struct{})
		r.procs.mu.Lock()
		id := firstAttempt("a").String()
		r.procs.known[id] = &proc.Status{ID: id, State: proc.Running}
		r.procs.slowList, r.procs.failing = listed, true // the process survives the kill
		r.procs.mu.Unlock()
		go r.started(r.t.Context(), firstAttempt("a"), a, proc.ErrRepeated)
		r.after(step)
		tick.Wake(r.workDirsChanged)
		if r.after(time.Second); modeOf(dir) == 0 {
			t.Error("the workspace was removed while a process could be running in it")
		}
		if r.claimFiles(&attempt{}, withFile("other")) == nil {
			t.Error("another job may replace a file during the adoption")
		}
		close(listed)
		if r.after(time.Second); modeOf(dir) == 0 {
			t.Error("the workspace of the adopted process was removed")
		}
		if r.claimFiles(&attempt{}, withFile("other")) == nil {
			t.Error("another job may replace a file of the adopted process")
		}
		r.procs.end(firstAttempt("a"), model.AttemptSucceeded)
		if r.after(time.Second); modeOf(dir) != 0 {
			t.Error("the workspace remains after the process has ended")
		}
	})
}

func TestADirectoryOfOthersIsLeftAlone(t *testing.T) {
	for want, prepare := range map[string]func(dir string) error{
		"files that are not this node's": func(string) error { return nil },
		"is used by node other": func(dir string) error {
			return os.WriteFile(filepath.Join(dir, ".rota-node"), []byte("id other"), 0o600)
		},
		"no other user may write": func(dir string) error { return os.Chmod(dir, 0o777) },
	} {
		d := &workdir.Dir{Path: filepath.Join(t.TempDir(), "work"), NodeID: self, NodeName: self}
		must(t, os.MkdirAll(d.Path+"/run-1", 0o700), prepare(d.Path))
		err := d.Sweep(context.Background(), func() func(string) bool { return func(string) bool { return false } })
		if err == nil || !strings.Contains(err.Error(), want) || modeOf(d.Path+"/run-1") == 0 || d.Check() == nil || d.Create("run-2", -1, -1) == nil {
			t.Errorf("error %v, want %q", err, want)
		}
	}
}

func TestAFileThatAnAttemptUsesIsNotReplaced(t *testing.T) {
	bubble(t, func(r *rig) {
		r.runHere(workspaceJob(), nil)
		shared := &workDir{name: filepath.Base(r.request("a", 0).Dir), isWorkspace: true, files: []model.File{{Name: "conf", Content: "x"}}}
		must(t, r.claimFiles(&attempt{}, shared))
		if shared.files[0].Content = "other"; r.claimFiles(&attempt{}, shared) == nil {
			t.Error("another job may replace the file")
		}
	})
}
