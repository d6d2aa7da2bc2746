package troubleshoot

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestTopFitsTheScreen: however much runs, what waits is seen too, and nothing is left out silently.
func TestTopFitsTheScreen(t *testing.T) {
	top := &api.Top{
		Nodes: make([]api.Node, 3), Running: slices.Repeat([]api.TopShard{{Job: "busy"}}, 100), RunningTotal: 500,
		Waiting: []api.TopShard{{Job: "held", Waiting: "\x1b[2J" + strings.Repeat("full ", 50)}}, WaitingTotal: 1,
	}
	for height := 1; height < 60; height++ {
		lines := topLines(top, "old\x1b[2J", render.Screen{Width: 60, Height: height}, time.UTC)
		text := strings.Join(lines, "\n")
		wide := slices.ContainsFunc(lines, func(l string) bool { return render.Width(l) > 60 })
		if len(lines) != height || wide || strings.Contains(text, "\x1b") ||
			height > 10 && !strings.Contains(text, "held") || height == 24 && !strings.Contains(text, "and 489 more") {
			t.Fatalf("in %d rows:\n%s", height, text)
		}
	}
}

func TestTopShowsProgressOnlyIfATaskReportsIt(t *testing.T) {
	top := &api.Top{Running: []api.TopShard{{Job: "a"}, {Job: "b"}}, RunningTotal: 2}
	show := func() string { return strings.Join(topLines(top, "", render.Screen{}, time.UTC), "\n") }
	if text := show(); strings.Contains(text, "PROGRESS") {
		t.Errorf("without progress:\n%s", text)
	}
	top.Running[1].Progress = &model.Progress{Percent: 99.9, Message: "copying\x1b[2J"}
	if text := show(); !strings.Contains(text, "PROGRESS") || !strings.Contains(text, "99% copying") || strings.Contains(text, "\x1b") {
		t.Errorf("with progress:\n%s", text)
	}
}
