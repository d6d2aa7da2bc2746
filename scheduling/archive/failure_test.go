package archive

import (
	"context"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAReplayAfterACrashRepeatsNothing(t *testing.T) {
	s := newServer(t, nil)
	records := randomRecords(newRNG(1), since, 300)
	s.write(records[:100]...)
	s.add(records[100:]...)
	s.crash()
	s.open()
	if _, loss := s.runs(); loss.Gap == 0 {
		t.Error("the loss of the queue is not reported")
	}
	s.Add(model.LogRange{Cluster: cluster, After: since, Last: records[299].Index}, records)
	s.wantRuns(records)
	s.Sync()
	s.wantRuns(records)
	if files := s.current(); len(files) != 1 {
		t.Errorf("%d files, want 1", len(files))
	}
}

func TestANewServerFetchesWhatItLacks(t *testing.T) {
	old, records := spreadServer(t) // its newest records are only in its queue
	later := randomRecords(newRNG(3), records[len(records)-1].Index, 50)
	s := newServer(t, nil)
	s.skipTo(records[len(records)-1].Index)
	joined := s.now
	s.write(later...)
	if _, loss := s.runs(); loss.Gap != joined {
		t.Errorf("the gap ends at %s, want %s", loss.Gap, joined)
	}
	s.Archive.cfg.Peers = func() []Peer { return []Peer{old.peer("old")} }
	if err := s.CheckRemoval(t.Context(), "old"); !errors.Is(err, model.ErrConflict) {
		t.Errorf("removing the only holder: %v", err)
	}
	if err := s.CheckRemoval(t.Context(), "other"); err != nil {
		t.Errorf("removing another server: %v", err)
	}
	s.fillFrom(old.peer("old"))
	s.wantRuns(slices.Concat(records, later))
	if err := s.CheckRemoval(t.Context(), "old"); err != nil {
		t.Errorf("removing the former holder: %v", err)
	}
	r := s.reader()
	if found := r.Load(r.Find(newestRuns(records)[100].ID), true); len(found) != 1 || found[0].Version == nil || len(found[0].Shards) != 1 {
		t.Errorf("a fetched run: %+v", found)
	}
}

// A restore archives the whole state in one entry.
func TestAnEntryMayExceedATransactionAndAChunk(t *testing.T) {
	var records []fsm.Record
	for i := range uint64(70) {
		r := runAt(10+i, jobs[0], model.RunSucceeded)
		r.Index, r.Run.Bytes = 100, 1<<20
		r.Shards[0].Current.Tail = make([]byte, blockBytes/3*int(1+i%4))
		records = append(records, r)
	}
	records = append(records, runAt(101, jobs[1], model.RunFailed))
	old := newServer(t, func(cfg *Config) { cfg.MaxSize = 1 })
	old.write(records...)
	old.wantRuns(records)

	s := newServer(t, nil)
	s.skipTo(101)
	flaky, calls := old.peer("old"), 0
	flaky.Export = func(ctx context.Context, r Request) (Chunk, error) {
		calls++
		if calls == 4 {
			return Chunk{}, errors.New("the connection broke")
		}
		return old.Export(ctx, r)
	}
	s.fillFrom(flaky)
	if got, loss := s.runs(); len(got) != 0 || loss.Gap == 0 {
		t.Errorf("half an entry is visible: %d runs, loss %+v", len(got), loss)
	}
	s.fillFrom(flaky)
	s.wantRuns(records)
}

func TestAFullDiskLeavesAGapThatIsFilled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var full atomic.Bool
		var peers atomic.Pointer[[]Peer]
		peers.Store(new([]Peer))
		other := newServer(t, nil)
		s := newServer(t, func(cfg *Config) {
			cfg.Peers = func() []Peer { return *peers.Load() }
			cfg.CheckRoom = func() error {
				if full.Load() {
					return errors.New("full")
				}
				return nil
			}
		})
		full.Store(true)
		var records []fsm.Record
		for i := range uint64(50) {
			r := runAt(10+i, jobs[0], model.RunFailed)
			r.Run.Bytes, records = 1<<20, append(records, r)
			other.write(r)
			s.add(r)
			synctest.Wait()
		}
		if got, loss := s.runs(); s.Err() == nil || len(got) != maxQueueBytesFailing>>20 || loss.Gap != s.now {
			t.Errorf("error %v, %d runs, loss %+v", s.Err(), len(got), loss)
		}
		full.Store(false)
		ctx, cancel := context.WithCancel(t.Context())
		go s.Run(ctx)                 //nolint:errcheck // it returns nil
		time.Sleep(3 * maintainEvery) //nolint:forbidigo // virtual time
		if s.Err() != nil || s.UnfilledUntil() == 0 {
			t.Errorf("without other servers: error %v, unfilled until %s", s.Err(), s.UnfilledUntil())
		}
		peers.Store(&[]Peer{other.peer("other")})
		time.Sleep(2 * askAgainEvery) //nolint:forbidigo // virtual time
		s.wantRuns(records)
		if s.UnfilledUntil() != 0 {
			t.Error("a filled gap is still reported")
		}
		cancel()
		synctest.Wait()
	})
}

// Whatever is damaged, a server must never crash, and must end up with the right runs.
//
//rota:norace
func TestADamagedFileIsSetAsideAndFetchedAgain(t *testing.T) {
	records := randomRecords(newRNG(1), since, 600)
	other := newServer(t, nil)
	other.write(records[:300]...)
	other.write(records[300:]...)
	whole, err := os.ReadFile(other.current()[0].path)
	if err != nil {
		t.Fatal(err)
	}
	files := 120
	if testing.Short() {
		files = 24
	}
	rng, noticed := newRNG(4), 0
	for i := range files {
		s := newServer(t, nil)
		s.skipTo(other.cfg.Store.Index())
		s.crash()
		damaged, path := damage(rng, slices.Clone(whole), i), filepath.Join(s.cfg.Dir, "x"+fileSuffix)
		isOpen := i%2 == 0
		writeFile(t, path, map[bool][]byte{true: whole, false: damaged}[isOpen])
		s.open()
		writeFile(t, path, damaged)
		for i := range s.segments { // a failing disk does not change the file's time
			s.segments[i].noteWritten()
		}
		s.runs() // it must survive what it reads
		for _, file := range s.current() {
			s.verify(t.Context(), file.file)
		}
		s.setAsideDamaged()
		noticed += len(s.pathsWith(damagedSuffix))
		s.fillFrom(other.peer("other"))
		s.wantRuns(records)
	}
	if noticed < files/2 {
		t.Errorf("only %d of %d files were found to be damaged", noticed, files)
	}
}

func damage(rng *rand.Rand, data []byte, round int) []byte {
	page := os.Getpagesize()
	start := rng.IntN(len(data)/page) * page
	switch round / 2 % 5 {
	case 0:
		return data[:rng.IntN(len(data))]
	case 1:
		clear(data[start : start+page])
	case 2:
		data[start+8+rng.IntN(8)] ^= 1 << rng.IntN(8) // the header of a page
	case 3:
		clear(data[round/10%2*page:][:page]) // one of the two pages that describe the file
	default:
		for range 20 {
			data[rng.IntN(len(data))] ^= 1 << rng.IntN(8)
		}
	}
	return data
}

func writeFile(t *testing.T, path string, data []byte) {
	t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestFilesFromSeveralServersAndClustersMayBeMixed(t *testing.T) {
	records := randomRecords(newRNG(1), since, 300)
	s, overlapping, foreign := newServer(t, nil), newServer(t, nil), newServer(t, nil)
	s.write(records[:200]...)
	s.skipTo(records[299].Index)
	overlapping.skipTo(records[99].Index)
	overlapping.write(records[100:]...)
	foreign.Add(model.LogRange{Cluster: "other", After: since, Last: 50}, []fsm.Record{runAt(50, jobs[0], model.RunFailed)})
	foreign.Sync()
	s.crash()
	for _, from := range []*server{overlapping, foreign} {
		if err := os.CopyFS(s.cfg.Dir, os.DirFS(from.cfg.Dir)); err != nil {
			t.Fatal(err)
		}
	}
	s.open()
	s.wantRuns(records)
	s.now = s.now.Add(2 * model.Duration(DefaultMaxAge))
	for range 4 {
		s.expire(true)
	}
	if files := s.current(); len(files) != 1 || files[0].Cluster != "other" {
		t.Errorf("expiry has left %+v, want only the file of the other cluster", files)
	}
}

// bigEntry returns the records of one log entry that need several chunks.
func bigEntry(index uint64) (records []fsm.Record) {
	for i := range uint64(20) {
		r := runAt(10+i, jobs[0], model.RunSucceeded)
		r.Index, r.Run.Bytes = index, 1<<20
		records = append(records, r)
	}
	return records
}

func TestALargeEntryBeginsAgainIfItsFileIsGone(t *testing.T) {
	for name, interrupt := range map[string]func(*server){
		"damaged": func(s *server) {
			s.current()[0].damage.Store(new(errDamaged))
			s.setAsideDamaged()
		},
		"rewritten": func(s *server) {
			if err := s.rewrite(t.Context(), s.current()[0], erasuresOf(&model.Settings{})); err != nil {
				t.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			old, s, records := newServer(t, nil), newServer(t, nil), bigEntry(100)
			old.write(records...)
			s.skipTo(100)
			peer, calls := old.peer("old"), 0
			peer.Export = func(ctx context.Context, r Request) (Chunk, error) {
				calls++
				if calls == 2 {
					interrupt(s)
				}
				return old.Export(ctx, r)
			}
			s.fillFrom(peer)
			s.fillFrom(peer)
			s.wantRuns(records)
		})
	}
}

// bbolt would loop over as many pages as the header of its list of free pages claims.
func TestALargeFileIsCheckedBeforeItIsWritten(t *testing.T) {
	s, rng := newServer(t, nil), rand.NewChaCha8([32]byte{})
	var records []fsm.Record
	for i := range uint64(2 * checkAtOpenBytes / 4096) {
		r := runAt(10+i, jobs[0], model.RunSucceeded)
		r.Shards[0].Current.Tail = make([]byte, 4096)
		_, _ = rng.Read(r.Shards[0].Current.Tail)
		records = append(records, r)
	}
	s.write(records...)
	path := s.current()[0].path
	s.close(context.Background())
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, meta := range []int{0, os.Getpagesize()} {
		freelist := int(binary.NativeEndian.Uint64(data[meta+48:]))
		binary.NativeEndian.PutUint32(data[freelist*os.Getpagesize()+12:], 1<<16)
	}
	writeFile(t, path, data)
	s.open()
	s.write(runAt(5000, jobs[0], model.RunSucceeded))
	s.setAsideDamaged()
	if got, loss := s.runs(); len(got) != 1 || loss.Gap == 0 || len(s.pathsWith(damagedSuffix)) != 1 {
		t.Errorf("%d runs, loss %+v, damaged files %v", len(got), loss, s.pathsWith(damagedSuffix))
	}
}

func TestAnExpiryIsNotAdoptedWhileAServerIsDown(t *testing.T) {
	holder, short, s := newServer(t, nil), newServer(t, nil), newServer(t, nil)
	records := []fsm.Record{runAt(7, jobs[0], model.RunFailed)}
	holder.write(records...)
	short.skipTo(7)
	short.noteExpired(model.LogRange{Cluster: cluster, Last: 7}, timeOf(7))
	s.skipTo(7)
	down := Peer{ID: "holder", Holdings: func(context.Context) (Holdings, error) { return Holdings{}, os.ErrClosed }}
	s.fillFrom(down, short.peer("short"))
	if err := s.CheckRemoval(t.Context(), "holder"); !errors.Is(err, model.ErrConflict) {
		t.Errorf("removing the holder: %v", err)
	}
	s.fillFrom(holder.peer("holder"), short.peer("short"))
	s.wantRuns(records)
}
