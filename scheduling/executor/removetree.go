package executor

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"golang.org/x/sys/unix"
)

// maxRemovalDepth bounds the directories that a removal keeps open, each of which holds its whole path.
const maxRemovalDepth = 32

// treeRemover is like RemoveAll, but it also empties directories without write permission, and stops when its context
// ends. Each level is a root of its own, so a symbolic link that appears meanwhile cannot lead out of the tree.
type treeRemover struct {
	// top is the directory that has the trees, and trees lists those that are left. A directory that is too deep is
	// moved there and becomes a tree of its own.
	top   *os.File
	trees []string
}

// removeTrees removes as much as it can of some entries of a directory, and returns the last error.
func removeTrees(ctx context.Context, root *os.Root, names []string) (failure error) {
	top, err := root.Open(".")
	if err != nil {
		return err
	}
	defer top.Close()
	for r := (&treeRemover{top, names}); len(r.trees) > 0; {
		name := r.trees[0]
		r.trees = r.trees[1:]
		if err := r.remove(ctx, root, top, name, 0); err != nil {
			failure = fmt.Errorf("removing %s: %w", name, err)
		}
	}
	return failure
}

// remove removes one entry of a directory, which is open both as parent and as opened.
func (r *treeRemover) remove(ctx context.Context, parent *os.Root, opened *os.File, name string, depth int) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	err := parent.Remove(name)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	info, statErr := parent.Lstat(name)
	if statErr != nil || !info.IsDir() {
		return err
	}
	if info.Mode().Perm()&0o700 != 0o700 && os.Geteuid() != 0 {
		_ = parent.Chmod(name, 0o700) // the next step reports a failure
	}
	if depth == maxRemovalDepth {
		moved := trashPrefix + rand.Text()
		r.trees = append(r.trees, moved)
		return os.NewSyscallError("renameat", unix.Renameat(int(opened.Fd()), name, int(r.top.Fd()), moved))
	}
	dir, err := parent.OpenRoot(name)
	if err != nil {
		return err
	}
	defer dir.Close()
	if err := r.removeEntries(ctx, dir, depth+1); err != nil {
		return err
	}
	return parent.Remove(name)
}

func (r *treeRemover) removeEntries(ctx context.Context, dir *os.Root, depth int) (failure error) {
	const batch = 1024
	f, err := dir.Open(".")
	if err != nil {
		return err
	}
	defer f.Close()
	for ctx.Err() == nil {
		names, err := f.Readdirnames(batch)
		if errors.Is(err, io.EOF) {
			return failure
		} else if err != nil {
			return err
		}
		for _, name := range names {
			if err := r.remove(ctx, dir, f, name, depth); err != nil {
				failure = err
			}
		}
	}
	return ctx.Err()
}
