package outputcopy

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var quiet = slog.New(slog.DiscardHandler)

func nameOf(i int) Name {
	return Name{AttemptRef: model.AttemptRef{RunID: fmt.Sprintf("01ARZ3NDEKTSV4RRFFQ69%05d", i), Task: "main.任务", Attempt: 1}, RunIndex: uint64(i)}
}

func segment(stream string, start int) string { return fmt.Sprintf("%s.%020d", stream, start) }

func roomyDisk(string) (proc.Disk, error) { return proc.Disk{Bytes: 1 << 40, FreeBytes: 1 << 39}, nil }

func newHolder(t *testing.T, maxBytes int64) *Holder {
	t.Helper()
	return NewHolder(HolderConfig{Dir: filepath.Join(t.TempDir(), "copies"), MaxAge: time.Hour, MaxBytes: maxBytes, Rate: 1 << 40, ReadDisk: roomyDisk, Logger: quiet})
}

// node is the output directory of a node.
type node struct {
	t       *testing.T
	dir     string
	running atomic.Bool
	secrets []string
}

func (n *node) Files(name Name) proc.Logs {
	return proc.OpenLogs(attemptDir(n.dir, name)).Masked(mask.New(n.secrets), n.running.Load)
}
func (n *node) Running(model.AttemptRef) bool { return n.running.Load() }
func (n *node) Live() []Name                  { return nil }

// newNode returns a node that has been copying its output for a day.
func newNode(t *testing.T) *node {
	t.Helper()
	n := &node{t: t, dir: t.TempDir()}
	w := loadWatermark(n.stateFile())
	w.First = time.Now().Add(-24 * time.Hour)
	w.At = w.First
	w.store()
	return n
}

func (n *node) stateFile() string { return filepath.Join(n.dir, "copied.json") }

func (n *node) age(name Name, age time.Duration) {
	n.t.Helper()
	if err := os.Chtimes(attemptDir(n.dir, name), time.Time{}, time.Now().Add(-age)); err != nil {
		n.t.Fatal(err)
	}
}

func (n *node) write(name Name, file, text string) {
	n.t.Helper()
	dir := attemptDir(n.dir, name)
	if err := errors.Join(os.MkdirAll(dir, 0o750), os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600)); err != nil {
		n.t.Fatal(err)
	}
}

// start runs a sender until stop is called or the test ends.
func (n *node) start(own *Holder, send func(context.Context, *Request) (Response, error)) (s *Sender, stop func()) {
	s = NewSender(SenderConfig{Output: n, Dir: n.dir, StateFile: n.stateFile(), Holder: own, Applied: func() uint64 { return 0 }, Send: send, Logger: quiet})
	ctx, cancel := context.WithCancel(n.t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = s.Run(ctx) })
	stop = func() { cancel(); running.Wait() }
	n.t.Cleanup(stop)
	return s, stop
}

// flush flushes a sender until it succeeds, because Flush returns at each failure.
func flush(t *testing.T, s *Sender) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for !s.Flush(ctx) {
		if ctx.Err() != nil {
			t.Fatalf("not flushed: %+v", s.Status(false))
		}
	}
}

// contents returns the files of a copy in either form, and its markers.
func contents(dir string) map[string]string {
	files := map[string]string{}
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		text, _ := os.ReadFile(filepath.Join(dir, e.Name()))
		files[e.Name()] = string(text)
	}
	logs := proc.OpenLogs(dir)
	listed, _ := logs.Files()
	for _, f := range listed {
		text := make([]byte, f.Size)
		n, _ := logs.ReadFile(f, 0, text)
		files[f.Name] = string(text[:n])
	}
	return files
}

func wantCopy(t *testing.T, h *Holder, name Name, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, contents(h.dirOf(name))); diff != "" {
		t.Errorf("copy of %s (-want +got):\n%.1000s", name, diff)
	}
}

// put stores a copy with one segment that was last written some time ago.
func put(t *testing.T, h *Holder, name Name, complete bool, text string, age time.Duration) Response {
	t.Helper()
	file := File{Name: segment("stdout", 0), Size: int64(len(text)), Data: []byte(text), Modified: time.Now().Add(-age).UnixMilli()}
	response, err := h.Receive(t.Context(), &Request{Offers: []Offer{{Name: name, Complete: complete, Files: []File{file}}}})
	if err != nil {
		t.Fatal(err)
	}
	return response
}

func TestCopyFollowsRotationAndIsMasked(t *testing.T) {
	n, h, name := newNode(t), newHolder(t, 1<<30), nameOf(1)
	n.secrets = []string{"hunter2!"}
	n.running.Store(true)
	n.write(name, segment("stdout", 0), "one\n")
	n.write(name, segment("stdout", 4), "tw")
	s, _ := n.start(nil, h.Receive)
	flush(t, s)
	wantCopy(t, h, name, map[string]string{segment("stdout", 0): "one\n", segment("stdout", 4): "tw", partialMarker: ""})

	if err := os.Remove(filepath.Join(attemptDir(n.dir, name), segment("stdout", 0))); err != nil {
		t.Fatal(err)
	}
	n.write(name, segment("stdout", 4), "two hunter2!\n")
	n.write(name, segment("stdout", 4)+".times", "6 1000\n")
	n.write(name, "exact.json", "hunter2!")
	n.running.Store(false)
	s.Ended(name, 0)
	flush(t, s)
	wantCopy(t, h, name, map[string]string{segment("stdout", 4): "two ********\n", segment("stdout", 4) + ".times": "6 1000\n"})
}

// Requests are lost, repeated, and delivered to another holder.
func TestCopySurvivesFaults(t *testing.T) {
	n, first, second := newNode(t), newHolder(t, 1<<30), newHolder(t, 1<<30)
	large := strings.Repeat("0123456789abcde\n", 200_000)
	n.write(nameOf(1), segment("stdout", 0), large)
	calls := 0
	s, _ := n.start(nil, func(ctx context.Context, r *Request) (Response, error) {
		if calls++; calls < 4 {
			return first.Receive(ctx, r)
		}
		response, err := second.Receive(ctx, r)
		if calls%4 == 2 {
			return Response{}, errors.New("the response is lost")
		}
		return response, err
	})
	flush(t, s)
	wantCopy(t, second, nameOf(1), map[string]string{segment("stdout", 0): large, "complete.3200000": ""})
	if first.State(nameOf(1)) != Partial {
		t.Error("the abandoned copy is not marked as partial")
	}
}

func TestRestartResumesAndSkipsOldOutput(t *testing.T) {
	n, h := newNode(t), newHolder(t, 1<<30)
	n.write(nameOf(1), segment("stdout", 0), "old\n")
	n.age(nameOf(1), time.Hour)
	var down atomic.Bool
	s, stop := n.start(nil, func(ctx context.Context, r *Request) (Response, error) {
		if down.Load() {
			return Response{}, errors.New("no server")
		}
		return h.Receive(ctx, r)
	})
	flush(t, s)
	down.Store(true)
	n.write(nameOf(2), segment("stdout", 0), "printed long before its end\n")
	n.age(nameOf(2), time.Hour)
	s.Ended(nameOf(2), time.Hour)
	if s.Flush(t.Context()) {
		t.Fatal("flushed without a server")
	}
	if got := s.Status(true); got.Waiting != 1 || got.Error != "no server" || got.Finished {
		t.Errorf("status: %+v", got)
	}
	stop()

	later := newHolder(t, 1<<30)
	s, _ = n.start(nil, later.Receive)
	flush(t, s)
	if old, unsent := later.State(nameOf(1)), later.State(nameOf(2)); old != Missing || unsent != Complete || !s.Status(true).Finished {
		t.Errorf("after the restart: old %v, unsent %v, %+v", old, unsent, s.Status(true))
	}
}

func TestFullQueueLosesNothing(t *testing.T) {
	n, h := newNode(t), newHolder(t, 1<<30)
	gate, entered := make(chan struct{}), make(chan struct{}, 1)
	n.write(nameOf(0), segment("stdout", 0), "first\n")
	s, _ := n.start(nil, func(ctx context.Context, r *Request) (Response, error) {
		tick.Wake(entered)
		<-gate
		return h.Receive(ctx, r)
	})
	<-entered // the first scan is over
	n.write(nameOf(maxQueue+1), segment("stdout", 0), "last\n")
	for i := 1; i <= maxQueue+1; i++ {
		s.Ended(nameOf(i), 0)
	}
	if got := s.Status(false).Waiting; got != maxQueue {
		t.Errorf("%d attempts are queued", got)
	}
	close(gate)
	flush(t, s)
	wantCopy(t, h, nameOf(maxQueue+1), map[string]string{segment("stdout", 0): "last\n"})
}

// A server that has just started knows the secrets of a run only once its router accepts requests.
func TestSecretsAreLookedUpAfterTheOffer(t *testing.T) {
	n, h := newNode(t), newHolder(t, 1<<30)
	n.write(nameOf(1), segment("stdout", 0), "key=hunter2!\n")
	s, _ := n.start(nil, func(ctx context.Context, r *Request) (Response, error) {
		n.secrets = []string{"hunter2!"}
		return h.Receive(ctx, r)
	})
	flush(t, s)
	wantCopy(t, h, nameOf(1), map[string]string{segment("stdout", 0): "key=********\n"})
}

func TestScanFindsAttemptThatWasRunning(t *testing.T) {
	n := newNode(t)
	n.write(nameOf(1), segment("stdout", 0), "running for an hour\n")
	n.age(nameOf(1), time.Hour)
	s := NewSender(SenderConfig{Output: n, Dir: n.dir, StateFile: n.stateFile()})
	s.rescan, s.watermark.dirty, s.copiedUpTo = false, true, map[Name]int64{nameOf(1): 1}
	s.saveWatermark(false)
	if found := slices.Collect(scanOutput(t.Context(), n.dir, loadWatermark(n.stateFile()).At, false)); len(found) != 1 {
		t.Errorf("the scan finds %d attempts", len(found))
	}
}

func TestLeavingNodeOffersItsOutputAgain(t *testing.T) {
	for _, archived := range []bool{false, true} {
		n, h := newNode(t), newHolder(t, 1<<30)
		h.cfg.Archived = archived
		for i, age := range []time.Duration{time.Hour, 48 * time.Hour} { // the second is older than the upgrade
			n.write(nameOf(i), segment("stdout", 0), "text\n")
			n.age(nameOf(i), age)
		}
		s, stop := n.start(nil, newHolder(t, 1<<30).Receive) // this holder is lost
		flush(t, s)
		stop()
		s, _ = n.start(nil, h.Receive)
		s.SetLeaving(true)
		flush(t, s)
		if copied := h.State(nameOf(0)) == Complete; copied == archived || h.State(nameOf(1)) != Missing {
			t.Errorf("with archived=%v, the copies are %v and %v", archived, h.State(nameOf(0)), h.State(nameOf(1)))
		}
	}
}

func TestShortenedCopyIsPartial(t *testing.T) {
	h, text := newHolder(t, 1<<30), strings.Repeat("x", 10_000)
	put(t, h, nameOf(1), true, text, 0)
	for _, size := range []int64{8192, 0} {
		if err := os.Truncate(filepath.Join(h.dirOf(nameOf(1)), segment("stdout", 0)), size); err != nil || h.State(nameOf(1)) != Partial {
			t.Errorf("with %d bytes: %v, %v", size, h.State(nameOf(1)), err)
		}
	}
	if put(t, h, nameOf(1), true, text, 0); h.State(nameOf(1)) != Complete {
		t.Error("a repeated transfer has not repaired the copy")
	}
}

func TestExemptCopiesOutliveTheAgeLimit(t *testing.T) {
	h, exempt := newHolder(t, 1<<30), true
	h.cfg.Exempt = func(run model.RunRef) bool { return exempt && run == model.RunRef{ID: nameOf(1).RunID, CreateIndex: 1} }
	put(t, h, nameOf(1), true, "handed over by a drained node", 100*time.Hour)
	put(t, h, nameOf(2), true, "text", 0)
	wantAfter := func(d time.Duration, want State) {
		t.Helper()
		h.sweep(t.Context(), time.Now().Add(d))
		if h.State(nameOf(1)) != want || h.State(nameOf(2)) != Missing {
			t.Errorf("after %s the copies are %v and %v, want %v and %v", d, h.State(nameOf(1)), h.State(nameOf(2)), want, Missing)
		}
	}
	wantAfter(2*time.Hour, Complete)
	exempt = false
	wantAfter(3*time.Hour, Complete) // the bucket is not read again yet
	wantAfter(3*time.Hour+recheckEvery, Missing)
}

func TestOldCopyDoesNotEvictItself(t *testing.T) {
	h := newHolder(t, 1<<30)
	for i := 1; i < 20; i++ {
		put(t, h, nameOf(i), true, "text", time.Duration(20-i)*time.Minute)
	}
	put(t, h, nameOf(0), false, "arriving", 30*time.Minute)
	h.cfg.MaxBytes = h.used
	if h.sweep(t.Context(), time.Now()); h.State(nameOf(0)) != Partial || h.State(nameOf(1)) != Missing {
		t.Errorf("the arriving copy is %v, and the oldest other one %v", h.State(nameOf(0)), h.State(nameOf(1)))
	}
	// Only output that was probably copied before, and is older than all copies, is not worth another transfer.
	for _, c := range []struct {
		recheck bool
		age     time.Duration
		wanted  bool
	}{{true, 40 * time.Minute, false}, {true, 25 * time.Minute, true}, {false, 40 * time.Minute, true}} {
		file := File{Name: segment("stdout", 0), Size: 1, Modified: time.Now().Add(-c.age).UnixMilli()}
		r, err := h.Receive(t.Context(), &Request{Offers: []Offer{{Name: nameOf(1), Complete: true, Recheck: c.recheck, Files: []File{file}}}})
		if err != nil || r.Receipts[0].Done == c.wanted {
			t.Errorf("%+v: %+v, %v", c, r, err)
		}
	}
}

func TestHandover(t *testing.T) {
	leaving, next := newHolder(t, 1<<30), newHolder(t, 1<<30)
	put(t, leaving, nameOf(1), true, "whole\n", 0)
	put(t, leaving, nameOf(5000), false, "some\n", 0)
	put(t, leaving, nameOf(3), false, "ol", 0)
	put(t, next, nameOf(3), true, "older and newer\n", 0)
	s, _ := newNode(t).start(leaving, next.Receive)
	s.SetLeaving(true)
	flush(t, s)
	wantCopy(t, next, nameOf(1), map[string]string{segment("stdout", 0): "whole\n"})
	wantCopy(t, next, nameOf(5000), map[string]string{segment("stdout", 0): "some\n", partialMarker: ""})
	wantCopy(t, next, nameOf(3), map[string]string{segment("stdout", 0): "older and newer\n"})
}

func TestRetention(t *testing.T) {
	h := newHolder(t, 1<<30)
	put(t, h, nameOf(0), true, "expired", 59*time.Minute)
	put(t, h, nameOf(1), true, "being read", 59*time.Minute)
	_, _, release, err := h.Open(t.Context(), nameOf(1))
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	h.sweep(t.Context(), time.Now().Add(time.Hour))
	if h.State(nameOf(0)) != Missing || h.State(nameOf(1)) != Complete {
		t.Fatal("the sweep must remove the expired copy, but not the one that is being read")
	}
	for i := 1; i < 20; i++ {
		put(t, h, nameOf(i*700), true, "text", time.Duration(20-i)*time.Minute)
	}
	h.cfg.MaxBytes = h.used
	if r := put(t, h, nameOf(99_999), true, "over the budget", 0); r.Receipts[0].Done || r.Pause == 0 {
		t.Errorf("a full holder responds %+v", r)
	}
	restarted := NewHolder(h.cfg)
	for id := range restarted.bucketIDs(t.Context()) {
		restarted.withBucket(t.Context(), id, func([]*storedCopy) {})
	}
	if restarted.used != h.used {
		t.Errorf("a restarted holder counts %d bytes, not %d", restarted.used, h.used)
	}
	h.sweep(t.Context(), time.Now())
	for i, want := range map[int]State{700: Missing, 1400: Missing, 3500: Complete, 19 * 700: Complete} {
		if got := h.State(nameOf(i)); got != want {
			t.Errorf("copy %d is %v, want %v", i, got, want)
		}
	}
}

func TestOutputThatIsTooLargeIsReported(t *testing.T) {
	n := newNode(t)
	n.write(nameOf(1), segment("stdout", 0), strings.Repeat("x", 6000))
	s, _ := n.start(nil, newHolder(t, 10_000).Receive)
	flush(t, s)
	s.SetLeaving(true)
	flush(t, s)
	if got := s.Status(true); !got.TooLarge || !got.Finished || !strings.Contains(got.Error, "copies_max_size") {
		t.Errorf("status: %+v", got)
	}
}

func TestRateLimit(t *testing.T) {
	cfg := newHolder(t, 1<<30).cfg
	cfg.Rate = 1
	h, text := NewHolder(cfg), strings.Repeat("x", maxData)
	if first, second := put(t, h, nameOf(1), true, text, 0), put(t, h, nameOf(2), true, text, 0); !first.Receipts[0].Done || second.Receipts[0].Done || second.Pause == 0 {
		t.Errorf("responses: %+v, %+v", first, second)
	}
}

func TestDiskReserve(t *testing.T) {
	h := newHolder(t, 1<<30)
	put(t, h, nameOf(1), true, "old", 0)
	h.cfg.ReadDisk = func(string) (proc.Disk, error) { return proc.Disk{Bytes: 1 << 40, FreeBytes: 1<<30 + 1<<28}, nil }
	if _, err := h.Receive(t.Context(), &Request{}); err == nil || !strings.Contains(err.Error(), "no room") {
		t.Errorf("near the reserve: %v", err)
	}
	if h.sweep(t.Context(), time.Now()); h.State(nameOf(1)) != Missing {
		t.Error("the copy has not made room")
	}
}

func TestInvalidRequests(t *testing.T) {
	h, good := newHolder(t, 1<<30), File{Name: segment("stdout", 0), Size: 1, Data: []byte("x")}
	escaping := nameOf(1)
	escaping.Task = "../x"
	for what, offer := range map[string]Offer{
		"task":        {Name: escaping, Files: []File{good}},
		"file name":   {Name: nameOf(1), Files: []File{{Name: "../stdout.0", Size: 1}}},
		"marker":      {Name: nameOf(1), Files: []File{{Name: fetchedMarker, Size: 1}}},
		"beyond size": {Name: nameOf(1), Files: []File{{Name: good.Name, Size: 1, Data: []byte("xy")}}},
		"too large":   {Name: nameOf(1), Files: []File{{Name: good.Name, Size: 2 * maxData, Data: make([]byte, maxData+1)}}},
	} {
		if _, err := h.Receive(t.Context(), &Request{Offers: []Offer{offer}}); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("%s: %v", what, err)
		}
	}
}

func FuzzParseName(f *testing.F) {
	f.Add(nameOf(7).String())
	f.Fuzz(func(t *testing.T, text string) {
		if name, ok := ParseName(text); ok && (name.String() != text || filepath.Base(text) != text) {
			t.Errorf("%q is parsed as %+v", text, name)
		}
	})
}

// memoryStore is an ObjectStore that refuses the keys which contain a text.
type memoryStore struct {
	mu      sync.Mutex
	objects map[string][]byte
	refuse  string
}

func (s *memoryStore) Check(context.Context) error { return nil }

func (s *memoryStore) Put(_ context.Context, key string, write func(io.Writer) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var data bytes.Buffer
	if err := write(&data); err != nil || strings.Contains(key, s.refuse) {
		return errors.Join(err, errors.New("refused"))
	}
	s.objects[key] = data.Bytes()
	return nil
}

func (s *memoryStore) Get(_ context.Context, key string) (io.ReadCloser, int64, error) {
	if s.objects[key] == nil {
		return nil, 0, fs.ErrNotExist
	}
	return io.NopCloser(bytes.NewReader(s.objects[key])), int64(len(s.objects[key])), nil
}

func (s *memoryStore) Delete(context.Context, func(string, time.Time) bool) error { return nil }

func TestArchiver(t *testing.T) {
	h, store := newHolder(t, 1<<30), &memoryStore{objects: map[string][]byte{}, refuse: nameOf(2).RunID}
	a := NewArchiver(ArchiverConfig{Holder: h, Store: store, Logger: quiet, Running: func(ref model.AttemptRef) bool { return ref == nameOf(4).AttemptRef }})
	for i, text := range []string{1: "complete", 2: "refused", 3: "abandoned", 4: "running", 5: "still arriving"} {
		put(t, h, nameOf(i), i < 3, text, time.Minute)
		if i == 3 || i == 4 {
			if err := os.Chtimes(filepath.Join(h.dirOf(nameOf(i)), partialMarker), time.Time{}, time.Now().Add(-time.Hour)); err != nil {
				t.Fatal(err)
			}
		}
	}
	printed := h.list(t.Context(), 0)[0].modified()
	if err := a.pass(t.Context(), false); err == nil {
		t.Error("the refusal is not reported")
	}
	for i, want := range []State{Missing, Missing, Complete, Missing, Partial, Partial} {
		if got := h.State(nameOf(i)); got != want {
			t.Errorf("after the upload, copy %d is %v, want %v", i, got, want)
		}
	}
	for i := range 4 {
		if err := a.Fetch(t.Context(), nameOf(i)); err != nil {
			t.Fatal(err)
		}
	}
	wantCopy(t, h, nameOf(1), map[string]string{segment("stdout", 0): "complete", fetchedMarker: ""})
	wantCopy(t, h, nameOf(3), map[string]string{segment("stdout", 0): "abandoned", fetchedMarker: "", partialMarker: ""})
	if c, _ := readCopy(h.dirOf(nameOf(1))); !c.files[segment("stdout", 0)].Modified.Equal(printed) {
		t.Errorf("the time of the output has changed from %v: %v", printed, c.files)
	}

	store.objects[objectKey(nameOf(6), Complete)] = store.objects[objectKey(nameOf(1), Complete)][:1540]
	if err := a.Fetch(t.Context(), nameOf(6)); err == nil || h.State(nameOf(6)) != Missing {
		t.Errorf("a truncated object: %v, %v", err, h.State(nameOf(6)))
	}
	for key, want := range map[string]bool{objectKey(nameOf(1), Complete): true, objectKey(nameOf(1), Partial): true, "backup.1.2.3.db.tar": false, "notes.txt": false} {
		if _, ok := parseObjectKey(key); ok != want {
			t.Errorf("parseObjectKey(%q) is not %v", key, want)
		}
	}
}
