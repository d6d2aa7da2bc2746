package httpapi

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// fakeBackups tries what it is given to restore, and restores nothing.
type fakeBackups struct {
	store *fsm.Store
	opt   model.RestoreOptions
	size  int64
}

func (b *fakeBackups) Backup(_ context.Context, stale bool) (uint64, func(context.Context, io.Writer) error, error) {
	if !stale {
		return 0, nil, transport.ErrNoLeader
	}
	v := b.store.Read()
	return v.Index(), func(_ context.Context, w io.Writer) error { return v.WriteBackup(w, model.BackupHeader{Node: "n1"}) }, nil
}

func (b *fakeBackups) Restore(_ context.Context, r io.Reader, opt model.RestoreOptions) (*model.RestoreResult, uint64, error) {
	b.opt = opt
	if b.size > 0 {
		n, err := io.Copy(io.Discard, r)
		if err == nil && n != b.size {
			err = fmt.Errorf("%d bytes", n)
		}
		return &model.RestoreResult{}, 1, err
	}
	result, err := b.store.TryRestore(start, opt, r)
	return result, 42, err
}

func TestBackupRoutes(t *testing.T) {
	w := newWorld(t)
	wantError(t, w.call("GET", api.BackupPath, nil), 404, api.CodeNotFound)
	backups := &fakeBackups{store: w.store}
	w.api.cfg.Backups = backups
	w.api.rewire()
	w.putJob(spec("a"), 0)
	wantError(t, w.call("GET", api.BackupPath, nil), 503, api.CodeNoLeader, "rota backup save --stale", "rota recover")
	rec := w.call("GET", api.BackupPath+"?stale", nil)
	info, err := fsm.InspectBackup(bytes.NewReader(rec.Body.Bytes()), backup.Parts{})
	if err != nil || info.Jobs != 1 || rec.Header().Get(api.HeaderIndex) != fmt.Sprint(info.Index) {
		t.Fatalf("%+v, %v, %v", info, err, rec.Header())
	}
	backup := rec.Body.String()
	w.replaying.Store(true)
	wantError(t, w.call("GET", api.BackupPath+"?stale", nil), 503, api.CodeNoLeader, "since it started", "rota recover")
	rec = w.call("POST", api.RestorePath, backup)
	wantError(t, rec, 409, api.CodeConflict, "1 jobs")
	if strings.Contains(rec.Body.String(), "restoring") { // clients say that
		t.Errorf("answered %s", rec.Body)
	}
	wantError(t, w.call("POST", api.RestorePath+"?force", backup[1:]), 422, api.CodeInvalid, "not a rota backup")
	wantError(t, w.call("POST", api.RestorePath+"?forse", backup), 400, api.CodeBadRequest, "force")
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	rec = w.call("POST", api.RestorePath+"?force&no_history=true&catch_up", backup)
	if r := answer[model.RestoreResult](t, rec, 200); r.Replaced != 1 || backups.opt != (model.RestoreOptions{Force: true, NoHistory: true, CatchUp: true}) {
		t.Errorf("%+v with %+v", r, backups.opt)
	}
}

// TestLargeRestore: only the body of a restore may be larger than that of other requests.
func TestLargeRestore(t *testing.T) {
	w := newWorld(t)
	w.api.cfg.Backups = &fakeBackups{size: pipeline.MaxBody + 1}
	w.api.rewire()
	server := httptest.NewServer(w.api)
	defer server.Close()
	for path, want := range map[string]int{api.RestorePath: 200, "/v1/jobs/a/run": 413} {
		resp, err := http.Post(server.URL+path, "application/octet-stream", bytes.NewReader(make([]byte, pipeline.MaxBody+1)))
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("%s: status %d, want %d", path, resp.StatusCode, want)
		}
	}
}

// TestBackupBreaksOff: a client must not take half a backup for a whole one.
func TestBackupBreaksOff(t *testing.T) {
	w := newWorld(t)
	w.putJob(spec("a"), 0)
	var whole bytes.Buffer
	if err := w.store.Read().WriteBackup(&whole, model.BackupHeader{}); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(whole.Bytes()[:whole.Len()/2])
		_ = http.NewResponseController(w).Flush()
		panic(http.ErrAbortHandler)
	}))
	defer server.Close()
	client, err := api.NewClient(server.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	stream, err := client.Backup(t.Context(), true)
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	if _, err := fsm.InspectBackup(stream, backup.Parts{}); err == nil || !errors.Is(err, backup.ErrTruncated) {
		t.Errorf("error %v", err)
	}
}
