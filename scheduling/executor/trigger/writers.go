package trigger

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// anyOpenForWriting reports whether a process of this machine has one of the files open for writing. It finds only the
// processes that the agent may inspect, which for root is all of them.
func anyOpenForWriting(names []string) bool {
	// A process in a container has other paths, so files are compared by identity. Matching the last element of the path
	// first avoids touching unrelated files, whose file system may hang.
	byBase := map[string][]fs.FileInfo{}
	for _, name := range names {
		info, err := os.Lstat(name)
		if err == nil && info.Mode()&fs.ModeSymlink != 0 {
			if name, err = filepath.EvalSymlinks(name); err == nil {
				info, err = os.Lstat(name)
			}
		}
		if err == nil && info.Mode().IsRegular() {
			byBase[info.Name()] = append(byBase[info.Name()], info)
		}
	}
	if len(byBase) == 0 {
		return false
	}
	descriptors, _ := filepath.Glob("/proc/[0-9]*/fd/*") // it skips the directories that it cannot read
	return slices.ContainsFunc(descriptors, func(link string) bool {
		target, err := os.Readlink(link)
		return err == nil && writesTo(link, byBase[filepath.Base(target)])
	})
}

// writesTo reports whether the link of a file descriptor in /proc stands for one of the files, opened for writing.
func writesTo(link string, files []fs.FileInfo) bool {
	if len(files) == 0 {
		return false
	}
	descriptor, err := os.Lstat(link)
	if err != nil || descriptor.Mode()&0o200 == 0 { // the permissions of the link show the access mode
		return false
	}
	open, err := os.Stat(link)
	return err == nil && slices.ContainsFunc(files, func(f fs.FileInfo) bool { return os.SameFile(f, open) })
}
