package fsm

import (
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A command that is refused changes nothing that could be watched.
func TestARefusalAdvancesTheStore(t *testing.T) {
	s := NewStore(func(err error) { t.Error(err) })
	for index := range uint64(2) {
		advanced := s.Advanced()
		if s.Advanced() != advanced {
			t.Error("two callers wait for different channels")
		}
		select {
		case <-advanced:
			t.Fatal("closed before the entry")
		default:
		}
		s.Apply(&raft.Log{Index: index + 1, Type: raft.LogCommand, Data: Encode(model.OpCancelRun, CancelRun{ID: "none"})})
		select {
		case <-advanced:
		default:
			t.Fatal("open after the entry")
		}
	}
}
