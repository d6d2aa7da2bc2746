package dev

import (
	"fmt"
	"io"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

// display shows news. Its methods are called by the loop alone; an error ends
// the command.
type display interface {
	run(now time.Time, row *runRow) error
	fire(now time.Time, fire *model.Fire) error
	notice(n notice) error
	// frame is called a few times a second.
	frame(m *overview, now time.Time) error
	close() error
}

// newDisplay returns the display that suits out. jobs are the jobs that are applied at the start.
func newDisplay(out io.Writer, jobs []model.JobSpec) (display, error) {
	screen := render.ScreenOf(out)
	if !screen.Terminal() {
		p := &plain{out: out}
		for i := range jobs {
			p.jobWidth = max(p.jobWidth, render.Width(jobs[i].Key().String()))
		}
		return p, nil
	}
	l := &live{out: out, painter: render.NewPainter(out)}
	return l, l.painter.Open()
}

// plain prints a line for each change.
type plain struct {
	out io.Writer
	// jobWidth is the width of the longest name among the jobs that are applied at the start.
	jobWidth int
	// paused are the jobs of which a line says already that they are skipped because of that.
	paused map[model.JobKey]bool
}

func (p *plain) print(line string) error {
	_, err := fmt.Fprintln(p.out, line)
	return err
}

// run leaves pending runs out: they stand there some seconds before they are due.
func (p *plain) run(now time.Time, row *runRow) error {
	if row.run.State == model.RunPending {
		return nil
	}
	delete(p.paused, row.run.JobKey())
	return p.print(runLine(now, p.jobWidth, row))
}

func (p *plain) fire(now time.Time, fire *model.Fire) error {
	job := fire.JobKey()
	if fire.Reason == model.ReasonPaused {
		if p.paused[job] {
			return nil
		}
		if p.paused == nil {
			p.paused = map[model.JobKey]bool{}
		}
		p.paused[job] = true
	}
	return p.print(fireLine(now, p.jobWidth, fire))
}

func (p *plain) notice(n notice) error {
	return p.print(n.at.Format("15:04:05.000") + "  # " + render.Clean(n.text))
}

func (p *plain) frame(*overview, time.Time) error { return nil }

func (p *plain) close() error { return nil }

// live repaints the whole picture.
type live struct {
	out     io.Writer
	painter *render.Painter
}

func (l *live) run(time.Time, *runRow) error { return nil }

func (l *live) fire(time.Time, *model.Fire) error { return nil }

func (l *live) notice(notice) error { return nil }

func (l *live) frame(m *overview, now time.Time) error {
	screen := render.ScreenOf(l.out)
	if !screen.Terminal() {
		return nil // it is being closed
	}
	return l.painter.Draw(m.view(now, screen), screen)
}

func (l *live) close() error { return l.painter.Close() }
