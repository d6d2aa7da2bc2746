package logging

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// text returns a handler as that of stderr, and what returns its lines, without their times,
// since the last call.
func text(level slog.Level) (to slog.Handler, lines func() string) {
	var out bytes.Buffer
	stamp := regexp.MustCompile(`(?m)^time=\S+ `)
	return slog.NewTextHandler(&out, &slog.HandlerOptions{Level: level}), func() string {
		defer out.Reset()
		return stamp.ReplaceAllString(out.String(), "")
	}
}

// TestOwnLinesAreThoseOfSlog: the way through hclog changes nothing of what the agent's code logs.
func TestOwnLinesAreThoseOfSlog(t *testing.T) {
	plain, want := text(slog.LevelInfo)
	through, got := text(slog.LevelInfo)
	for name, write := range map[string]func(*slog.Logger){
		"levels": func(l *slog.Logger) {
			for _, level := range []slog.Level{-8, slog.LevelDebug, -1, slog.LevelInfo, 1, slog.LevelWarn, slog.LevelError, 12} {
				l.Log(context.Background(), level, "x")
			}
		},
		"attributes": func(l *slog.Logger) {
			l.With("b", 1).With("a", "two words").Info("x", "took", time.Second, "error", errors.New("no"))
		},
		"groups": func(l *slog.Logger) {
			l.With("a", 1).WithGroup("g").With("b", 2).WithGroup("h").Info("x", slog.Group("i", "c", 3), "d", 4)
		},
		"a nil Stringer":   func(l *slog.Logger) { l.Info("x", "addr", (*peerName)(nil)) },
		"the same warning": func(l *slog.Logger) { l.Warn("x"); l.Warn("x") },
	} {
		write(slog.New(plain).With("node", "n1"))
		write(New(through.WithAttrs([]slog.Attr{slog.String("node", "n1")})).Slog())
		if want, got := want(), got(); got != want || got == "" {
			t.Errorf("%s:\n%swant\n%s", name, got, want)
		}
	}
}

// peerName panics if it is nil.
type peerName struct{ name string }

func (n *peerName) String() string { return n.name }

func TestLinesOfLibraries(t *testing.T) {
	to, lines := text(slog.LevelDebug)
	log := New(to.WithAttrs([]slog.Attr{slog.String("node", "n1")}))
	std := log.StandardLogger(&hclog.StandardLoggerOptions{InferLevels: true})
	for want, write := range map[string]func(){
		"level=DEBUG msg=x node=n1 a=1\n":                            func() { log.Trace("x", "a", 1) },
		"level=INFO msg=x node=n1 term=7 votes=\"2 of 3\" took=1s\n": func() { log.With("term", 7).Info("x", "votes", hclog.Fmt("%d of %d", 2, 3), "took", time.Second) },
		"level=INFO msg=x node=n1 addr=<nil>\n":                      func() { log.Info("x", "addr", (*peerName)(nil)) },
		"level=INFO msg=x node=n1 server=node\n":                     func() { log.Info("x", "node", "node") },
		"level=ERROR msg=broken node=n1\n":                           func() { std.Print("[ERR] broken") },
		"level=WARN msg=x node=n1 a=1 component=autopilot\n":         func() { log.Named("autopilot").Warn("x", "a", 1) },
		"level=DEBUG msg=\"failed to get previous log\" node=n1\n":   func() { log.Warn("failed to get previous log") },
		"level=WARN msg=\"failed to heartbeat to\" node=n1 peer=a\n": func() { log.Error("failed to heartbeat to", "peer", raft.ServerAddress("a")) },
		"": func() { log.Log(hclog.Off, "x") },
	} {
		write()
		if got := lines(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestMemberlistLinesKeepTheirLevel(t *testing.T) {
	to, lines := text(slog.LevelDebug)
	gossip := New(to).Named("memberlist").StandardLogger(&hclog.StandardLoggerOptions{InferLevels: true})
	for line, want := range map[string]string{
		"[DEBUG] memberlist: probing":   "level=DEBUG msg=probing",
		"[INFO] memberlist: joined":     "level=INFO msg=joined",
		"[WARN] memberlist: slow":       "level=WARN msg=slow",
		"[ERR] memberlist: broken":      "level=ERROR msg=broken",
		"no prefix at all":              `level=INFO msg="no prefix at all"`,
		"[WARN] memberlist: Refuting x": `level=DEBUG msg="Refuting x"`, // but for those that come all the time
	} {
		gossip.Print(line)
		if got := lines(); got != want+" component=memberlist\n" {
			t.Errorf("%q became %q, want %q", line, got, want)
		}
	}
}

// TestEachPeerHasItsLine: what raft says of one peer does not hold back what it says of another,
// however it names them.
func TestEachPeerHasItsLine(t *testing.T) {
	to, lines := text(slog.LevelInfo)
	log := New(to)
	for range 3 {
		for _, id := range []raft.ServerID{"a", "b"} {
			log.Error("failed to make requestVote RPC", "target", raft.Server{ID: id}, "error", "refused")
			log.Error("failed to heartbeat to", "peer", raft.ServerAddress(id))
		}
	}
	if got := lines(); strings.Count(got, "\n") != 4 {
		t.Errorf("want one line for each message and peer:\n%s", got)
	}
}

// TestFollowersHaveLevelsOfTheirOwn, and change nothing for the first reader.
func TestFollowersHaveLevelsOfTheirOwn(t *testing.T) {
	first, firstLines := text(slog.LevelInfo)
	debug, debugLines := text(slog.LevelDebug)
	warn, warnLines := text(slog.LevelWarn)
	log := New(first)
	stopDebug, stopWarn := log.Follow(debug), log.Follow(warn)
	write := func() {
		log.Slog().With("a", 1).Debug("own")
		log.Debug("raft's")
		log.Slog().Warn("own")
	}
	write()
	stopWarn()
	write()
	stopDebug()
	stopDebug() // for a second time
	write()
	const own, debugs = "level=WARN msg=own\n", "level=DEBUG msg=own a=1\nlevel=DEBUG msg=raft's\n"
	for want, got := range map[string]string{
		own + own + own: firstLines(), debugs + own + debugs + own: debugLines(), own: warnLines(),
	} {
		if got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	if log.Slog().Enabled(t.Context(), slog.LevelDebug) {
		t.Error("debug lines are still made when no reader takes them")
	}
}

func BenchmarkLog(b *testing.B) {
	log := New(slog.NewTextHandler(io.Discard, nil).WithAttrs([]slog.Attr{slog.String("node", "n1")}))
	own := log.Slog()
	for name, write := range map[string]func(){
		"library-debug": func() { log.Debug("x", "peer", "p", "term", 7) },
		"own-debug":     func() { own.Debug("x", "peer", "p", "term", 7) },
		"library-info":  func() { log.Info("x", "peer", "p", "term", 7) },
		"own-info":      func() { own.Info("x", "peer", "p", "term", 7) },
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				write()
			}
		})
	}
}
