package load

import (
	"runtime"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestMeasure(t *testing.T) {
	l := measure()
	if l.Cores != runtime.NumCPU() || l.Average < 0 || l.MemoryAvailable > l.MemoryTotal {
		t.Errorf("%+v", l)
	}
	if runtime.GOOS == "linux" && (l.MemoryTotal < 1<<20 || l.MemoryAvailable == 0) {
		t.Errorf("no memory: %+v", l)
	}
	m := Meter{at: 1, load: model.NodeLoad{Cores: -1}}
	if m.Read(int64(measureEvery)).Cores != -1 || m.Read(1+int64(measureEvery)).Cores != runtime.NumCPU() {
		t.Error("measured too often, or not again")
	}
}

func TestLoadsAreForgotten(t *testing.T) {
	var l Table
	l.Note("n1", model.NodeLoad{Average: 1.5}, 0)
	l.Note("n2", model.NodeLoad{}, int64(forgetLoad)-1)
	if got, ok := l.Of("n1"); !ok || got.Average != 1.5 || len(l.All(int64(forgetLoad)-1)) != 2 {
		t.Errorf("%+v %v", got, ok)
	}
	l.Note("n2", model.NodeLoad{}, int64(forgetLoad))
	if _, ok := l.Of("n1"); ok || len(l.All(int64(forgetLoad))) != 1 || len(l.nodes) != 1 {
		t.Error("it still counts")
	}
}

// TestMeterIsShared, under the race detector: a stop sends a heartbeat of its own
// beside those that go on.
func TestMeterIsShared(t *testing.T) {
	var m Meter
	var readers sync.WaitGroup
	for i := range int64(4) {
		readers.Go(func() {
			if l := m.Read(i * int64(measureEvery)); l.Cores == 0 {
				t.Error("nothing was measured")
			}
		})
	}
	readers.Wait()
}
