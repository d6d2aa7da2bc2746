package security

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestUnreportedKeyIsAWarningOnlyIfItLasts(t *testing.T) {
	keys, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	for lasts, want := range map[time.Duration]bool{reportKeysWithin / 2: false, 2 * reportKeysWithin: true} {
		synctest.Test(t, func(t *testing.T) {
			state := fsmtest.New(t)
			state.Register(1, "s2", 1, 100) // without a key
			var log bytes.Buffer
			m := New(Config{
				Keys: keys, NodeName: "s1", DataDir: t.TempDir(), Store: state.Store, Pace: 1,
				Now: func() model.Time { return 1 }, Logger: slog.New(slog.NewTextHandler(&log, nil)),
				Propose: func(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
					result, index := state.Entry(op, command)
					return result.Value, index, result.Err
				},
			})
			if err := m.OpenLink(true, nil); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), lasts)
			defer cancel()
			if err := m.Tend(ctx); err != nil {
				t.Fatal(err)
			}
			if got := strings.Contains(log.String(), "is not in use on s2"); got != want {
				t.Errorf("after %s: warned: %t, want %t\n%s", lasts, got, want, &log)
			}
		})
	}
}
