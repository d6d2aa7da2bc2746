package contexts

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"
)

func add(name string) func(*File) error {
	return func(f *File) error {
		f.Contexts[name] = Context{Addr: "192.0.2.1", Token: "secret-of-" + name}
		return nil
	}
}

// TestChangesOfSeveral: none of those who change the contexts at the same time loses what another did.
func TestChangesOfSeveral(t *testing.T) {
	path := filepath.Join(t.TempDir(), "rota", "contexts.json")
	var all sync.WaitGroup
	for i := range 20 {
		all.Go(func() {
			if err := Change(t.Context(), path, add(fmt.Sprint(i))); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	file, err := Load(path)
	if err != nil || len(file.Contexts) != 20 {
		t.Errorf("%d contexts are left, error %v", len(file.Contexts), err)
	}
	for name, want := range map[string]os.FileMode{path: 0o600, filepath.Dir(path): 0o700 | os.ModeDir} {
		if info, err := os.Stat(name); err != nil || info.Mode() != want {
			t.Errorf("%s: mode %v, error %v", name, info.Mode(), err)
		}
	}
	if entries, _ := os.ReadDir(filepath.Dir(path)); len(entries) != 2 { // with the lock
		t.Errorf("left behind: %v", entries)
	}
}

func TestChangeThatFails(t *testing.T) {
	path := filepath.Join(t.TempDir(), "contexts.json")
	if err := Change(t.Context(), path, add("a")); err != nil {
		t.Fatal(err)
	}
	before, err := Load(path)
	if err != nil {
		t.Fatal(err)
	}
	no := errors.New("no")
	if err := Change(t.Context(), path, func(f *File) error { delete(f.Contexts, "a"); return no }); !errors.Is(err, no) {
		t.Error(err)
	}
	unlock, err := lock(t.Context(), filepath.Join(filepath.Dir(path), "contexts.lock"))
	if err != nil {
		t.Fatal(err)
	}
	defer unlock()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := Change(ctx, path, add("b")); !errors.Is(err, context.Canceled) {
		t.Errorf("a change beside another: %v", err)
	}
	after, err := Load(path)
	if diff := cmp.Diff(before, after); diff != "" || err != nil {
		t.Errorf("%s, error %v", diff, err)
	}
}

func TestLinkStays(t *testing.T) {
	dir := t.TempDir()
	path, target := filepath.Join(dir, "contexts.json"), filepath.Join(dir, "elsewhere.json")
	if err := errors.Join(os.WriteFile(target, []byte(`{"contexts":{}}`), 0o600), os.Symlink(target, path)); err != nil {
		t.Fatal(err)
	}
	if err := Change(t.Context(), path, add("a")); err != nil {
		t.Fatal(err)
	}
	file, err := Load(target)
	if info, _ := os.Lstat(path); err != nil || len(file.Contexts) != 1 || info.Mode()&os.ModeSymlink == 0 {
		t.Errorf("%v, error %v, mode %v", file.Contexts, err, info.Mode())
	}
}

// TestUnusableFiles: each says what to do, and nothing of what stands in the file.
func TestUnusableFiles(t *testing.T) {
	const good = `{"contexts":{"a":{"addr":"192.0.2.1","token":"s3cret"}}}`
	for name, tc := range map[string]struct {
		text  string
		spoil func(path string) error
		want  string
	}{
		"cut short":      {text: good[:50], want: "correct it, or delete it"},
		"empty":          {want: "delete it"},
		"wrong type":     {text: `{"contexts":{"a":{"addr":["s3cret"]}}}`, want: "contexts"},
		"unknown field":  {text: `{"contexts":{"a":{"addr":"x","tokens":"s3cret"}}}`, want: "tokens"},
		"open to others": {text: good, spoil: func(path string) error { return os.Chmod(path, 0o640) }, want: "chmod 600"},
		"of another user": {text: good, spoil: func(path string) error {
			if os.Geteuid() != 0 {
				return errors.ErrUnsupported
			}
			return os.Chown(path, 12345, -1)
		}, want: "belongs to the user 12345"},
		"a pipe": {spoil: func(path string) error { return errors.Join(os.Remove(path), unix.Mkfifo(path, 0o600)) }, want: "not a regular file"},
		"large":  {text: good + strings.Repeat(" ", maxFile), want: "more than"},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "contexts.json")
			if err := os.WriteFile(path, []byte(tc.text), 0o600); err != nil {
				t.Fatal(err)
			}
			if tc.spoil != nil {
				if err := tc.spoil(path); errors.Is(err, errors.ErrUnsupported) {
					t.Skip("only root can give a file away")
				} else if err != nil {
					t.Fatal(err)
				}
			}
			_, err := Load(path)
			if !errors.Is(err, ErrUnusable) || !strings.Contains(err.Error(), tc.want) || !strings.Contains(err.Error(), path) || strings.Contains(err.Error(), "s3cret") {
				t.Errorf("%v, want %q", err, tc.want)
			}
			if err := Change(t.Context(), path, add("b")); !errors.Is(err, ErrUnusable) {
				t.Errorf("a change of it: %v", err)
			}
		})
	}
}
