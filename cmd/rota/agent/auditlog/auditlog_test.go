package auditlog

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Each row is written once and in order, also those that were added while the agent was down.
func TestStreamContinuesAfterARestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := fsm.NewStore(func(err error) { t.Error(err) })
		apply := func(actor *model.Actor, op model.Opcode, command any) {
			store.Apply(&raft.Log{Index: store.Index() + 1, Type: raft.LogCommand, Data: fsm.EncodeBy(actor, op, command)})
		}
		apply(nil, model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
		changes := 0
		change := func(n int) {
			for range n {
				changes++
				apply(&model.Actor{Kind: model.ActorToken, Name: "ann\n\"x"}, model.OpPutSecret, fsm.PutSecret{Namespace: "web", Name: fmt.Sprint("s", changes), Sealed: []byte("x")})
			}
		}
		var out bytes.Buffer
		stream := Stream{Store: store, DataDir: t.TempDir(), Out: &out, Logger: slog.New(slog.DiscardHandler)}
		for range 2 {
			change(batchRows + 1)
			ctx, stop := context.WithCancel(t.Context())
			go func() { _ = stream.Run(ctx) }()
			for range 2 {
				time.Sleep(time.Second) //nolint:forbidigo // virtual time
				change(1)
			}
			time.Sleep(time.Second) //nolint:forbidigo // virtual time
			stop()
			synctest.Wait()
		}
		n := 0
		for text := range strings.Lines(out.String()) {
			var got map[string]any
			n++
			if err := json.Unmarshal([]byte(text), &got); err != nil || got["log"] != "audit" || got["subject"] != fmt.Sprint("secret web/s", n) || got["namespaces"] != "web" {
				t.Fatalf("line %d: %v: %s", n, err, text)
			}
		}
		if n != changes {
			t.Errorf("%d lines for %d changes", n, changes)
		}
	})
}
