// Package meminfo reads the memory size of this machine from /proc/meminfo.
package meminfo

import (
	"bytes"
	"os"
	"strconv"
)

// Read reads how much memory there is, and how much of it programs could get.
func Read() (total, available int64) {
	text, err := os.ReadFile("/proc/meminfo")
	if err != nil {
		return 0, 0
	}
	for line := range bytes.Lines(text) {
		fields := bytes.Fields(line)
		if len(fields) < 2 {
			continue
		}
		kib, err := strconv.ParseInt(string(fields[1]), 10, 64)
		switch {
		case err != nil:
		case string(fields[0]) == "MemTotal:":
			total = kib << 10
		case string(fields[0]) == "MemAvailable:":
			available = kib << 10
		}
	}
	return total, available
}
