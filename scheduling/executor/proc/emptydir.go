package proc

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

const (
	// emptyDir is the working directory for a service account whose home does not exist. It is empty and only root can
	// write to it, so that a command such as "find . -delete" cannot affect unrelated files.
	emptyDir = "/run/rota-empty"
	// firstUserID is the lowest uid that distributions assign to human users.
	firstUserID = 1000
)

// isService reports whether the account belongs to a service, such as www-data, which may legitimately have no home
// directory. For any other user, a missing home probably means that a disk is not mounted.
func (id *account) isService() bool {
	return id != nil && id.uid != 0 && (id.uid < firstUserID || UsableShell(id.shell) != id.shell)
}

// dirOrEmpty returns emptyDir if dir does not exist, and otherwise dir. It also returns dir if it cannot create emptyDir,
// so that the start fails with the name of the missing directory.
func dirOrEmpty(dir string) string {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return dir
	}
	if !hasEntries(filepath.Dir(filepath.Clean(dir))) { // an empty parent may be an unmounted disk
		return dir
	}
	if os.MkdirAll(emptyDir, 0o555) != nil || os.Chmod(emptyDir, 0o555) != nil {
		return dir
	}
	return emptyDir
}

func hasEntries(dir string) bool {
	f, err := os.Open(dir)
	if err != nil {
		return false
	}
	defer f.Close()
	_, err = f.Readdirnames(1)
	return err == nil
}
