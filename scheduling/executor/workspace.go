package executor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/internal/workdir"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	workspaceVariable = "ROTA_WORKSPACE"
	filesVariable     = "ROTA_FILES_DIR"
	// A container finds its workspace, or else its files, at these paths.
	workspaceInContainer = "/run/rota/workspace"
	filesInContainer     = "/run/rota/files"
	// workSweepGap is the least time between two sweeps of the workspace directory.
	workSweepGap = 250 * time.Millisecond
	// workSweepRetry is when a sweep is repeated that has failed, or has left the directory of an attempt.
	workSweepRetry = time.Minute
)

// workDir is the default working directory of an attempt that has a workspace or files.
type workDir struct {
	// name is the entry in the node's workspace directory.
	name string
	// onNode is its path on the node, and inTask the path at which the task sees it.
	onNode, inTask string
	isWorkspace    bool
	// filled is set if earlier tasks have left results in the directory.
	filled bool
	files  []model.File
}

// workDirOf returns the directory of an attempt, or nil if it needs none. It does not touch the disk.
func (e *Engine) workDirOf(run *model.Run, s *model.Shard, d *nodestate.Definition) *workDir {
	var name, inContainer string
	switch {
	case s.InWorkspace && run.Workspace != nil:
		name, inContainer = workdir.WorkspaceName(run.Workspace.ID), workspaceInContainer
	case len(d.Files) > 0:
		name, inContainer = workdir.FilesName(s.Ref().String()), filesInContainer
	default:
		return nil
	}
	w := &workDir{name: name, onNode: filepath.Join(e.workDirs.Path, name), isWorkspace: inContainer == workspaceInContainer, files: d.Files}
	w.filled = w.isWorkspace && run.Workspace.Filled
	if w.inTask = w.onNode; d.Task.Container != nil {
		w.inTask = inContainer
	}
	return w
}

// resolve returns the task with a dir that is the directory, or below it, unless the task names an absolute one. w may be nil.
func (w *workDir) resolve(task *model.Task) *model.Task {
	if w == nil || path.IsAbs(task.Dir) || task.DirInHome() {
		return task
	}
	resolved := *task
	resolved.Dir = path.Join(w.inTask, task.Dir)
	return &resolved
}

// addVariables names the directory in an environment. w may be nil.
func (w *workDir) addVariables(env map[string]string) {
	if w != nil && w.isWorkspace {
		env[workspaceVariable] = w.inTask
	}
	if w != nil && len(w.files) > 0 {
		env[filesVariable] = w.inTask
	}
}

// claimFiles refuses to replace a file that a running attempt uses with a different one. The tasks of one job cannot
// have such files, but jobs that share a workspace can.
func (e *Engine) claimFiles(own *attempt, w *workDir) error {
	if !w.isWorkspace || len(w.files) == 0 {
		return nil
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	for ref, a := range e.mayBeRunning {
		if a.workDir != w.name {
			continue
		}
		for _, used := range a.files {
			if slices.ContainsFunc(w.files, func(f model.File) bool { return f.Name == used.Name && f.Content != used.Content }) {
				return fmt.Errorf("task %s of run %s uses a different file %q in the same workspace: give the files different names", ref.Task, ref.RunID, used.Name)
			}
		}
	}
	own.files = w.files
	return nil
}

// provide makes the directory of an attempt, writes its files as the attempt's user, and mounts it in its container.
func (e *Engine) provide(req *proc.StartRequest, w *workDir) error {
	if req.PrivateTmp && proc.HiddenByPrivateTmp(w.onNode) {
		return fmt.Errorf("private_tmp would hide %s: set the agent's workspace_dir to a directory outside /tmp and /var/tmp", w.onNode)
	}
	if w.filled {
		if _, err := os.Lstat(w.onNode); errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("the workspace %s with the files of the earlier tasks is gone: "+
				"start a new run, or retry with --from-task and name the first task that uses the workspace", w.onNode)
		}
	}
	uid, gid, err := e.users.IDs(req.User)
	if err != nil {
		return err
	}
	if err := e.workDirs.Create(w.name, uid, gid); err != nil {
		return fmt.Errorf("making the task's directory: %w", err)
	}
	tick.Wake(e.workDirsChanged)
	source, files := w.onNode, w.files
	if req.Container != nil && !w.isWorkspace {
		// The image may have any user. That user can read a subdirectory, which the private directory hides on the node.
		source, files = filepath.Join(source, "files"), slices.Clone(files)
		for i := range files {
			files[i].Name = "files/" + files[i].Name
		}
	}
	if c := req.Container; c != nil {
		c.Volumes = append(slices.Clip(c.Volumes), source+":"+w.inTask+":z")
	}
	var failure error
	err = e.users.As(req.User, func() { failure = workdir.WriteFiles(w.onNode, files) })
	return errors.Join(err, failure)
}

// sweepWorkDirs removes the workspaces and files that neither the log nor a local attempt needs. It watches the state
// only once the workspace directory exists, so it costs nothing on a node that never had a workspace.
func (e *Engine) sweepWorkDirs(ctx context.Context) error {
	for ctx.Err() == nil {
		if _, err := os.Stat(e.workDirs.Path); errors.Is(err, fs.ErrNotExist) {
			select {
			case <-ctx.Done():
			case <-e.workDirsChanged:
			}
			continue
		}
		renewed, v := e.cfg.Lease.Renewed(), e.cfg.State.Watch()
		if !e.cfg.Lease.CaughtUp(v.Index()) { // a log that is being replayed may not name every workspace yet
			e.wait(ctx, v, 0, renewed)
			continue
		}
		v.Workspaces() // on a server, this makes Wait notice their changes
		var again model.Time
		if !e.sweepWorkDirsOnce(ctx) {
			again = e.cfg.Clock.Now().Add(model.Duration(workSweepRetry))
		}
		e.wait(ctx, v, again, e.workDirsChanged)
		tick.Sleep(ctx, workSweepGap)
	}
	return nil
}

// CheckWorkspaces returns the error with which the workspace directory would be refused. It is safe for concurrent use.
func (e *Engine) CheckWorkspaces() error { return e.workDirs.Check() }

// sweepWorkDirsOnce reports whether only workspaces that the log names are left.
func (e *Engine) sweepWorkDirsOnce(ctx context.Context) (settled bool) {
	settled = true
	err := e.workDirs.Sweep(ctx, func() func(string) bool {
		inUse, v := e.workDirsInUse(), e.cfg.State.Read()
		named := map[string]bool{}
		for w := range v.Workspaces() {
			named[workdir.WorkspaceName(w.ID)] = true
		}
		for s := range v.Held() { // its start may be repeated because the response was lost
			inUse[workdir.FilesName(s.Ref().String())] = true
		}
		return func(name string) bool {
			used := inUse[name] || inUse[name[:strings.LastIndexByte(name, '.')+1]]
			settled = settled && (named[name] || !used)
			return named[name] || used
		}
	})
	failure := e.mounts.Report(e.cfg.Logger, err)
	if now := e.cfg.Clock.Mono(); failure != nil && ctx.Err() == nil && now >= e.nextSweepWarning {
		e.nextSweepWarning = now + int64(workSweepRetry)
		e.cfg.Logger.Warn("cannot remove old workspaces; trying again", "error", failure)
	}
	return settled && err == nil
}

// workDirsInUse returns the names of the directories in which a process may be running. The workspace of an attempt
// that an earlier agent started is unknown, so the result has the prefix of its run's workspaces, which ends with a dot.
func (e *Engine) workDirsInUse() map[string]bool {
	names := map[string]bool{}
	e.mu.Lock()
	defer e.mu.Unlock()
	for ref, a := range e.mayBeRunning {
		switch {
		case a.workDir != "":
			names[a.workDir] = true
		case a.adopted:
			names[workdir.FilesName(ref.String())], names[workdir.WorkspaceName(ref.RunID+".")] = true, true
		}
	}
	return names
}

// mayBeRunning yields the attempts that may have a process. The caller holds e.mu.
func (e *Engine) mayBeRunning(yield func(model.AttemptRef, *attempt) bool) {
	for ref, a := range e.attempts {
		if (a.state == starting || a.state == live) && !yield(ref, a) {
			return
		}
	}
	for a, ref := range e.adopting {
		if !yield(ref, a) {
			return
		}
	}
}

// OpenWorkspaces counts the workspaces on this node in which an active run has files. inContact is true if the node has
// a lease, and can therefore still get the tasks of those runs.
func (e *Engine) OpenWorkspaces() (count int, inContact bool) {
	v := e.cfg.State.Read()
	for w := range v.Workspaces() {
		if w.Open {
			count++
		}
	}
	_, _, inContact = e.cfg.Lease.Check(e.cfg.Clock.Mono(), v.Index())
	return count, inContact
}
