// Package workdir manages the directory in which a node keeps the workspaces and files of tasks.
//
// It deletes entries only in a directory that the node has claimed, never enters a mounted file system to delete, and
// does not follow the symbolic links that a task leaves behind. The executor decides which entries are needed.
package workdir

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Names in the workspace directory.
const (
	workspacePrefix = "run-"
	filesPrefix     = "files-"
	trashPrefix     = "trash-"
	// ownerFile has the ID and the name of the node that uses the directory.
	ownerFile = ".rota-node"
)

// Dir is the directory that holds a node's workspaces, and the files of attempts that have no workspace.
//
// Only the agent can add or rename its entries, so a task cannot replace one with a symbolic link. Other users may pass
// through it but not list it. Everything below an entry belongs to a task and is not trusted.
//
// A Dir is safe for concurrent use.
type Dir struct {
	Path             string
	NodeID, NodeName string
	// mu makes the creation of an entry and the decision to discard it exclusive. The reconciler never takes it.
	mu sync.Mutex
}

// WorkspaceName returns the name of the entry for a workspace.
func WorkspaceName(id string) string { return workspacePrefix + url.QueryEscape(id) }

// FilesName returns the name of the entry for the files of an attempt without a workspace.
func FilesName(attempt string) string {
	return fmt.Sprintf("%s%.8x", filesPrefix, sha256.Sum256([]byte(attempt)))
}

// Check returns the error with which the directory would be refused. A missing directory passes, because it is created
// when it is first needed.
func (d *Dir) Check() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	root, err := d.open()
	if errors.Is(err, os.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	return root.Close()
}

// open opens the directory. It refuses one that another user could change, or that has the files of another node or
// program, because the node deletes the entries that it does not know. d.mu must be held.
func (d *Dir) open() (*os.Root, error) {
	root, err := os.OpenRoot(d.Path)
	if err != nil {
		return nil, err
	}
	if err := d.claim(root); err != nil {
		root.Close()
		return nil, fmt.Errorf("workspace_dir %s %w", d.Path, err)
	}
	return root, nil
}

func (d *Dir) claim(root *os.Root) error {
	info, err := root.Stat(".")
	if err != nil {
		return fmt.Errorf("cannot be read: %w", err)
	}
	if stat, ok := info.Sys().(*syscall.Stat_t); !ok || int(stat.Uid) != os.Geteuid() || info.Mode()&0o022 != 0 {
		return errors.New("must belong to the agent's user, and no other user may write to it")
	}
	owner, err := root.ReadFile(ownerFile)
	id, name, _ := strings.Cut(strings.TrimSpace(string(owner)), " ")
	switch {
	case id == d.NodeID && name == d.NodeName:
		return nil
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("cannot be read: %w", err)
	case id == "":
		entries, err := fs.ReadDir(root.FS(), ".")
		if err != nil || slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() != ownerFile && e.Name() != "lost+found" }) {
			return errors.Join(errors.New("has files that are not this node's: give the node an empty directory of its own"), err)
		}
	case id != d.NodeID && name != d.NodeName: // a node that was renamed or wiped keeps one of the two
		return fmt.Errorf("is used by node %s: give each node a directory of its own", name)
	}
	if err := errors.Join(root.Chmod(".", 0o711), d.writeOwner(root)); err != nil {
		return fmt.Errorf("cannot be written: %w", err)
	}
	return nil
}

// writeOwner syncs the file, because without it the node would refuse its own workspaces after a power loss.
func (d *Dir) writeOwner(root *os.Root) error {
	f, err := root.OpenFile(ownerFile, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(f, d.NodeID, d.NodeName)
	return errors.Join(err, f.Sync(), f.Close())
}

// Create makes an entry unless it exists, and gives it to a user. IDs of -1 mean the agent's user.
func (d *Dir) Create(name string, uid, gid int) error {
	if d.Path == "" {
		return errors.New("this node has no workspace_dir")
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := os.MkdirAll(d.Path, 0o711); err != nil { //nolint:gosec // the users of tasks must pass through it
		return err
	}
	root, err := d.open()
	if err != nil {
		return err
	}
	defer root.Close()
	err = root.Mkdir(name, 0o700)
	if errors.Is(err, fs.ErrExist) {
		err = dirtree.CheckNotMounted(path.Join(d.Path, name))
	}
	if _, mounted := errors.AsType[*dirtree.MountError](err); mounted {
		return nil // a file system that an earlier task has mounted here keeps its owner
	} else if err != nil {
		return err
	}
	return root.Lchown(name, uid, gid)
}

// Sweep deletes the entries that are not needed. It calls needed after it has listed them, so an entry that is created
// meanwhile is safe. The error is fs.ErrNotExist if the directory does not exist.
func (d *Dir) Sweep(ctx context.Context, needed func() func(name string) bool) error {
	d.mu.Lock()
	root, err := d.open()
	if err != nil {
		d.mu.Unlock()
		return err
	}
	defer root.Close()
	trash, err := discard(ctx, root, needed)
	d.mu.Unlock()
	return errors.Join(err, dirtree.RemoveIn(ctx, d.Path, trash...))
}

// discard renames the entries that are not needed, so that no attempt gets a half-deleted directory. It returns the
// names of all discarded entries. Mounts below an entry move with it.
func discard(ctx context.Context, root *os.Root, needed func() func(name string) bool) (trash []string, err error) {
	dir, err := root.Open(".")
	if err != nil {
		return nil, err
	}
	defer dir.Close()
	names, err := dir.Readdirnames(0) // ReadDir would stat each entry, which blocks on a hung mount
	keep := needed()
	for _, name := range names {
		switch {
		case strings.HasPrefix(name, trashPrefix):
			trash = append(trash, name)
		case (strings.HasPrefix(name, workspacePrefix) || strings.HasPrefix(name, filesPrefix)) && !keep(name):
			renamed := trashPrefix + rand.Text()
			if root.Rename(name, renamed) != nil { // the disk may be full, or the entry may be a mount point
				err = errors.Join(err, dirtree.RemoveIn(ctx, root.Name(), name))
				continue
			}
			trash = append(trash, renamed)
		}
	}
	return trash, err
}

// WriteFiles writes files below a directory. The caller has the file permissions of the directory's owner.
func WriteFiles(dir string, files []model.File) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return fmt.Errorf("the task's user cannot open its directory; every parent of workspace_dir must let that user pass: %w", err)
	}
	defer root.Close()
	for _, file := range files {
		if err := replaceFile(root, file); err != nil {
			return fmt.Errorf("writing file %q: %w", file.Name, err)
		}
	}
	return nil
}

// replaceFile writes a file atomically, because other shards may be reading it. A symbolic link in the place of the
// file or of one of its directories is replaced, not followed.
func replaceFile(root *os.Root, file model.File) error {
	dir := path.Dir(file.Name)
	if err := makeDirs(root, dir); err != nil {
		return err
	}
	mode := fs.FileMode(0o644)
	if strings.HasPrefix(file.Content, "#!") {
		mode = 0o755
		// A process that is forked now would inherit the open file, and running the script would fail with ETXTBSY.
		syscall.ForkLock.RLock()
		defer syscall.ForkLock.RUnlock()
	}
	temporary := path.Join(dir, ".rota-"+rand.Text())
	f, err := root.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	_, err = f.WriteString(file.Content)
	if err = errors.Join(err, f.Chmod(mode), f.Close()); err == nil {
		err = root.Rename(temporary, file.Name)
	}
	if err != nil {
		_ = root.Remove(temporary) // it otherwise goes with the directory
	}
	return err
}

func makeDirs(root *os.Root, dir string) error {
	if dir == "." || dir == "/" {
		return nil
	}
	if err := makeDirs(root, path.Dir(dir)); err != nil {
		return err
	}
	info, err := root.Lstat(dir)
	if err == nil && info.IsDir() {
		return nil
	}
	if err == nil && info.Mode()&fs.ModeSymlink != 0 {
		_ = root.Remove(dir) // another shard may have removed it
	}
	if err := root.Mkdir(dir, 0o755); errors.Is(err, fs.ErrExist) {
		return nil
	} else if err != nil {
		return err
	}
	return root.Chmod(dir, 0o755) // whatever the agent's umask is
}
