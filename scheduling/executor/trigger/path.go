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
	// defaultQuiet is for how long nothing must have changed before a change is reported.
	defaultQuiet = time.Second
	// A file that is complete waits for the others to be quiet for so many times the delay, and at least for leastHold.
	holdFactor = 10
	leastHold  = time.Minute
)

// pathSource reports files that are new or changed, once they are quiet. Files that go away are no event.
type pathSource struct {
	list  func(context.Context) (map[string]stamp, error)
	quiet time.Duration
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
}

func newPathSource(path string, delay time.Duration, as asOwner) *pathSource {
	return &pathSource{list: func(ctx context.Context) (map[string]stamp, error) { return listWithin(ctx, path, as) }, quiet: cmp.Or(delay, defaultQuiet)}
}

func (p *pathSource) look(ctx context.Context, logged string) (*sighting, bool, error) {
	stamps, err := p.list(ctx)
	if err != nil {
		return nil, false, err
	}
	now := time.Now()
	if p.sent != "" && logged == p.sent && p.sentAt.After(p.loggedAt) {
		p.loggedAt = p.sentAt
	}
	if p.files == nil && isDigestWithoutTarget(logged, stamps) {
		p.loggedAt = now // an older version has reported this state, without the target of its link
	}
	p.take(stamps, now)
	if logged == p.digest {
		p.loggedAt = now
		return nil, false, nil
	}
	s, oldest := p.news(now)
	if now.Sub(p.changed) < p.quiet && now.Sub(oldest) < max(holdFactor*p.quiet, leastHold) {
		return nil, false, nil
	}
	p.sent, p.sentAt = s.seen, now
	return s, false, nil
}

// take notes what a look has found.
func (p *pathSource) take(stamps map[string]stamp, now time.Time) {
	if p.files != nil && maps.EqualFunc(p.files, stamps, func(f file, s stamp) bool { return f.stamp == s }) {
		return
	}
	files := make(map[string]file, len(stamps))
	for name, s := range stamps {
		if files[name] = p.files[name]; files[name].stamp != s {
			files[name] = file{s, now}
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

// news describes the files that the log does not know of, and returns since when the first of them is as it is.
func (p *pathSource) news(now time.Time) (s *sighting, oldest time.Time) {
	s, oldest = &sighting{seen: p.digest}, now
	for _, f := range p.files {
		if !f.since.After(p.loggedAt) {
			continue
		}
		if f.since.Before(oldest) {
			oldest = f.since
		}
		if at := time.Unix(0, f.changed); at.After(s.at) {
			s.event, s.at = true, at
		}
	}
	return s, oldest
}
