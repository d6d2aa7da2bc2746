package proc

import (
	"debug/elf"
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestWhyAProgramCannotStart: the error names what is wrong with the file, and the cure.
func TestWhyAProgramCannotStart(t *testing.T) { bothWays(t, testWhyAProgramCannotStart) }

func testWhyAProgramCannotStart(t *testing.T, h *harness) {
	foreign := readFile(t, "/bin/sh")
	binary.NativeEndian.PutUint16(foreign[18:], uint16(elf.EM_S390)) // where the header names the processor
	for name, c := range map[string]struct {
		content string
		mode    os.FileMode
		want    string
	}{
		"missing interpreter": {"#!/usr/bin/python9 -u\n", 0o755, `the script begins with "#!/usr/bin/python9 -u", which this node lacks`},
		"lines of Windows":    {"#!/bin/sh\r\necho\r\n", 0o755, `the script begins with "#!/bin/sh\r": it has Windows line endings`},
		"no interpreter":      {"#!\n", 0o755, "names no interpreter"},
		"folder for one":      {"#!/bin\n", 0o755, `the script begins with "#!/bin", which cannot be run`},
		"text":                {"echo hello\n", 0o755, `the file has no #! line: add one such as #!/bin/sh, or have a shell run it`},
		"empty":               {"", 0o755, "the file is empty"},
		"program of Windows":  {"MZ\x00\x01", 0o755, "neither a script nor a Linux program"},
		"another processor":   {string(foreign), 0o755, "another processor (EM_S390, this node has EM_"},
		"damaged program":     {elf.ELFMAG + "\x02\x01", 0o755, "damaged program"},
		"not executable":      {"#!/bin/sh\n", 0o644, "not executable: chmod +x"},
		"white space behind":  {"#!/bin/sh\n", 0o755, `behind " in "/": no such file or directory: the file exists without the white space`},
		"folder":              {"", 0, "it is a directory"},
		"byte-order mark":     {"\uFEFF#!/bin/sh\n", 0o755, "byte-order mark precedes its #! line: save it without one"},
		"empty first line":    {"\n#!/bin/sh\n", 0o755, "white space precedes its #!"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			file := filepath.Join(dir, name)
			switch {
			case c.mode == 0:
				if err := os.Mkdir(file, 0o755); err != nil {
					t.Fatal(err)
				}
			default:
				writeProgram(t, file, c.content, c.mode)
			}
			if name == "white space behind" {
				file += " "
			}
			r := h.run(StartRequest{ID: name, Argv: []string{file}})
			if r.Outcome != model.AttemptStartFailed || !strings.Contains(r.Error, c.want) {
				t.Errorf("%s: %s\nwant %s", r.Outcome, r.Error, c.want)
			}
		})
	}
}

// TestNoexec: a program on a file system that runs none.
func TestNoexec(t *testing.T) {
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", unix.MS_NOEXEC, "size=64k"); err != nil {
		t.Skipf("cannot mount here: %v", err)
	}
	defer func() {
		if err := unix.Unmount(dir, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	}()
	file := filepath.Join(dir, "job")
	writeProgram(t, file, "#!/bin/sh\n", 0o755)
	if r := newHarness(t, Options{}).run(StartRequest{ID: "a", Argv: []string{file}}); !strings.Contains(r.Error, "mounted noexec") {
		t.Errorf("%s: %s", r.Outcome, r.Error)
	}
}

func writeProgram(t *testing.T, file, content string, mode os.FileMode) {
	t.Helper()
	if err := os.WriteFile(file, []byte(content), mode); err != nil {
		t.Fatal(err)
	}
}

func readFile(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
