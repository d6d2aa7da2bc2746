package cron

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// BuiltInZones stands for the release of the zones that are compiled into the program, which Go does not expose.
const BuiltInZones = "built in"

const unknownRelease = "unknown"

// zoneDirs are where package time looks for the database of the machine, in its order. It takes each
// zone from the first that has it.
var zoneDirs = []string{"/usr/share/zoneinfo", "/usr/share/lib/zoneinfo", "/usr/lib/locale/TZ", "/etc/zoneinfo"}

func databaseRelease() string {
	if sample := readZone("Europe/Berlin", ""); sample != nil {
		return sample.release
	}
	return BuiltInZones
}

// readZone reads a zone from the first source that has a complete file, or returns nil. It does not look beyond the
// source last, so that a file which is being replaced does not bring back the rules of another database.
func readZone(name, last string) *loadedZone {
	sources := zoneDirs
	if own := os.Getenv("ZONEINFO"); own != "" {
		sources = append([]string{own}, sources...)
	}
	for _, source := range sources {
		if file, err := readZoneFile(source, name); err == nil && hasFooter(file) {
			if location, err := time.LoadLocationFromTZData(name, file); err == nil {
				return &loadedZone{location: location, source: source, release: cmp.Or(releaseIn(source), unknownRelease), file: file}
			}
		}
		if source == last {
			break
		}
	}
	return nil
}

// readZoneFile reads from a directory or a zip file, as package time does.
func readZoneFile(source, name string) ([]byte, error) {
	if !strings.HasSuffix(source, ".zip") {
		return os.ReadFile(filepath.Join(source, name))
	}
	archive, err := zip.OpenReader(source)
	if err != nil {
		return nil, err
	}
	defer archive.Close()
	return fs.ReadFile(archive, name)
}

// hasFooter reports whether a TZif file ends in the line of text that holds its rules for the future (RFC 8536). Package
// time accepts a file that is cut off there. Files of version 1 need no footer.
func hasFooter(file []byte) bool {
	if bytes.HasPrefix(file, []byte("TZif\x00")) {
		return true
	}
	rest, ended := bytes.CutSuffix(file, []byte("\n"))
	return ended && bytes.HasSuffix(bytes.TrimRightFunc(rest, func(r rune) bool { return r >= ' ' }), []byte("\n"))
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
