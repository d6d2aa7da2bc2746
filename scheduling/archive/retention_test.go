package archive

import (
	"bytes"
	"context"
	"os"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// wantCompleteAfterExpiry checks that some runs have expired, and that all those after the reported time are listed.
func wantCompleteAfterExpiry(t *testing.T, s *server, records []fsm.Record) {
	t.Helper()
	got, loss := s.runs()
	if loss.Expired == 0 || loss.Gap != 0 || len(got) == 0 || len(got) == len(newestIDs(records)) {
		t.Fatalf("%d runs, loss %+v", len(got), loss)
	}
	for _, run := range newestRuns(records) {
		if run.EndedAt > loss.Expired && !slices.Contains(got, run.ID) {
			t.Fatalf("run %s has ended after %s, but is missing", run.ID, loss.Expired)
		}
	}
}

func TestTheSizeLimitRemovesTheOldestFiles(t *testing.T) {
	s, records := spreadServer(t)
	s.Sync()
	s.Archive.cfg.MaxSize = 600 << 10
	s.expire(false)
	var size int64
	for _, file := range s.current() {
		size += file.size
	}
	if size > s.Archive.cfg.MaxSize {
		t.Errorf("%d bytes are left", size)
	}
	s.crash()
	s.open()
	wantCompleteAfterExpiry(t, s, records)

	joined := newServer(t, nil)
	joined.skipTo(s.cfg.Store.Index())
	joined.fillFrom(s.peer("old"))
	wantCompleteAfterExpiry(t, joined, records)
}

//rota:suite long
func TestTheAgeLimitRemovesOneFileAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const day = 24 * 60
		s := newServer(t, nil)
		var records []fsm.Record
		for i := range uint64(100) {
			records = append(records, runAt((i+1)*5*day, jobs[0], model.RunSucceeded))
			s.write(records[i])
		}
		files := len(s.current())
		ctx, cancel := context.WithCancel(t.Context())
		go s.Run(ctx) //nolint:errcheck // it returns nil
		for _, step := range []struct {
			wait    time.Duration
			removed int
		}{{maxExpireEvery - time.Minute, 0}, {2 * time.Minute, 1}, {3 * maxExpireEvery, 2}} {
			time.Sleep(step.wait) //nolint:forbidigo // virtual time
			if got := files - len(s.current()); got != step.removed {
				t.Errorf("%d of %d files were removed, want %d", got, files, step.removed)
			}
		}
		wantCompleteAfterExpiry(t, s, records)
		if _, loss := s.runs(); loss.Expired > s.now.Add(-model.Duration(DefaultMaxAge)) {
			t.Errorf("runs up to %s have expired at %s", loss.Expired, s.now)
		}
		cancel()
		synctest.Wait()
	})
}

// contains reports whether a text occurs in a server's files, including their compressed values and free pages.
func (s *server) contains(text string) (found bool) {
	s.t.Helper()
	for _, file := range s.current() {
		data, err := os.ReadFile(file.path)
		if err == nil {
			err = file.view(func(tx *bbolt.Tx) error {
				for bucket, header := range map[string]int{blocksBucket: numberSize, versionsBucket: 0} {
					_ = eachWithPrefix(tx, bucket, nil, nil, func(_, value []byte) bool {
						plain, _ := s.codec.unpack(value[header:])
						data = append(data, plain...)
						return true
					})
				}
				return nil
			})
		}
		if err != nil {
			s.t.Fatal(err)
		}
		found = found || bytes.Contains(data, []byte(text))
	}
	return found
}

func TestErasedRecordsAreHiddenAndThenRemoved(t *testing.T) {
	s, records := spreadServer(t)
	lagging := newServer(t, nil)
	lagging.write(records...)
	one := slices.DeleteFunc(newestRuns(records[:500]), func(r *model.Run) bool { return r.JobKey() != jobs[0] })[0]
	s.erase(jobs[0], one.ID)
	s.erase(model.JobKey{Namespace: "team"}, "")
	later := runAt(s.cfg.Store.Index()+5, jobs[2], model.RunFailed)
	s.add(later)
	want := append(slices.DeleteFunc(slices.Clone(records), func(r fsm.Record) bool { return r.Run == nil || r.Run == one || r.Run.Namespace == "team" }), later)
	check := func(s *server) {
		t.Helper()
		s.wantRuns(want)
		r := s.reader()
		if len(r.Find(one.ID)) != 0 || len(r.Fires(jobs[2:], &catalog.FireQuery{}, 0, 1)) != 0 || len(r.Fires(jobs[:1], &catalog.FireQuery{}, 0, 1)) != 1 {
			t.Error("an erased record is found, or an outcome was erased with a run")
		}
	}
	check(s)
	s.Sync()
	if !s.contains(one.ID) {
		t.Fatal("the test does not find a run in the files")
	}
	if err := s.applyErasures(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.crash()
	s.open()
	check(s)
	if s.contains(one.ID) {
		t.Error("an erased run is still in the files")
	}

	for _, file := range s.current() { // the records come back from a server that has not erased them yet
		file.damage.Store(&errDamaged)
	}
	lagging.write(later)
	s.setAsideDamaged()
	s.fillFrom(lagging.peer("lagging"))
	check(s)
	if s.contains(one.ID) {
		t.Error("an erased run was fetched")
	}
}

func TestOnlyMaskedValuesAreWritten(t *testing.T) {
	const secret = "hunter2-secret"
	s, r := newServer(t, nil), runAt(10, jobs[0], model.RunFailed)
	r.Run.Params = map[string]string{"key": "***"}
	r.Run.Masked, r.Run.OverlapGroup = &model.MaskedParams{Exact: map[string]string{"key": secret}, Secrets: []string{secret}}, secret
	r.Tasks[0].Output, r.Tasks[0].Items = secret, []string{secret}
	r.Tasks[0].Masked = &model.MaskedOutput{Output: "shown output", OutputSecrets: []string{secret}, ItemSecrets: []string{secret}}
	call := &model.HandlerCall{Result: &model.HandlerResult{Message: secret}}
	r.Shards[0].Offered, r.Shards[0].Current.Call, r.Shards[0].Past = &model.OfferedResult{Output: secret}, call, []model.Attempt{{Call: call}}
	r.Version.SetSpec(&model.JobSpec{
		Tasks:  []model.Task{{Name: "main", Command: secret, Env: map[string]string{"KEY": secret}}},
		Notify: []model.Notify{{Secret: secret}},
	})
	r.Version.Source = &model.JobSource{Text: secret}
	s.write(r)
	if s.contains(secret) || !s.contains("shown output") {
		t.Error("the files have a secret, or lack the masked output")
	}
	if r.Tasks[0].Output != secret || call.Result == nil {
		t.Error("a shared row was changed")
	}
}

// Fields that the API hides may contain secrets, so each of them must be listed here as removed by mask.go or as safe.
func TestEveryHiddenTextIsClassified(t *testing.T) {
	removed := []string{"Run.Masked", "Run.OverlapGroup", "RunTask.Items", "RunTask.Masked", "Shard.Offered", "HandlerCall.Result"}
	harmless := []string{
		"Run.InheritedZone", "Run.Series", "Run.RepeatedBy", "Run.Renewed", "Run.Hosts", "RunTask.Nodes", "RunTask.Executors", "RunTask.Again", "RunTask.ThrottledIn",
		"Shard.Among", "Shard.App", "Shard.Executor", "Attempt.Void",
	}
	for _, row := range []any{model.Run{}, model.RunTask{}, model.Shard{}, model.Attempt{}, model.HandlerCall{}} {
		for field := range reflect.TypeOf(row).Fields() {
			element := field.Type
			if element.Kind() == reflect.Slice {
				element = element.Elem()
			}
			name := reflect.TypeOf(row).Name() + "." + field.Name
			mayHoldText := slices.Contains([]reflect.Kind{reflect.String, reflect.Uint8, reflect.Map, reflect.Pointer, reflect.Struct}, element.Kind())
			if field.Tag.Get("json") == "-" && mayHoldText && field.Type.Kind() != reflect.Uint8 && !slices.Contains(slices.Concat(removed, harmless), name) {
				t.Errorf("%s is hidden from the API: remove it in mask.go, or list it as harmless", name)
			}
		}
	}
}

func TestAnOldRowDoesNotExpireANewFile(t *testing.T) {
	s := newServer(t, nil)
	s.write(fsm.Record{Index: 9, Audit: &model.AuditRow{Seq: 1, Actor: model.Actor{At: s.now.Add(-500 * model.Day)}}})
	if s.expire(true) || len(s.current()) != 1 {
		t.Errorf("the newest file has expired: %+v", s.expired)
	}
}
