package proc

import (
	"bytes"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// shebangBytes is how much of a file the kernel reads to find out how to run it.
const shebangBytes = 256

const byteOrderMark = "\xEF\xBB\xBF" // some editors write this at the start of a UTF-8 file

// explain turns the errno of a failed fork and exec into an actionable message. The errno does not say whether the
// directory, the program or its interpreter is at fault. explain reads files, so it blocks if their file system hangs.
func explain(path string, req StartRequest, err error) string {
	// Skip permission errors here, because the message below reports them together with the user's name.
	if st, serr := os.Stat(req.Dir); serr != nil && !errors.Is(serr, os.ErrPermission) || serr == nil && !st.IsDir() {
		if serr == nil {
			serr = unix.ENOTDIR
		}
		return fmt.Sprintf("cannot start %q: working directory %q: %v", path, req.Dir, errnoOf(serr))
	}
	file := path
	if !filepath.IsAbs(file) {
		file = filepath.Join(req.Dir, file)
	}
	text := fmt.Sprintf("cannot start %q in %q", path, req.Dir)
	if req.User != "" {
		text += " as user " + req.User
	}
	text += ": " + err.Error()
	if req.PrivateTmp && errors.Is(err, unix.ENOENT) && (HiddenByPrivateTmp(file) || HiddenByPrivateTmp(req.Dir)) {
		return text + ": private_tmp hides this node's files in /tmp and /var/tmp"
	}
	if why := diagnose(file, req.Dir, err); why != "" {
		text += ": " + why
	}
	return text
}

// errnoOf removes the path from a file error, for messages that already name the path.
func errnoOf(err error) error {
	var of *os.PathError
	if errors.As(err, &of) {
		return of.Err
	}
	return err
}

// diagnose returns the reason why a file cannot be executed, or "" if it finds none.
func diagnose(file, dir string, err error) string {
	st, serr := os.Stat(file)
	switch {
	case errors.Is(serr, os.ErrNotExist):
		if trimmed := strings.TrimSpace(file); trimmed != file && exists(trimmed) {
			return "the file exists without the white space around its name"
		}
		program, _, _ := strings.Cut(file, " ")
		if st, err := os.Stat(program); err == nil && st.Mode().IsRegular() {
			return fmt.Sprintf("the program is %q, and its arguments go into args", program)
		}
		return ""
	case serr != nil:
		return ""
	case st.IsDir():
		return "it is a directory, not a program"
	case !st.Mode().IsRegular():
		return "it is not a regular file"
	case errors.Is(err, unix.EACCES) && isNoexec(file):
		return "its file system is mounted noexec: move the program, or name its interpreter as the command"
	case errors.Is(err, unix.EACCES) && st.Mode()&0o111 == 0:
		return "it is not executable: chmod +x, or name its interpreter as the command"
	}
	f, oerr := os.Open(file)
	if oerr != nil {
		return ""
	}
	defer f.Close()
	head := make([]byte, shebangBytes)
	n, _ := io.ReadFull(f, head) // the file may be shorter than the buffer
	head = head[:n]
	if line, script := bytes.CutPrefix(head, []byte("#!")); script {
		line, _, _ = bytes.Cut(line, []byte("\n"))
		return diagnoseScript(string(line), dir, err)
	}
	if bytes.HasPrefix(head, []byte(elf.ELFMAG)) {
		return diagnoseBinary(f)
	}
	switch {
	case !errors.Is(err, unix.ENOEXEC):
		return ""
	case n == 0:
		return "the file is empty"
	case bytes.HasPrefix(head, []byte(byteOrderMark+"#!")):
		return `an invisible byte-order mark precedes its #! line: save it without one, or remove it with sed -i '1s/^\xEF\xBB\xBF//'`
	case bytes.HasPrefix(bytes.TrimSpace(head), []byte("#!")):
		return "white space precedes its #!, which must be the first two characters of the file"
	case bytes.IndexByte(head, 0) >= 0:
		return "it is neither a script nor a Linux program"
	}
	return `the file has no #! line: add one such as #!/bin/sh, or have a shell run it`
}

// diagnoseScript checks the interpreter of a script. line is the text after the #!.
func diagnoseScript(line, dir string, err error) string {
	interpreter, _, _ := strings.Cut(strings.Trim(line, " \t"), " ")
	interpreter, _, _ = strings.Cut(interpreter, "\t")
	begins := fmt.Sprintf("the script begins with %q", "#!"+line)
	if interpreter == "" {
		return begins + ", which names no interpreter"
	}
	at := interpreter
	if !filepath.IsAbs(at) {
		at = filepath.Join(dir, at)
	}
	st, serr := os.Stat(at)
	switch {
	case serr != nil && strings.HasSuffix(line, "\r"):
		return begins + `: it has Windows line endings. Convert it with dos2unix, or sed -i 's/\r$//'`
	case errors.Is(serr, os.ErrNotExist):
		return begins + ", which this node lacks"
	case serr == nil && errors.Is(err, unix.EACCES) && (st.IsDir() || st.Mode()&0o111 == 0 || isNoexec(at)):
		return begins + ", which cannot be run"
	}
	return ""
}

// diagnoseBinary checks that an ELF program suits this node's processor, and that its dynamic loader exists.
func diagnoseBinary(f *os.File) string {
	program, err := elf.NewFile(f)
	if err != nil {
		return "it is a damaged program: copy or build it again"
	}
	own, err := elf.Open("/proc/self/exe")
	if err != nil {
		return ""
	}
	defer own.Close()
	if program.Machine != own.Machine {
		return fmt.Sprintf("it is built for another processor (%s, this node has %s)", program.Machine, own.Machine)
	}
	for _, p := range program.Progs {
		if p.Type != elf.PT_INTERP || p.Filesz > unix.PathMax {
			continue
		}
		loader := make([]byte, p.Filesz)
		if _, err := p.ReadAt(loader, 0); err != nil {
			return ""
		}
		if name := string(bytes.TrimRight(loader, "\x00")); !exists(name) {
			return fmt.Sprintf("it needs %q, which this node lacks: it is built for another system", name)
		}
	}
	return ""
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

func isNoexec(file string) bool {
	var fs unix.Statfs_t
	return unix.Statfs(file, &fs) == nil && fs.Flags&unix.ST_NOEXEC != 0
}
