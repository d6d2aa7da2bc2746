package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// watchPause is the time between two readings of a watched list, and watchTimeout bounds each reading but the first.
	watchPause   = 2 * time.Second
	watchTimeout = 15 * time.Second
)

// reading holds the output of one execution of a watched command.
type reading struct {
	out, notes string
	at         time.Time
}

// watchView presents the latest successful reading. warning says why it is out of date, or is empty.
type watchView func(latest reading, warning string) error

// watch runs a command again and again until its context ends, which is not an error. It fails if the first reading
// fails, or if the cluster refuses a later one. While the cluster is unavailable, the last reading stays, with a warning.
func (a *App) watch(cmd *cobra.Command, client *api.Client, run func() error) (err error) {
	var leaderless atomic.Bool
	client.OnNoLeader(func(time.Time) { leaderless.Store(true) })
	ctx, out := cmd.Context(), cmd.OutOrStdout()
	latest, err := a.read(ctx, cmd, run)
	if err != nil {
		fmt.Fprint(cmd.ErrOrStderr(), latest.notes)
		return err
	}
	show := a.printChanges(out, cmd.ErrOrStderr())
	if !a.JSON() && render.ScreenOf(out).Terminal() {
		client.OnAdvice(func(string) {}) // it would be written into the picture
		painter := render.NewPainter(out)
		defer func() { err = errors.Join(err, painter.Close()) }()
		if err := painter.Open(); err != nil {
			return err
		}
		show = func(latest reading, warning string) error {
			screen := render.ScreenOf(out)
			return painter.Draw(watchFrame(cmd.CommandPath(), latest, warning, screen), screen)
		}
	}
	var failure error
	for failure == nil || mayRecover(failure) {
		if err := show(latest, OutOfDate(failure, leaderless.Swap(false))); err != nil {
			return err
		}
		if !tick.Sleep(ctx, cmp.Or(a.WatchPause, watchPause)) {
			return nil
		}
		failure = a.refresh(ctx, cmd, run, &latest)
		if ctx.Err() != nil {
			return nil
		}
	}
	return failure
}

// refresh replaces the latest reading, unless the command fails.
func (a *App) refresh(ctx context.Context, cmd *cobra.Command, run func() error, latest *reading) error {
	ctx, cancel := context.WithTimeout(ctx, watchTimeout)
	defer cancel()
	next, err := a.read(ctx, cmd, run)
	if err == nil {
		*latest = next
	}
	return err
}

// read runs a command once, and collects its output as it would be laid out for the real screen.
func (a *App) read(ctx context.Context, cmd *cobra.Command, run func() error) (reading, error) {
	outer, stdout, stderr := cmd.Context(), cmd.OutOrStdout(), cmd.ErrOrStderr()
	out, notes := &Output{Screen: render.ScreenOf(stdout)}, &Output{}
	cmd.SetContext(ctx)
	cmd.SetOut(out)
	cmd.SetErr(notes)
	err := run()
	cmd.SetContext(outer)
	cmd.SetOut(stdout)
	cmd.SetErr(stderr)
	return reading{out: out.String(), notes: notes.String(), at: a.Now()}, err
}

// mayRecover reports whether a later reading can succeed without the user's help.
func mayRecover(err error) bool {
	var status *api.StatusError
	return api.Temporary(err) || errors.As(err, &status) && status.Status == http.StatusTooManyRequests
}

// OutOfDate returns the warning of a live view whose last request failed or reached an agent without a leader, or "".
func OutOfDate(failure error, leaderless bool) string {
	switch {
	case failure != nil:
		return "Out of date: " + render.Clean(failure.Error())
	case leaderless:
		return "Out of date: the cluster has no leader; see rota health"
	}
	return ""
}

// indexField matches the index of a JSON response, which grows with any change in the cluster.
var indexField = regexp.MustCompile(`(?m)^  "index": \d+`)

// printChanges returns the view for pipes and JSON. It prints a reading in full whenever it differs from the previous one.
func (a *App) printChanges(out, notes io.Writer) watchView {
	var printed, noted, warned, separator string
	return func(latest reading, warning string) error {
		switch {
		case warning != "" && warned == "":
			Warn(notes, []string{warning})
		case warning == "" && warned != "":
			fmt.Fprintln(notes, "The list is up to date again.")
		}
		warned = warning
		if content := indexField.ReplaceAllString(latest.out, ""); content != printed {
			if _, err := io.WriteString(out, separator+latest.out); err != nil {
				return err
			}
			printed = content
		}
		if !a.JSON() {
			separator = "\n"
		}
		if latest.notes != noted {
			noted = latest.notes
			fmt.Fprint(notes, noted)
		}
		return nil
	}
}

// watchFrame returns the rows of a terminal: a title, the warning, as much of the list as fits, and the notes.
func watchFrame(command string, latest reading, warning string, screen render.Screen) []string {
	title := fmt.Sprintf("%s, as of %s. Press Ctrl-C to stop.", command, latest.at.Format(time.TimeOnly))
	head := []string{render.Paint(render.Cut(title, screen.Width), render.Dim, screen.Color)}
	for _, row := range render.Fold(warning, screen.Width) {
		head = append(head, render.Paint(row, render.Bad, screen.Color))
	}
	list, notes := render.Fold(latest.out, screen.Width), render.Fold(latest.notes, screen.Width)
	if screen.Height == 0 {
		return slices.Concat(head, list, notes)
	}
	notes = notes[:min(len(notes), screen.Height/3)]
	if room := max(screen.Height-len(head)-len(notes), 1); len(list) > room {
		more := fmt.Sprintf("and %d more lines; use a filter or a taller terminal", len(list)-room+1)
		list = append(list[:room-1], render.Paint(render.Cut(more, screen.Width), render.Dim, screen.Color))
	}
	rows := slices.Concat(head, list, notes)
	return rows[:min(len(rows), screen.Height)]
}
