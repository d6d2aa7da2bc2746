package boltfile

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// ReleaseMapping gives back the memory that reading a file through its mapping has taken. bbolt maps the log, and
// the check at the start reads all of it: up to hundreds of megabytes, which would stay resident though nothing
// reads them again. What is needed later is read anew. Where this cannot be done, nothing is lost but memory.
func ReleaseMapping(path string) {
	for _, m := range sharedMappings(path) {
		_, _, _ = unix.Syscall(unix.SYS_MADVISE, m.start, m.end-m.start, unix.MADV_DONTNEED)
	}
}

type mapping struct{ start, end uintptr }

// sharedMappings returns where this process has mapped a file for reading alone. To drop such pages changes
// nothing that it can see.
func sharedMappings(path string) (found []mapping) {
	var file unix.Stat_t
	maps, err := os.ReadFile("/proc/self/maps")
	if err != nil || unix.Stat(path, &file) != nil {
		return nil
	}
	for line := range strings.Lines(string(maps)) {
		var m mapping
		var offset, device string
		var inode uint64
		if _, err := fmt.Sscanf(line, "%x-%x r--s %s %s %d", &m.start, &m.end, &offset, &device, &inode); err == nil && inode == file.Ino {
			found = append(found, m)
		}
	}
	return found
}
