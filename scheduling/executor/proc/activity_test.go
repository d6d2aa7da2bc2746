package proc

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAnIdleAttemptIsStopped(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		req := shell("a", "echo begun; trap 'exit 0' TERM; sleep 1000 & wait")
		req.IdleTimeout = 300 * time.Millisecond
		r := h.run(req)
		if took := time.Duration(r.EndedMono - r.StartedMono); r.Outcome != model.AttemptTimeout || r.IdleTimeout != model.Duration(req.IdleTimeout) || took < req.IdleTimeout {
			t.Errorf("after %s: %+v", took, r)
		}
	})
}

func TestEveryKindOfOutputRestartsTheIdleTimeout(t *testing.T) {
	blocked := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(blocked, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	h := newHarness(t, Options{})
	commands := map[string]string{
		"stdout": "printf x", "stderr": "printf x >&2", "progress": "echo ::progress $i >&2", "unstored": "echo x",
		"held back": "printf s", // the beginning of the secret
	}
	for id, command := range commands {
		req := shell(id, "for i in $(seq 15); do "+command+"; sleep 0.1; done")
		req.IdleTimeout, req.Secrets = time.Second, []string{strings.Repeat("s", 30)}
		if id == "unstored" {
			req.OutputDir = filepath.Join(blocked, "dir")
		}
		h.start(req)
	}
	for range commands {
		if r := h.result(); r.Outcome != model.AttemptSucceeded || (r.OutputError != "") != (r.ID == "unstored") {
			t.Errorf("%s: %+v", r.ID, r)
		}
	}
}

func TestAnIdleAlertIsRememberedAndStopsNothing(t *testing.T) {
	h := newHarness(t, Options{})
	gate := filepath.Join(t.TempDir(), "gate")
	req := shell("a", "until [ -e "+gate+" ]; do sleep 0.01; done; while :; do echo awake; sleep 0.01; done")
	req.IdleTimeout, req.IdleAlert = 50*time.Millisecond, true
	h.start(req)
	h.start(shell("plain", "sleep 1000"))
	isIdle := func() bool {
		updates, _ := h.Updates(t.Context())
		return cmp.Equal(updates, []Update{{ID: "a", Idle: true}})
	}
	eventually(t, "the alert", isIdle)
	if err := os.WriteFile(gate, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	eventually(t, "more output", func() bool {
		a, _ := h.Activity(t.Context(), "a")
		return a.LastLine == "awake"
	})
	if !isIdle() {
		t.Error("the alert was forgotten")
	}
	if _, err := h.Activity(t.Context(), "other"); !errors.Is(err, ErrUnknown) {
		t.Errorf("an unknown attempt: %v", err)
	}
}

//rota:suite system
func TestAContainerReportsProgressAndIsStoppedWhenIdle(t *testing.T) {
	c := newContainers(t, 0)
	// A slow pull is imitated by a podman that takes longer than the timeout to create the container.
	slow := filepath.Join(t.TempDir(), Podman)
	script := "#!/bin/sh\n[ \"$2\" = create ] && [ ! -e $0.done ] && touch $0.done && sleep 2.5\nexec podman \"$@\"\n"
	if err := os.WriteFile(slow, []byte(script), 0o700); err != nil { //nolint:gosec // it is a program
		t.Fatal(err)
	}
	req := c.request("a", "echo ::progress 10 inside >&2; sleep 1000")
	req.Argv, req.IdleTimeout = []string{slow}, 2*time.Second
	c.start(req)
	eventually(t, "progress", func() bool {
		a, _ := c.Activity(t.Context(), "a")
		return a.Progress != nil || len(c.results) > 0
	})
	if r := c.result(); r.IdleTimeout == 0 || !strings.Contains(string(r.Tail), "inside") {
		t.Errorf("%+v: %s", r, r.Tail)
	}
}

func TestActivityIsMaskedAndPrintable(t *testing.T) {
	o := newOutput("", 1<<20, &room{})
	o.masking = newMasking(&StartRequest{Secrets: []string{"hunter2pw"}})
	o.write(&o.errs, []byte("\x1b[31mlogin hunter\x1b[0m2pw\u202e\a\xff\n\n::progress 5 as hunt"))
	o.write(&o.errs, []byte("er2pw\n"))
	o.write(&o.out, []byte("::progress 99 on stdout\n"))
	a := o.describe(time.Now())
	if a.Progress.String() != "5% as (redacted)" || a.LastLine != "login (redacted)  ?" {
		t.Errorf("progress %q, last line %q", a.Progress, a.LastLine)
	}
}

func TestActivityMeasuresSilenceAndFloods(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const limit, rate = 64 << 10, 8 << 10
		o := newOutput(t.TempDir(), limit, &room{})
		defer o.finish(new(Result))
		<-time.After(time.Hour)
		if a := o.describe(time.Now()); a != (model.Activity{Silent: model.Duration(time.Hour)}) {
			t.Errorf("before any output: %+v", a)
		}
		for range 20 {
			o.write(&o.out, make([]byte, rate))
			<-time.After(time.Second)
		}
		if a := o.describe(time.Now()); a.Rate != rate || a.DroppedAt != limit || a.Silent != model.Duration(time.Second) {
			t.Errorf("during a flood: %+v", a)
		}
		o.mu.Lock() // as a write to a disk that hangs
		o.activity.beginWrite()
		<-time.After(time.Hour)
		if a := o.describe(time.Now()); a.Silent != 0 {
			t.Errorf("while the disk hangs: %+v", a)
		}
		o.mu.Unlock()
	})
}
