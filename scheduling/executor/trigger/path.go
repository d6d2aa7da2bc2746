package trigger

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// A program may never close its file, so the wait for an open file ends after longestWrite, or once the file has not
	// changed for longestPause.
	longestWrite = time.Hour
	longestPause = 15 * time.Minute
	// A file that is complete waits for the others to be quiet for so many times the delay, and at least for leastHold.
	holdFactor = 10
	leastHold  = time.Minute
)

// pathSource reports files that are new or changed, once they are quiet and closed. Files that go away are no event.
type pathSource struct {
	list func(context.Context) (map[string]stamp, error)
	// writers returns the descriptors through which each of the files is open for writing.
	writers func(ctx context.Context, names []string) (map[string][]string, error)
	quiet   time.Duration
	// writingSince is when a report was first put off for such a file, or zero.
	writingSince time.Time
	// files is what the last look found, nil before the first; changed is when a look last found a difference.
	files   map[string]file
	digest  string
	changed time.Time
	// sent is the digest that was last reported, and sentAt when. What was found until loggedAt is in the log.
	sent             string
	sentAt, loggedAt time.Time
}

// file is a state of a file, and when a look first found it so.
type file struct {
	stamp
	since time.Time
	// keptOpen has the descriptors that were still open when the file was last reported. While one of them is, the file
	// is a log or a database, and its changes do not wait.
	keptOpen []string
}

func newPathSource(path string, delay time.Duration, as asOwner) *pathSource {
	return &pathSource{
		list: func(ctx context.Context) (map[string]stamp, error) { return listWithin(ctx, path, as) },
		writers: func(ctx context.Context, names []string) (map[string][]string, error) {
			return within(ctx, func() (map[string][]string, error) { return writersOf(names), nil })
		},
		quiet: cmp.Or(delay, time.Duration(model.StoredPathDelay)),
	}
}

func (p *pathSource) look(ctx context.Context, logged string) (*sighting, bool, error) {
	stamps, err := p.list(ctx)
	if err != nil {
		return nil, false, err
	}
	now := time.Now()
	if p.sent != "" && logged == p.sent && p.sentAt.After(p.loggedAt) {
		p.loggedAt, p.writingSince = p.sentAt, time.Time{}
	}
	if p.files == nil && isDigestWithoutTarget(logged, stamps) {
		p.loggedAt = now // an older version has reported this state, without the target of its link
	}
	isFirst := p.files == nil
	p.take(stamps, now)
	if logged == p.digest {
		p.loggedAt, p.writingSince = now, time.Time{}
		if isFirst { // this state was reported before a restart
			err = p.recallWriters(ctx)
		}
		return nil, false, err
	}
	s, changed, oldest := p.news(now)
	if now.Sub(p.changed) < p.quiet && now.Sub(oldest) < max(holdFactor*p.quiet, leastHold) {
		return nil, false, nil
	}
	if waits, err := p.waitsForWriter(ctx, changed, now); waits || err != nil {
		return nil, false, err
	}
	p.sent, p.sentAt = s.seen, now
	return s, false, nil
}

// waitsForWriter reports whether a report must be put off because one of the changed files is still being written.
func (p *pathSource) waitsForWriter(ctx context.Context, changed []string, now time.Time) (bool, error) {
	writers, err := p.writers(ctx, changed)
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(changed, func(name string) bool { return p.files[name].isUnfinished(writers[name], now) }) {
		if p.writingSince.IsZero() {
			p.writingSince = now
		}
		if now.Sub(p.writingSince) < longestWrite {
			return true, nil
		}
	}
	p.noteWriters(changed, writers)
	return false, nil
}

// isUnfinished reports whether a file with these writers is expected to be closed.
func (f file) isUnfinished(writers []string, now time.Time) bool {
	isKeptOpen := slices.ContainsFunc(writers, func(descriptor string) bool { return slices.Contains(f.keptOpen, descriptor) })
	return len(writers) > 0 && !isKeptOpen && now.Sub(time.Unix(0, f.changed)) < longestPause
}

// recallWriters notes the writers of all files.
func (p *pathSource) recallWriters(ctx context.Context) error {
	names := slices.Sorted(maps.Keys(p.files))
	writers, err := p.writers(ctx, names)
	p.noteWriters(names, writers)
	return err
}

// noteWriters records which descriptors have outlasted a report of the files.
func (p *pathSource) noteWriters(names []string, writers map[string][]string) {
	for _, name := range names {
		f := p.files[name]
		f.keptOpen = writers[name]
		p.files[name] = f
	}
}

// take notes what a look has found.
func (p *pathSource) take(stamps map[string]stamp, now time.Time) {
	if p.files != nil && maps.EqualFunc(p.files, stamps, func(f file, s stamp) bool { return f.stamp == s }) {
		return
	}
	files := make(map[string]file, len(stamps))
	for name, s := range stamps {
		if files[name] = p.files[name]; files[name].stamp != s {
			files[name] = file{s, now, p.files[name].keptOpen}
		}
	}
	p.files, p.digest, p.changed = files, digestOf(stamps), now
}

func digestOf(stamps map[string]stamp) string {
	if len(stamps) == 0 {
		return model.SeenNothing
	}
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(stamps)) {
		s := stamps[name]
		fmt.Fprintln(sum, len(name), name, s.size, s.modified, s.changed)
	}
	return hex.EncodeToString(sum.Sum(nil)[:16])
}

// isDigestWithoutTarget reports whether stamps has the target of a link, and digest is that of its other entries.
func isDigestWithoutTarget(digest string, stamps map[string]stamp) bool {
	for name := range stamps {
		if strings.HasPrefix(name, targetPrefix) {
			files := maps.Clone(stamps)
			delete(files, name)
			return digest == digestOf(files)
		}
	}
	return false
}

// news describes the files that the log does not know of, and returns their names and the time of the oldest change.
func (p *pathSource) news(now time.Time) (s *sighting, changed []string, oldest time.Time) {
	s, oldest = &sighting{seen: p.digest}, now
	for name, f := range p.files {
		if !f.since.After(p.loggedAt) {
			continue
		}
		changed = append(changed, name)
		if f.since.Before(oldest) {
			oldest = f.since
		}
		if at := time.Unix(0, f.changed); at.After(s.at) {
			s.event, s.at = true, at
		}
	}
	return s, changed, oldest
}
