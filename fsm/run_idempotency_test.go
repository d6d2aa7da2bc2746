package fsm

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func hashOfKey(name string) model.KeyHash {
	sum := sha256.Sum256([]byte(name))
	return model.KeyHash(sum[:])
}

func (l *lab) startWithKey(id, name string, replaces model.Time) error {
	use := model.KeyUse{Key: hashOfKey(name), At: l.now}
	return l.apply(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("a"), Key: &StartKey{Use: use, Replaces: replaces}}).Err
}

func (l *lab) knowsKey(name string) bool {
	return l.view().KeyUse(model.DefaultNamespace, hashOfKey(name)).At != 0
}

func (l *lab) forgetKeys() {
	l.must(model.OpForgetKeys, ForgetKeys{At: l.now, Namespace: model.DefaultNamespace, Keep: model.KeyLifetime})
}

// fillKeys stores n keys.
func (l *lab) fillKeys(n int) {
	pages := map[uint64][]model.KeyUse{}
	for i := range n {
		use := model.KeyUse{Key: hashOfKey(fmt.Sprint(i)), At: l.now}
		pages[use.Key.Page()] = append(pages[use.Key.Page()], use)
	}
	for number, uses := range pages {
		l.putRow(tableKeyPages, l.view().keyPage(model.DefaultNamespace, number).With(uses...))
	}
}

func TestAKeyLastsADay(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	first := l.now
	if err := l.startWithKey("r1", "old", 0); err != nil {
		t.Fatal(err)
	}
	if err := l.startWithKey("r2", "old", 0); !errors.Is(err, model.ErrConflict) || l.view().Run("r2") != nil {
		t.Fatalf("a late command has started a second run: %v", err)
	}
	l.now = l.now.Add(model.KeyLifetime)
	if l.forgetKeys(); !l.knowsKey("old") {
		t.Fatal("the key is forgotten after exactly a day")
	}
	if err := errors.Join(l.startWithKey("r3", "old", first), l.startWithKey("r4", "new", 0)); err != nil {
		t.Fatal(err)
	}
	l.setClock(3*model.Day, false)
	if l.forgetKeys(); !l.knowsKey("old") || !l.knowsKey("new") {
		t.Fatal("setting the clock has expired a key")
	}
	l.now = l.now.Add(model.KeyLifetime) + second
	if l.forgetKeys(); First(l.view().KeyPages("")) != nil {
		t.Error("expired keys are kept")
	}
}

func TestOnlyExpiredKeysAreForgotten(t *testing.T) {
	l := newLab(t)
	l.fillKeys(20_000)
	l.now = l.now.Add(model.KeyLifetime) + second
	l.put(spec("a", 0))
	if err := l.startWithKey("r1", "new", 0); err != nil {
		t.Fatal(err)
	}
	l.forgetKeys()
	if page := First(l.view().KeyPages("")); !l.knowsKey("new") || l.knowsKey("1") || page.Len() != 1 {
		t.Errorf("the first page has %d keys", page.Len())
	}
}

func TestARestoreKeepsAllKeys(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	before := l.startWithKey("r1", "before", 0)
	data := l.backedUp()
	if err := errors.Join(before, l.startWithKey("r2", "after", 0)); err != nil {
		t.Fatal(err)
	}
	l.mustRestore(data, model.RestoreOptions{Force: true})
	other := founded(t)
	other.mustRestore(data, model.RestoreOptions{NoHistory: true})
	if !l.knowsKey("before") || !l.knowsKey("after") || !other.knowsKey("before") {
		t.Error("a restore has lost a key")
	}
}

// A day of ten calls a second may take 100 MiB. The collector needs 70% more than the live memory.
//
//rota:norace
func TestMemoryOfADayOfKeys(t *testing.T) {
	live := func() uint64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	l := newLab(t)
	before := live()
	l.fillKeys(10 * 24 * 3600)
	took := (live() - before) >> 20
	if t.Logf("%d MiB", took); took*170/100 > 100 || !l.knowsKey("863999") {
		t.Errorf("the keys take %d MiB", took)
	}
}
