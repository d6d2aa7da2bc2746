package logging

import (
	"bytes"
	"fmt"
	"log/slog"
	"strings"
	"testing"
)

func TestLinesForTheJournalHaveTheirPriority(t *testing.T) {
	var out bytes.Buffer
	logger := slog.New(slog.NewTextHandler(prefixer{&out}, &slog.HandlerOptions{Level: slog.LevelDebug}))
	logger.Debug("a")
	logger.Info("level=ERROR", "output", "\n<0>")
	logger.Warn("c")
	logger.Error("d")
	fmt.Fprintln(prefixer{&out}, "Error: two\nlines")
	fmt.Fprintln(prefixer{&out}, `{"audit":"a level=ERROR"}`)
	got := ""
	for line := range strings.Lines(out.String()) {
		got += line[:3]
	}
	if want := "<7><6><4><3><3><3><6>"; got != want {
		t.Errorf("the priorities are %s, want %s:\n%s", got, want, &out)
	}
}

type prefixer struct{ out *bytes.Buffer }

func (p prefixer) Write(message []byte) (int, error) {
	p.out.Write(withPriority(message))
	return len(message), nil
}
