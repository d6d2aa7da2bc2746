package trigger

import (
	"io/fs"
	"os"
	"path/filepath"
)

// A watchedFile is a regular file, and the name under which it is watched.
type watchedFile struct {
	name string
	info fs.FileInfo
}

// writersOf returns, for each file that is open for writing on this machine, the paths of those descriptors in /proc. It
// finds only the processes that the agent may inspect, which for root is all of them.
func writersOf(names []string) map[string][]string {
	// A process in a container has other paths, so files are compared by identity. Matching the last element of the path
	// first avoids touching unrelated files, whose file system may hang.
	byBase := map[string][]watchedFile{}
	for _, name := range names {
		if info, err := resolve(name); err == nil && info.Mode().IsRegular() {
			byBase[info.Name()] = append(byBase[info.Name()], watchedFile{name, info})
		}
	}
	if len(byBase) == 0 {
		return nil
	}
	writers := map[string][]string{}
	descriptors, _ := filepath.Glob("/proc/[0-9]*/fd/*") // it skips the directories that it cannot read
	for _, link := range descriptors {
		target, _ := os.Readlink(link) // a descriptor that was closed meanwhile matches no file
		for _, f := range byBase[filepath.Base(target)] {
			if writesTo(link, f.info) {
				writers[f.name] = append(writers[f.name], link)
			}
		}
	}
	return writers
}

// resolve is like os.Stat, but the result has the name of a link's target.
func resolve(name string) (fs.FileInfo, error) {
	info, err := os.Lstat(name)
	if err != nil || info.Mode()&fs.ModeSymlink == 0 {
		return info, err
	}
	if name, err = filepath.EvalSymlinks(name); err != nil {
		return nil, err
	}
	return os.Lstat(name)
}

// writesTo reports whether the link of a file descriptor in /proc stands for the file, opened for writing.
func writesTo(link string, file fs.FileInfo) bool {
	descriptor, err := os.Lstat(link)
	if err != nil || descriptor.Mode()&0o200 == 0 { // the permissions of the link show the access mode
		return false
	}
	open, err := os.Stat(link)
	return err == nil && os.SameFile(file, open)
}
