package trigger

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// scene is a path source over files of memory, and the log that it reports to.
type scene struct {
	*testing.T
	source *pathSource
	files  map[string]stamp
	logged string
	// open is the name of a file that is open for writing, through that descriptor.
	open, descriptor string
	// lost: reports do not arrive. events counts those that have, and would start a run.
	lost   bool
	events int
}

func inScene(t *testing.T, delay time.Duration, play func(*scene)) {
	synctest.Test(t, func(t *testing.T) {
		s := &scene{T: t, files: map[string]stamp{}}
		s.restart(delay)
		s.pass(time.Minute)
		play(s)
	})
}

func (s *scene) restart(delay time.Duration) {
	s.source = newPathSource("", delay, nil)
	s.source.list = func(context.Context) (map[string]stamp, error) { return maps.Clone(s.files), nil }
	s.source.writers = func(context.Context, []string) (map[string][]string, error) {
		return map[string][]string{s.open: {s.descriptor}}, nil
	}
}

func (s *scene) write(name string) {
	now := time.Now().UnixNano()
	s.files[name] = stamp{s.files[name].size + 1, now, now}
}

// pass lets time go by, with the looks of the watcher.
func (s *scene) pass(d time.Duration) {
	for range d / lookEvery {
		time.Sleep(lookEvery)
		if found, _, _ := s.source.look(s.Context(), s.logged); found != nil && !s.lost {
			if s.logged = found.seen; found.event {
				s.events++
			}
		}
	}
}

func (s *scene) want(events int, after string) {
	s.Helper()
	if s.events != events {
		s.Fatalf("after %s: %d events, want %d", after, s.events, events)
	}
}

func TestAChangeIsReportedOnceItIsQuiet(t *testing.T) {
	inScene(t, 5*time.Second, func(s *scene) {
		for range 100 {
			s.write("upload")
			s.pass(2 * time.Second)
		}
		s.want(0, "a long upload")
		s.pass(time.Minute)
		s.want(1, "its end")
	})
}

func TestAChangeWaitsWhileItsFileIsOpenForWriting(t *testing.T) {
	inScene(t, 0, func(s *scene) {
		s.open = "upload"
		s.write("upload")
		s.pass(10 * time.Minute)
		s.want(0, "a pause in an upload")
		s.open = ""
		s.pass(time.Second)
		s.want(1, "its end")
		s.open = "log"
		for range 11 {
			s.write("log")
			s.pass(5 * time.Minute)
		}
		s.want(1, "55 minutes of a file that is never closed")
		s.pass(6 * time.Minute)
		s.want(2, "an hour of it")
		s.write("other")
		s.pass(3 * time.Second)
		s.want(3, "a change beside the open file")
	})
}

func TestAFileThatIsKeptOpenWaitsOnlyOnce(t *testing.T) {
	inScene(t, 0, func(s *scene) {
		s.open = "data"
		s.write("data")
		s.pass(longestPause + time.Second)
		s.want(1, "an open file has stopped changing")
		s.write("data")
		s.pass(3 * time.Second)
		s.want(2, "its next change")
		s.restart(0)
		s.pass(time.Second)
		s.write("data")
		s.pass(3 * time.Second)
		s.want(3, "a change after a restart")
		s.descriptor = "upload"
		s.write("data")
		s.pass(10 * time.Minute)
		s.want(3, "a pause in an upload over that file")
	})
}

func TestWritersOf(t *testing.T) {
	dir := t.TempDir()
	writer, err := os.Create(dir + "/upload")
	if err != nil {
		t.Fatal(err)
	}
	reader, err := os.Open(dir + "/upload")
	if err := errors.Join(err, os.Mkdir(dir+"/other", 0o700), os.WriteFile(dir+"/other/upload", nil, 0o600), os.Symlink("upload", dir+"/link")); err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	for name, want := range map[string]bool{"upload": true, "link": true, "other/upload": false, "gone": false} {
		if got := len(writersOf([]string{filepath.Join(dir, name)})[filepath.Join(dir, name)]) > 0; got != want {
			t.Errorf("%s is open for writing: %v", name, got)
		}
	}
	if err := writer.Close(); err != nil || len(writersOf([]string{dir + "/upload"})) > 0 {
		t.Errorf("a file that is only being read counts as open for writing (%v)", err)
	}
}

func TestFilesThatGoAreNoEvent(t *testing.T) {
	inScene(t, 0, func(s *scene) {
		s.write("a")
		s.write("b")
		s.pass(3 * time.Second)
		delete(s.files, "a")
		s.pass(3 * time.Second)
		s.restart(0)
		s.pass(3 * time.Second)
		s.want(1, "a file was removed, and the agent restarted")
		s.write("c")
		s.pass(lookEvery)
		delete(s.files, "c")
		s.pass(time.Minute)
		s.want(1, "a file came and went")
	})
}

func TestASteadyStreamDoesNotStarve(t *testing.T) {
	inScene(t, 0, func(s *scene) {
		for range 300 {
			s.write(time.Now().String())
			s.pass(lookEvery)
		}
		s.want(2, "two and a half minutes of new files")
	})
}

func TestNoChangeIsLost(t *testing.T) {
	inScene(t, 0, func(s *scene) {
		s.lost = true
		s.write("a")
		s.write("b")
		s.pass(time.Minute)
		delete(s.files, "b")
		s.lost = false
		s.pass(time.Minute)
		s.want(1, "a minute without a leader")
		s.write("c")
		s.restart(0)
		s.pass(time.Minute)
		s.want(2, "a change while the agent was down")
	})
}

func TestList(t *testing.T) {
	dir := t.TempDir()
	at := func(name string) string { return filepath.Join(dir, name) }
	err := errors.Join(os.Mkdir(at("sub"), 0o700), syscall.Mkfifo(at("pipe"), 0o600), os.Symlink("gone", at("link.csv")))
	for _, name := range []string{"a.csv", "数据.csv", ".a.csv.part", "b.txt", "[x]", "sub/c.csv"} {
		err = errors.Join(err, os.WriteFile(at(name), nil, 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string][]string{
		"":          {"[x]", "a.csv", "b.txt", "link.csv", "pipe", "sub", "数据.csv"},
		"*.csv":     {"a.csv", "link.csv", "数据.csv"},
		".*":        {".a.csv.part"},
		`\[x]`:      {"[x]"},
		"[!a]*.csv": {"link.csv", "数据.csv"},
		"b.txt":     {"b.txt"},
		"sub":       {"sub/c.csv"},
		"missing":   nil, "missing/*": nil, "b.txt/*": nil, "pipe/*": nil,
	} {
		files, err := list(dir + "/" + path)
		var got []string
		for _, name := range slices.Sorted(maps.Keys(files)) {
			got = append(got, name[len(dir)+1:])
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%q: %q, %v; want %q", path, got, err, want)
		}
	}
}

func TestWhatHappensInASubfolderIsNoChange(t *testing.T) {
	dir := t.TempDir()
	made := os.Mkdir(dir+"/done", 0o700)
	before, _ := list(dir)
	if err := errors.Join(made, os.Chtimes(dir+"/done", time.Time{}, time.Unix(1, 0))); err != nil {
		t.Fatal(err)
	}
	if after, err := list(dir); err != nil || len(after) != 1 || !maps.Equal(before, after) {
		t.Errorf("%v, then %v, %v", before, after, err)
	}
}

// BenchmarkLook is one look at a folder of 10,000 files in which nothing has changed, beside the calls that it cannot do without.
func TestSwitchingALinkIsAChange(t *testing.T) {
	for _, watched := range []string{"current", "current/b*", "current/bin"} {
		dir := t.TempDir()
		link := func(target string) {
			if err := errors.Join(os.MkdirAll(filepath.Join(dir, target, "bin"), 0o700), os.Symlink(target, dir+"/next"), os.Rename(dir+"/next", dir+"/current")); err != nil {
				t.Fatal(err)
			}
		}
		link("v1")
		inScene(t, 0, func(s *scene) {
			s.restart(0)
			s.source.list = func(context.Context) (map[string]stamp, error) { return list(filepath.Join(dir, watched)) }
			s.pass(5 * time.Second)
			s.events = 0
			link("v2")
			s.pass(5 * time.Second)
			s.want(1, watched+" leads to another directory")
		})
	}
}

func TestAnUpgradeIsNoChangeOfALinkedDirectory(t *testing.T) {
	inScene(t, 0, func(s *scene) {
		s.write("a")
		s.pass(time.Minute)
		s.files[targetPrefix+"/v1"] = stamp{size: -1}
		s.restart(0)
		s.pass(time.Minute)
		s.want(1, "the first look of a version that lists the link's target")
	})
}

func BenchmarkLook(b *testing.B) {
	dir := b.TempDir()
	for i := range 10_000 {
		if err := os.WriteFile(filepath.Join(dir, time.Duration(i).String()), nil, 0o600); err != nil {
			b.Fatal(err)
		}
	}
	b.Run("look", func(b *testing.B) {
		source := newPathSource(dir, 0, func(f func()) error { f(); return nil })
		for b.Loop() {
			if _, _, err := source.look(b.Context(), source.digest); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("floor", func(b *testing.B) {
		for b.Loop() {
			entries, _ := os.ReadDir(dir)
			for _, e := range entries {
				if _, err := e.Info(); err != nil {
					b.Fatal(err)
				}
			}
		}
	})
}
