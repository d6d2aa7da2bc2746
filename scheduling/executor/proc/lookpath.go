package proc

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const defaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// searchPath returns the PATH of an environment.
func searchPath(env []string) string {
	path := defaultPath
	for _, kv := range env {
		if v, ok := strings.CutPrefix(kv, "PATH="); ok {
			path = v
		}
	}
	return path
}

// LookOwnPath finds a program in this process's PATH, or in defaultPath if PATH is not set.
func LookOwnPath(program string) (string, error) {
	return lookPath(program, "/", searchPath(os.Environ()))
}

// lookPath finds a program as a shell with the given working directory and PATH would. It returns a name that contains
// a slash unchanged, because the exec resolves it after changing the directory.
func lookPath(program, dir, path string) (string, error) {
	if strings.Contains(program, "/") {
		return program, nil
	}
	for _, d := range filepath.SplitList(path) {
		if !filepath.IsAbs(d) {
			d = filepath.Join(dir, d)
		}
		file := filepath.Join(d, program)
		if st, err := os.Stat(file); err == nil && st.Mode().IsRegular() && st.Mode()&0o111 != 0 {
			return file, nil
		}
	}
	hint := ""
	if strings.ContainsAny(program, " \t\n") {
		hint = ": put arguments in args, or use the shell driver for a whole command line"
	}
	return "", fmt.Errorf("program %q is not in PATH %q%s", program, path, hint)
}
