package doctor

import (
	"fmt"
	"io"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
)

// Result is what a check has come to.
type Result string

// The results.
const (
	OK   Result = "ok"
	Warn Result = "warn"
	Fail Result = "fail"
	// Skip: it could not be looked at, for the reason that the text has.
	Skip Result = "skip"
)

// Finding is one line of what was found. Programs may rely on Check and Result.
type Finding struct {
	Check  string `json:"check"`
	Result Result `json:"result"`
	Text   string `json:"text"`
	// Cure is a command or a setting where there is one, else what to do.
	Cure string `json:"cure,omitempty"`
}

func ok(format string, args ...any) Finding {
	return Finding{Result: OK, Text: fmt.Sprintf(format, args...)}
}

func skip(format string, args ...any) Finding {
	return Finding{Result: Skip, Text: fmt.Sprintf(format, args...)}
}

func warn(cure, format string, args ...any) Finding {
	return Finding{Result: Warn, Text: fmt.Sprintf(format, args...), Cure: cure}
}

func fail(cure, format string, args ...any) Finding {
	return Finding{Result: Fail, Text: fmt.Sprintf(format, args...), Cure: cure}
}

func count(all []Finding, r Result) (n int) {
	for _, f := range all {
		if f.Result == r {
			n++
		}
	}
	return n
}

// printer writes findings for people.
type printer struct {
	out    io.Writer
	screen render.Screen
}

func (p *printer) print(found []Finding) error {
	styles := map[Result]render.Style{OK: render.Good, Warn: render.Warn, Fail: render.Bad, Skip: render.Dim}
	for _, f := range found {
		// Padded first: the codes of a color have a length and no width.
		line := render.Paint(render.Pad(string(f.Result), 4), styles[f.Result], p.screen.Color) + "  " + render.Pad(f.Check, nameWidth) + "  " + render.Clean(f.Text)
		if f.Cure != "" {
			line += "\n" + strings.Repeat(" ", nameWidth+8) + "-> " + render.Clean(f.Cure)
		}
		if _, err := fmt.Fprintln(p.out, line); err != nil {
			return err
		}
	}
	return nil
}

// nameWidth is that of the longest name of a check.
const nameWidth = 13
