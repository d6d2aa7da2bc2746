package cron

import (
	"bufio"
	"os"
	"path/filepath"
	"strings"
)

// zoneDirs are where package time looks for the database of the machine, in its order. It takes each
// zone from the first that has it.
var zoneDirs = []string{"/usr/share/zoneinfo", "/usr/share/lib/zoneinfo", "/usr/lib/locale/TZ", "/etc/zoneinfo"}

// ZoneRelease returns the release of this machine's time zone database, such as "2025b". It returns "" if the database
// does not state its release, or if the machine has none and the embedded copy is used.
func ZoneRelease() string {
	dirs := zoneDirs
	if own := os.Getenv("ZONEINFO"); own != "" {
		dirs = append([]string{own}, dirs...)
	}
	for _, dir := range dirs {
		if _, err := os.Stat(filepath.Join(dir, "Europe", "Berlin")); err == nil {
			return releaseIn(dir)
		}
	}
	return ""
}

// releaseIn reads the first line of the database in the form that packages add for programs, as
// "# version 2025b".
func releaseIn(dir string) string {
	f, err := os.Open(filepath.Join(dir, "tzdata.zi"))
	if err != nil {
		return ""
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	if !lines.Scan() {
		return ""
	}
	release, found := strings.CutPrefix(lines.Text(), "# version ")
	if !found || len(release) > 16 {
		return ""
	}
	return strings.TrimSpace(release)
}
