package systemd

import (
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
)

// TestNobodyWaitsForeverForAnAgent: one that is not ready within a minute, as on a full disk, holds up
// neither the boot nor an upgrade; one that is ready in time is not called late.
func TestNobodyWaitsForeverForAnAgent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		var told []string
		m := newNotifier(func(state string) error {
			mu.Lock()
			defer mu.Unlock()
			told = append(told, state)
			return nil
		}, slog.New(slog.DiscardHandler))
		check := func(want ...string) {
			t.Helper()
			synctest.Wait()
			mu.Lock()
			defer mu.Unlock()
			if len(told) != len(want) {
				t.Fatalf("systemd was told %q, want %q", told, want)
			}
			for i := range want {
				if !strings.HasPrefix(told[i], "READY=1") && !strings.HasPrefix(told[i], "RELOADING=1") || !strings.Contains(told[i], want[i]) {
					t.Errorf("systemd was told %q, want %q", told[i], want[i])
				}
			}
			told = nil
		}
		<-time.After(readyWithin - time.Second)
		check()
		<-time.After(time.Second)
		check("not ready yet")
		m.Report(supervisor.Ready, "the agent is ready")
		<-time.After(time.Hour)
		check("the agent is ready")
		m.Report(supervisor.Reloading, "reloading")
		<-time.After(readyWithin)
		check("reloading", "not ready yet")
		for range 3 * maxStates {
			m.Report(supervisor.Reloading, "reloading")
		}
		m.Report(supervisor.Ready, "at last")
		m.Close()
		if last := told[len(told)-1]; !strings.Contains(last, "at last") {
			t.Errorf("the last word is %q", last)
		}
	})
}
