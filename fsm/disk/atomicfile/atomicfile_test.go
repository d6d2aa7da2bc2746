package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// wantOnly checks that path has the content and is the only entry of its directory.
func wantOnly(t *testing.T, path, content string) {
	t.Helper()
	if got, err := os.ReadFile(path); err != nil || string(got) != content {
		t.Errorf("the file holds %q (%v), want %q", got, err, content)
	}
	if entries, err := os.ReadDir(filepath.Dir(path)); err != nil || len(entries) != 1 {
		t.Errorf("the directory holds %v (%v), want one file", entries, err)
	}
}

func TestWriteCreatesAndReplaces(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o027))
	for name, opts := range map[string]Options{
		"default":       {Perm: 0o644},
		"no sync":       {Perm: 0o644, NoSync: true},
		"single writer": {Perm: 0o644, SingleWriter: true},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "file")
			for _, content := range []string{"the first content", "second"} {
				if err := Write(path, []byte(content), opts); err != nil {
					t.Fatal(err)
				}
				wantOnly(t, path, content)
			}
			info, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			if info.Mode() != 0o640 {
				t.Errorf("the mode is %v, want 0644 without the umask 027", info.Mode())
			}
		})
	}
}

func TestFailureKeepsTheOldFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	if err := Write(path, []byte("old"), Options{Perm: 0o600}); err != nil {
		t.Fatal(err)
	}
	failure := errors.New("disk full")
	err := WriteFunc(path, Options{Perm: 0o600}, func(f *os.File) error {
		if name := filepath.Base(f.Name()); !strings.HasPrefix(name, ".file.") || !strings.HasSuffix(name, TempSuffix) {
			t.Errorf("the temporary file is named %q", name)
		}
		_, err := f.WriteString("partial")
		return errors.Join(err, failure)
	})
	if !errors.Is(err, failure) {
		t.Errorf("got %v, want %v", err, failure)
	}
	wantOnly(t, path, "old")
}

func TestFailedRenameRemovesTheTemporaryFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "directory")
	if err := os.Mkdir(path, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := Write(path, nil, Options{Perm: 0o600}); err == nil || errors.Is(err, ErrNotDurable) {
		t.Errorf("replacing a directory returned %v", err)
	}
	if entries, _ := os.ReadDir(dir); len(entries) != 1 {
		t.Errorf("the directory holds %v", entries)
	}
}

func TestSingleWriterReusesALeftoverFile(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, ".file"+TempSuffix), []byte("left by a crash"), 0o600); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "file")
	if err := Write(path, []byte("new"), Options{Perm: 0o600, SingleWriter: true}); err != nil {
		t.Fatal(err)
	}
	wantOnly(t, path, "new")
}

func TestLongestFileName(t *testing.T) {
	path := filepath.Join(t.TempDir(), strings.Repeat("名", 85))
	if err := Write(path, []byte("new"), Options{Perm: 0o600}); err != nil {
		t.Fatal(err)
	}
	wantOnly(t, path, "new")
}

func TestConcurrentWritersNeverMixContent(t *testing.T) {
	const size = 64 << 10
	path := filepath.Join(t.TempDir(), "file")
	var writers sync.WaitGroup
	for _, letter := range []string{"a", "b", "c"} {
		writers.Go(func() {
			for range 20 {
				err := Write(path, []byte(strings.Repeat(letter, size)), Options{Perm: 0o600, NoSync: true})
				got, readErr := os.ReadFile(path)
				if err != nil || readErr != nil || len(got) != size || strings.Count(string(got), string(got[:1])) != size {
					t.Errorf("read %d bytes that are not one writer's content: %v", len(got), errors.Join(err, readErr))
					return
				}
			}
		})
	}
	writers.Wait()
}

func TestSyncReportsOnlyRealFailures(t *testing.T) {
	file := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(file, []byte("text"), 0o400); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{file, "", file + ".missing", os.DevNull, "/proc/version"} {
		if err := Sync(path); err != nil {
			t.Errorf("Sync(%q) = %v", path, err)
		}
	}
	if err := Sync(filepath.Join(file, "child")); err == nil {
		t.Error("a path below a file was accepted")
	}
}

func TestSyncDirReportsAMissingDirectory(t *testing.T) {
	if err := SyncDir(filepath.Join(t.TempDir(), "missing")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v, want %v", err, fs.ErrNotExist)
	}
}

func TestDirectoryCannotBeSynced(t *testing.T) {
	for optional, want := range map[bool]error{false: ErrNotDurable, true: nil} {
		// The file replaces the link through which its directory is reached, so the directory
		// cannot be opened after the rename.
		dir := t.TempDir()
		link := filepath.Join(dir, "link")
		if err := os.Symlink(".", link); err != nil {
			t.Fatal(err)
		}
		err := WriteFunc(filepath.Join(link, "link"), Options{Perm: 0o600, OptionalDirSync: optional}, func(*os.File) error { return nil })
		if !errors.Is(err, want) {
			t.Errorf("OptionalDirSync = %t: got error %v, want %v", optional, err, want)
		}
	}
}
