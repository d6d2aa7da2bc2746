package fsm

import (
	"reflect"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestPlainFiresAreReadWithoutTheLibrary(t *testing.T) {
	var p plainFires
	for _, name := range []string{"a", "a", strings.Repeat("long", 20)} {
		want := pagedRow(key(name), start, 5)
		want.Version, want.Schedule = 200, 3
		if got := p.read(model.Marshal(want)); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
}

// FuzzPlainFires: what is read at all is read as the library does.
func FuzzPlainFires(f *testing.F) {
	for kind := range 3 {
		row := model.Marshal(pagedRow(key("a"), start, kind))
		f.Add(row)
		f.Add(row[:len(row)-1])
	}
	f.Add(model.Marshal(&model.Fire{ScheduledAt: -start, Version: 1 << 20, Schedule: -1}))
	f.Add(model.Marshal(filled(new(model.Fire))))
	f.Fuzz(func(t *testing.T, row []byte) {
		got := new(plainFires).read(row)
		if want := new(model.Fire); got != nil && (model.Unmarshal(row, want) != nil || !reflect.DeepEqual(got, want)) {
			t.Errorf("%+v, the library has %+v", got, want)
		}
	})
}
