package executor

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

const (
	itemsVariable     = "ROTA_SHARD_ITEMS"
	itemsFileVariable = "ROTA_SHARD_ITEMS_FILE"
	// itemsTooLong replaces a list that does not fit into a variable. It is not JSON, so that a program which ignores
	// the file fails instead of processing an empty list.
	itemsTooLong = "(too long for a variable: read the file $" + itemsFileVariable + ")"
	// itemsInContainer is where a container finds the file.
	itemsInContainer = "/run/rota/items.json"
)

// attemptFiles keeps the script of an attempt, and the items of its shard, in files while it runs.
//
// The task may run as any user and may have a private /tmp, so the files are in a directory that all users share. Each
// attempt has a subdirectory that others cannot list.
type attemptFiles struct {
	// root is the shared directory, and prefix starts the names that belong to this node.
	root, prefix string

	mu   sync.Mutex
	dirs map[string]string // by the digest of the attempt's ID
	// mounted lists the directories that could not be removed because they have a mount point.
	mounted []string
}

func newAttemptFiles(root, outputDir string) *attemptFiles {
	return &attemptFiles{root: root, prefix: "rota-" + digest(outputDir) + "-", dirs: map[string]string{}}
}

func digest(s string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(s))) }

// dirOf returns the directory of an attempt, and creates it if necessary.
func (f *attemptFiles) dirOf(attempt string) (string, error) {
	if f.root == "" {
		return "", errors.New("this node has no directory for such files")
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	key := digest(attempt)
	if dir := f.dirs[key]; dir != "" {
		return dir, nil
	}
	dir, err := os.MkdirTemp(f.root, f.prefix+key+"-")
	if err != nil {
		return "", err
	}
	f.dirs[key] = dir
	return dir, os.Chmod(dir, 0o711) //nolint:gosec // the task's user must pass through it
}

// writeScript writes an executable file that only the given user can read, and returns its path.
func (f *attemptFiles) writeScript(attempt string, file model.File, uid, gid int) (string, error) {
	dir, err := f.dirOf(attempt)
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, file.Name)
	// A process that is forked now would inherit the open file, and a script that executes itself would get ETXTBSY.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	if err := os.WriteFile(path, []byte(file.Content), 0o500); err != nil { //nolint:gosec // a script may execute itself
		return "", err
	}
	return path, os.Lchown(path, uid, gid)
}

// writeItems writes the items of an attempt to a file, and names that file in the request's environment. The user in a
// container is unknown, so everyone can read the file, but only the task knows its random name.
func (f *attemptFiles) writeItems(req *proc.StartRequest, items string) error {
	dir, err := f.dirOf(req.ID)
	if err != nil {
		return err
	}
	path := filepath.Join(dir, rand.Text()+".json")
	if err := errors.Join(os.WriteFile(path, []byte(items), 0o600), os.Chmod(path, 0o444)); err != nil {
		return err
	}
	if c := req.Container; c != nil {
		c.Volumes = append(slices.Clip(c.Volumes), path+":"+itemsInContainer+":ro,z") // z labels the file for SELinux
		c.Env = append(c.Env, itemsFileVariable+"="+itemsInContainer)
	} else {
		req.Env = append(req.Env, itemsFileVariable+"="+path)
	}
	return nil
}

// remove deletes the files of an attempt, if it has any.
func (f *attemptFiles) remove(attempt string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.dirs) == 0 {
		return
	}
	if key := digest(attempt); f.dirs[key] != "" {
		_ = f.removeDir(f.dirs[key])
		delete(f.dirs, key)
	}
}

// removeDir removes the directory of an attempt. If it has a mount point, sweepAttemptFiles reports that and tries again.
// After any other failure, the directory is left to the next agent. f.mu must be held.
func (f *attemptFiles) removeDir(dir string) error {
	err := dirtree.Remove(dir)
	if _, mounted := errors.AsType[*dirtree.MountError](err); mounted {
		f.mounted = append(f.mounted, dir)
	}
	return err
}

// retryMounted repeats the removals that stopped at a mount point.
func (f *attemptFiles) retryMounted() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	dirs := f.mounted
	f.mounted = nil
	var errs []error
	for _, dir := range dirs {
		errs = append(errs, f.removeDir(dir))
	}
	return errors.Join(errs...)
}

// adopt takes over the files that an earlier agent wrote for the given attempts, and deletes its other files.
func (f *attemptFiles) adopt(attempts []string) {
	if f.root == "" {
		return
	}
	live := map[string]bool{}
	for _, id := range attempts {
		live[digest(id)] = true
	}
	entries, _ := os.ReadDir(f.root) // if that fails, so does give, which reports it
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, entry := range entries {
		rest, own := strings.CutPrefix(entry.Name(), f.prefix)
		key, _, _ := strings.Cut(rest, "-")
		if dir := filepath.Join(f.root, entry.Name()); own && live[key] {
			f.dirs[key] = dir
		} else if own {
			_ = f.removeDir(dir)
		}
	}
}

// giveItems hands the items of a shard to its process in a file. Failing to write the file is an error only if the
// items are not in the environment either.
func (e *Engine) giveItems(req *proc.StartRequest, items string) error {
	err := e.files.writeItems(req, items)
	if err != nil && !fitsVariable(items) {
		return fmt.Errorf("the shard's items are too long for %s, and cannot be written to a file: %w", itemsVariable, err)
	}
	if err != nil && e.cfg.ItemsDir != "" {
		e.cfg.Logger.Warn("cannot write the items of a shard to a file; the attempt runs without "+itemsFileVariable, "attempt", req.ID, "error", err)
	}
	return nil
}

func fitsVariable(items string) bool {
	return len(itemsVariable)+len("=")+len(items) <= script.MaxArgument
}

func (e *Engine) sweepAttemptFiles() {
	if err := e.mounts.Report(e.cfg.Logger, e.files.retryMounted()); err != nil {
		e.cfg.Logger.Warn("cannot remove the files of ended attempts; trying again later", "dir", e.cfg.ItemsDir, "error", err)
	}
}

// adoptAttemptFiles runs once, after the attempts of an earlier agent have been adopted.
func (e *Engine) adoptAttemptFiles() {
	var ids []string
	e.mu.Lock()
	for ref := range e.attempts {
		ids = append(ids, ref.String())
	}
	e.mu.Unlock()
	e.files.adopt(ids)
}

// removeEndedAttemptFiles runs when the executor stops. It removes the files that the reconciler has not removed yet, because
// there may be no next agent to remove them.
func (e *Engine) removeEndedAttemptFiles() {
	var ids []string
	e.mu.Lock()
	for ref, a := range e.attempts {
		if a.state == ended || a.state == tombstoned {
			ids = append(ids, ref.String())
		}
	}
	e.mu.Unlock()
	for _, id := range ids {
		e.files.remove(id)
	}
}
