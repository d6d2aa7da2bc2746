package config

import (
	"runtime"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/meminfo"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAutoCapacity(t *testing.T) {
	const gib = 1 << 30
	for _, tt := range []struct {
		cores  int
		memory int64
		want   int
	}{
		{4, 8 * gib, 100},  // the default
		{4, 64 * gib, 100}, // cores bound it
		{64, 8 * gib, 100}, // memory does
		{1, 0, 25},         // memory is not known
		{1, gib / 64, 1},
		{1 << 40, 0, model.MaxWeight},
	} {
		if got := autoCapacity(tt.cores, tt.memory); got != tt.want {
			t.Errorf("%d cores, %d bytes: %d, want %d", tt.cores, tt.memory, got, tt.want)
		}
	}
}

func TestCapacitySettings(t *testing.T) {
	total, _ := meminfo.Read()
	auto := autoCapacity(runtime.NumCPU(), total)
	for text, want := range map[string]int{``: fsm.DefaultCapacity, `capacity = 7`: 7, `capacity = "auto"`: auto} {
		read, err := load(t, text)
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		c := valid()
		c.Capacity = read.Capacity
		if err := c.Complete(); err != nil || c.Capacity != want {
			t.Errorf("%s: %d, %v; want %d", text, c.Capacity, err, want)
		}
	}
	var n int
	if err := (capacityFlag{&n}).Set("auto"); err != nil || n != AutoCapacity {
		t.Errorf("--capacity auto: %d, %v", n, err)
	}
	if c, err := load(t, `capacity = "auto"`, "--capacity", "9"); err != nil || c.Capacity != 0 { // the flag holds it
		t.Errorf("the file won over the flag: %d, %v", c.Capacity, err)
	}
	for _, bad := range []string{`capacity = "much"`, `capacity = 0`, `capacity = 1.5`, `capacity = true`} {
		if _, err := load(t, bad); err == nil {
			t.Errorf("%s is accepted", bad)
		}
	}
}
