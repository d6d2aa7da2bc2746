package backupfile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
)

// Series is the backups of one cluster that one node writes to a folder, which other nodes may
// share. Those of another cluster are not in it: they may be all that is left of that one.
type Series struct {
	Dir, Node string
	// Cluster is a UUID; names have its first clusterLength characters.
	Cluster string
}

const (
	prefix = "rota-"
	suffix = ".backup"
	// clusterLength is as much of a UUID as stands before its first hyphen.
	clusterLength = 8
	// stamp is the time of a backup in its name, in UTC, so that names sort by it.
	stamp = "20060102T150405Z"
)

// start is what all names of the series begin with.
func (s Series) start() string {
	return prefix + s.Node + "-" + s.Cluster[:min(clusterLength, len(s.Cluster))] + "-"
}

// PartsDir returns the name of the directory, within Dir, for the archived records of the series.
func (s Series) PartsDir() string { return s.start() + "archive" }

// IncompletePath returns the path for a backup that could not be written completely. It is not one of the series, so it
// never replaces a complete one.
func (s Series) IncompletePath() string { return filepath.Join(s.Dir, s.start()+"incomplete"+suffix) }

// Path returns the name of the backup of a time.
func (s Series) Path(at time.Time) string {
	return filepath.Join(s.Dir, s.start()+at.UTC().Format(stamp)+suffix)
}

// Times is like AllTimes, but omits times after now. They come from a wrong clock, and would otherwise prevent backups
// until then.
func (s Series) Times(now time.Time) ([]time.Time, error) {
	times, err := s.AllTimes()
	return slices.DeleteFunc(times, func(at time.Time) bool { return at.After(now) }), err
}

// AllTimes returns the times of the existing backups, oldest first. A directory that does not exist has none.
func (s Series) AllTimes() ([]time.Time, error) {
	entries, err := os.ReadDir(s.Dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("looking for earlier backups: %w", err)
	}
	var times []time.Time
	for _, e := range entries {
		if at, ok := s.timeOf(e.Name()); ok && e.Type().IsRegular() {
			times = append(times, at)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return times, nil
}

// timeOf reads the time in a name; false if the name is not of the series.
func (s Series) timeOf(name string) (time.Time, bool) {
	rest, ours := strings.CutPrefix(name, s.start())
	rest, whole := strings.CutSuffix(rest, suffix)
	at, err := time.Parse(stamp, rest)
	return at, ours && whole && err == nil && at.Format(stamp) == rest
}

// Prune removes all but the newest backups, and what a write that was broken off has left.
// Every other file stays.
func (s Series) Prune(keep int, now time.Time) error {
	times, err := s.Times(now)
	if err != nil {
		return err
	}
	var errs []error
	for _, at := range times[:max(0, len(times)-keep)] {
		errs = append(errs, os.Remove(s.Path(at)))
	}
	left, err := filepath.Glob(filepath.Join(escape(s.Dir), "."+escape(s.start())+"*"+atomicfile.TempSuffix))
	errs = append(errs, err)
	for _, path := range left {
		name, _, _ := strings.Cut(strings.TrimPrefix(filepath.Base(path), "."), suffix)
		if _, ours := s.timeOf(name + suffix); ours || name+suffix == filepath.Base(s.IncompletePath()) {
			errs = append(errs, os.Remove(path))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("removing old backups: %w", err)
	}
	return nil
}

// escape has a pattern mean a text as it is.
func escape(text string) string {
	return strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`, `[`, `\[`).Replace(text)
}
