package fsm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestCheckedState: what is compared is the state at the end of the entry, while the log goes
// on, and it can be taken once.
func TestCheckedState(t *testing.T) {
	a, b := newLab(t), newLab(t)
	put := func(name string) []byte {
		return Encode(model.OpPutJobs, model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: spec(name, 0)}}})
	}
	var digests []string
	for i, l := range []*lab{a, b} {
		l.entry(Encode(model.OpBatch, Batch{[][]byte{put("a"), Encode(model.OpCheckState, CheckState{}), put("b")}}))
		at, want := l.index, l.hash()
		if i == 0 {
			l.entry(put("later"))
		}
		if l.store.TakeChecked(at-1) != nil {
			t.Error("a state was kept for another index")
		}
		v := l.store.TakeChecked(at)
		if v == nil {
			t.Fatal("no state was kept")
		}
		digest, err := v.Digest(func() error { return nil })
		if err != nil || digest != want {
			t.Errorf("the digest is %s, %v; at the end of the entry it was %s", digest, err, want)
		}
		if l.store.TakeChecked(at) != nil {
			t.Error("the state is kept on after it was taken")
		}
		digests = append(digests, digest)
	}
	if digests[0] != digests[1] {
		t.Error("two replicas differ")
	}
}

// TestDigestEndsWithItsCaller: between two slices the caller may end it.
func TestDigestEndsWithItsCaller(t *testing.T) {
	l, enough := newLab(t), errors.New("enough")
	for i := range 300 {
		s := spec(fmt.Sprint("job-", i), 0)
		s.Description = strings.Repeat("x", 500)
		l.put(s)
	}
	pauses := 0
	_, err := l.view().Digest(func() error {
		if pauses++; pauses == 2 {
			return enough
		}
		return nil
	})
	if !errors.Is(err, enough) || pauses != 2 {
		t.Errorf("%v after %d pauses", err, pauses)
	}
}
