package logging

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"

	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport"
)

// Log is the one log of an agent. The libraries of HashiCorp write to it as it is, the
// agent's own code through logger. Its lines go to the handler that it was made with,
// and to those that follow it.
type Log struct {
	hclog.InterceptLogger
	first     *logReader
	followers atomic.Int32
}

// New returns a Log that writes to the given handler.
func New(to slog.Handler) *Log {
	l := &Log{first: &logReader{Handler: to}}
	root := hclog.NewInterceptLogger(&hclog.LoggerOptions{
		Level:         hclog.Trace, // each reader has a level of its own
		SubloggerHook: func(sub hclog.Logger) hclog.Logger { return firstLogger{sub, l.first} },
	})
	l.InterceptLogger = root.ResetNamedIntercept("") // the hook sees only loggers that are made of another
	return l
}

// Slog returns what the agent's own code logs to.
func (l *Log) Slog() *slog.Logger {
	return slog.New(ownHandler{l, func(to slog.Handler) slog.Handler { return to }})
}

// Follow passes on what is logged from now on, until stop is called. The handler must neither
// block nor log.
func (l *Log) Follow(to slog.Handler) (stop func()) {
	r := &logReader{Handler: to}
	l.followers.Add(1)
	l.RegisterSink(r)
	return sync.OnceFunc(func() {
		l.DeregisterSink(r)
		l.followers.Add(-1)
	})
}

// firstLogger writes to the first reader in place of hclog's own output. As a sink, that
// reader would make every debug line wait for a lock.
type firstLogger struct {
	hclog.Logger
	to *logReader
}

func (l firstLogger) Log(level hclog.Level, msg string, args ...any) {
	if implied := l.ImpliedArgs(); len(implied) > 0 {
		args = slices.Concat(implied, args)
	}
	l.to.Accept(l.Name(), level, msg, args...)
}

// ownHandler takes the lines of the agent's own code.
type ownHandler struct {
	log *Log
	// with gives a reader the attributes and groups of this handler.
	with func(slog.Handler) slog.Handler
}

// ownLine is the only argument of such a line on its way through hclog.
type ownLine struct {
	slog.Record
	with func(slog.Handler) slog.Handler
}

func (h ownHandler) Enabled(ctx context.Context, level slog.Level) bool {
	return h.log.first.Enabled(ctx, level) || h.log.followers.Load() > 0
}

func (h ownHandler) Handle(_ context.Context, r slog.Record) error {
	h.log.Log(hclog.Info+hclog.Level(r.Level/4), r.Message, ownLine{r, h.with})
	return nil
}

func (h ownHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return ownHandler{h.log, func(to slog.Handler) slog.Handler { return h.with(to).WithAttrs(attrs) }}
}

func (h ownHandler) WithGroup(name string) slog.Handler {
	return ownHandler{h.log, func(to slog.Handler) slog.Handler { return h.with(to).WithGroup(name) }}
}

// slogLevel maps Trace to Debug.
func slogLevel(level hclog.Level) slog.Level {
	if level == hclog.NoLevel {
		return slog.LevelInfo
	}
	return max(slog.LevelDebug, slog.Level(4*(level-hclog.Info)))
}

// logReader is one that lines go to, each at the level at which it belongs into the log.
type logReader struct {
	slog.Handler
	repeats transport.Repeats // warnings of raft
}

// Accept implements hclog.SinkAdapter.
func (r *logReader) Accept(name string, level hclog.Level, msg string, args ...any) {
	if len(args) == 1 {
		if own, ok := args[0].(ownLine); ok {
			if r.Enabled(context.Background(), own.Level) {
				_ = own.with(r.Handler).Handle(context.Background(), own.Record)
			}
			return
		}
	}
	if level < hclog.Off && r.Enabled(context.Background(), slogLevel(level)) {
		r.take(name, slogLevel(level), msg, args)
	}
}

// take logs a line of a library. That of raft has no name.
func (r *logReader) take(name string, level slog.Level, msg string, args []any) {
	if name == "" {
		level = raftnode.LogLevel(msg, level)
	} else {
		msg = strings.TrimPrefix(msg, name+": ")
		level = membership.LogLevel(msg, level)
	}
	if !r.Enabled(context.Background(), level) {
		return
	}
	line := slog.NewRecord(time.Now(), level, msg, 0)
	held := 0
	if name == "" && level >= slog.LevelWarn {
		var ok bool
		if held, ok = r.repeats.Pass(repeatKey(msg, args), line.Time); !ok {
			return
		}
	}
	line.Add(formatted(args)...)
	if held > 0 {
		line.AddAttrs(slog.Int("repeated", held))
	}
	if name != "" {
		line.AddAttrs(slog.String("component", name))
	}
	_ = r.Handle(context.Background(), line)
}

// formatted returns arguments of hclog with what it formats late as text. Raft's key "node" becomes
// "server": every line has a node already, the one that wrote it.
func formatted(args []any) []any {
	args = slices.Clone(args)
	for i, a := range args {
		if f, ok := a.(hclog.Format); ok && len(f) > 0 {
			args[i] = fmt.Sprintf(fmt.Sprint(f[0]), f[1:]...)
		}
		if i%2 == 0 && a == "node" {
			args[i] = "server"
		}
	}
	return args
}

// repeatKey is equal for messages that repeat each other: the text, and the peer that it is about.
func repeatKey(msg string, args []any) string {
	for i := 0; i+1 < len(args); i += 2 {
		if name, _ := args[i].(string); name == "peer" || name == "server-id" || name == "target" {
			return fmt.Sprint(msg, "\x00", args[i+1])
		}
	}
	return msg
}
