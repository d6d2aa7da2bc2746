package proc

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// rootOnlyScript returns a script that only root can read, in a directory with the given mode.
func rootOnlyScript(t *testing.T, mode fs.FileMode) string {
	dir := t.TempDir()
	script := filepath.Join(dir, "script")
	if err := errors.Join(os.WriteFile(script, []byte("#!/nowhere/confidential\n"), 0o711), os.Chmod(filepath.Dir(dir), 0o755), os.Chmod(dir, mode)); err != nil {
		t.Fatal(err)
	}
	return script
}

func TestFailedStartShowsOnlyWhatItsUserCanSee(t *testing.T) {
	needRoot(t)
	bothWays(t, func(t *testing.T, h *harness) {
		unreadable, hidden := rootOnlyScript(t, 0o755), rootOnlyScript(t, 0o700)
		if r := h.run(StartRequest{ID: "root", Argv: []string{unreadable}}); !strings.Contains(r.Error, "confidential") {
			t.Errorf("as root: %s", r.Error)
		}
		if r := h.run(StartRequest{ID: "script", Argv: []string{unreadable}, User: "nobody"}); r.Error == "" || strings.Contains(r.Error, "confidential") {
			t.Errorf("an unreadable script: %s", r.Error)
		}
		// In a directory that the user cannot search, the error is the same whether or not a name exists.
		for name, request := range map[string]func(path string) StartRequest{
			"program": func(path string) StartRequest { return StartRequest{Argv: []string{path + " x"}} },
			"dir":     func(path string) StartRequest { return StartRequest{Argv: []string{"/bin/true"}, Dir: path} },
			"PATH": func(path string) StartRequest {
				return StartRequest{Argv: []string{filepath.Base(path)}, Env: []string{"PATH=" + filepath.Dir(path)}}
			},
		} {
			var errs []string
			for _, base := range []string{"script", "absent"} {
				req := request(filepath.Join(filepath.Dir(hidden), base))
				req.ID, req.User = name+base, "nobody"
				errs = append(errs, strings.ReplaceAll(h.run(req).Error, base, "NAME"))
			}
			if errs[0] != errs[1] {
				t.Errorf("%s: %q", name, errs)
			}
		}
	})
}

func TestInspectorChangesOnlyItsOwnThread(t *testing.T) {
	needRoot(t)
	script, in := rootOnlyScript(t, 0o750), NewInspector()
	stat := func() error { _, err := os.Stat(script); return err }
	for range 20 { // threads are reused
		var inside, beside error
		err := in.As("nobody", func() {
			other := make(chan error)
			go func() { other <- stat() }()
			inside, beside = stat(), <-other
		})
		if err != nil || !errors.Is(inside, fs.ErrPermission) || beside != nil || stat() != nil {
			t.Fatalf("As: %v; as nobody: %v; on another thread: %v; afterwards: %v", err, inside, beside, stat())
		}
	}
	if err := in.As("nobody:0", func() {
		if err := stat(); err != nil {
			t.Errorf("with root's group: %v", err)
		}
	}); err != nil {
		t.Error(err)
	}
	if err := in.As("no-such-user", func() { t.Error("called for a user that does not exist") }); err == nil {
		t.Error("no error for a user that does not exist")
	}
}
