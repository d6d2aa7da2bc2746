package cli

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// someBackup is a backup of a cluster that has a log format and nothing else.
func someBackup(t *testing.T) string {
	t.Helper()
	store := fsm.NewStore(func(err error) { t.Error(err) })
	store.Apply(&raft.Log{Index: 7, Type: raft.LogCommand, Data: fsm.Encode(model.OpRaiseFormat, fsm.RaiseFormat{Format: 2})})
	var b strings.Builder
	if err := store.Read().WriteBackup(&b, model.BackupHeader{CreatedAt: at(-2 * time.Hour), Node: "n1", RotaVersion: "1.2.3"}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestBackupCommands(t *testing.T) {
	backup := someBackup(t)
	file, half, broken := filepath.Join(t.TempDir(), "saved"), backup[:len(backup)-1], false
	var asked string
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/backup": func(w http.ResponseWriter, r *http.Request) {
			asked = r.URL.RawQuery
			sent := backup
			if broken {
				sent = half
			}
			_, _ = io.WriteString(w, sent)
		},
		"POST /v1/backup/restore": func(w http.ResponseWriter, r *http.Request) {
			asked = r.URL.RawQuery
			if body, err := io.ReadAll(r.Body); string(body) != backup {
				t.Errorf("%d bytes came, %v", len(body), err)
			}
			answer(200, model.RestoreResult{
				Unqueued: 2, Jobs: 4, Runs: 9, Ended: 1, Resumed: []model.JobKey{{Namespace: "web", Name: "a"}}, ResumedTotal: 3,
				KeptPauses: []model.Pause{{PauseScope: model.PauseScope{Namespace: "db"}}},
			})(w, r)
		},
	})
	if err := os.WriteFile(file+".half", []byte(half), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		args, stdin string
		broken      bool
		code        int
		says, asked string
	}{
		{args: "backup save " + file, says: "Saved 0 jobs and 0 runs to " + file},
		{args: "backup save --stale -o json " + file, says: `"rota_version": "1.2.3"`, asked: "stale=true"},
		{args: "backup save " + file, broken: true, code: 1, says: "truncated"},
		{args: "backup save -", broken: true, code: 1, says: "truncated"},
		{args: "backup save /dev/null", code: 1, says: "not a regular file"},
		{args: "backup inspect " + file, says: "n1, rota 1.2.3"},
		{args: "backup inspect -", stdin: backup, says: "2h ago"},
		{args: "backup inspect " + file + ".half", code: 2, says: "truncated"},
		{args: "backup inspect testdata/help.golden", code: 2, says: "not a rota backup"},
		{args: "backup inspect " + file + ".none", code: 1, says: "no such file"},
		{args: "backup restore --force --catch-up --no-history " + file, says: "Restored 4 jobs and 9 runs", asked: "catch_up=true&force=true&no_history=true"},
		{args: "backup restore -", stdin: backup, says: "cancelled 1 run that"},
		{args: "backup restore " + file, says: "includes them: web/a and 2 more"},
		{args: "backup restore " + file, says: "rota resume --namespace db\nRestored 4 jobs"},
		{args: "backup restore " + file, says: "To list the work that may not be done: rota heal --namespace '*' --undone --from"},
		{args: "backup restore --no-history " + file, says: "request them again with rota backfill", asked: "no_history=true"},
		{args: "backup restore " + file + ".half", code: 2, says: "truncated"},
	} {
		asked, broken = "", tt.broken
		r := execute(t.Context(), tt.stdin, strings.Fields(tt.args)...)
		if r.code != tt.code || !strings.Contains(r.String(), tt.says) || asked != tt.asked {
			t.Errorf("%s: asked for %q, want %q; want %d and %q:\n%s", tt.args, asked, tt.asked, tt.code, tt.says, r)
		}
	}
	var info fsm.BackupInfo
	r := execute(t.Context(), "", "backup", "inspect", "-o", "json", file)
	if err := json.Unmarshal([]byte(r.stdout), &info); err != nil || info.Index != 7 || info.Format != 2 || info.Size != int64(len(backup)) {
		t.Errorf("%v: %+v", err, info)
	}
}

func TestRestoreMentionsWorkers(t *testing.T) {
	store, index := fsm.NewStore(func(err error) { t.Error(err) }), uint64(0)
	apply := func(op model.Opcode, command any) {
		index++
		if err := store.Apply(&raft.Log{Index: index, Type: raft.LogCommand, Data: fsm.Encode(op, command)}).(fsm.Result).Err; err != nil {
			t.Fatal(err)
		}
	}
	token := model.Token{ID: strings.Repeat("a", 16), Name: "farm", Role: model.RoleWorker, Namespaces: []string{"*"}, Digest: model.TokenDigest("x")}
	worker := model.WorkerDescription{Name: "w1", Incarnation: 1, Host: "h", Capacity: 10, Format: model.Format}
	apply(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	apply(model.OpPutToken, &fsm.PutToken{At: at(0), Token: token})
	apply(model.OpRegisterWorker, &fsm.RegisterWorker{At: at(0), ID: "w1", Token: token.ID, Worker: worker})
	var b strings.Builder
	if err := store.Read().WriteBackup(&b, model.BackupHeader{CreatedAt: at(0), Node: "n1"}); err != nil {
		t.Fatal(err)
	}
	serve(t, map[string]http.HandlerFunc{"POST /v1/backup/restore": func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		answer(200, model.RestoreResult{})(w, r)
	}})
	for backup, want := range map[string]bool{b.String(): true, someBackup(t): false} {
		file := filepath.Join(t.TempDir(), "backup")
		if err := os.WriteFile(file, []byte(backup), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{file, cliflag.Stdio} {
			if got := execute(t.Context(), backup, "backup", "restore", name); got.code != 0 || strings.Contains(got.stdout, "had workers (1)") != want {
				t.Errorf("%s: want a note on workers: %t, got %v", name, want, got)
			}
		}
	}
}

func TestBackupOfALaterVersionIsSaved(t *testing.T) {
	whole := []byte("rota backup\n")
	for _, block := range []string{`{"version": 7, "format": 99, "rota_version": "9.0.0", "more": true}`, "an unknown encoding", ""} {
		whole = append(binary.BigEndian.AppendUint32(whole, uint32(len(block))), block...)
	}
	sum := sha256.Sum256(whole)
	whole = append(whole, sum[:]...)
	for want, sent := range map[string][]byte{"requires rota 9.0.0": whole, "is truncated": whole[:len(whole)-1]} {
		serve(t, map[string]http.HandlerFunc{"GET /v1/backup": func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(sent) }})
		for _, to := range []string{filepath.Join(t.TempDir(), "backup"), cliflag.Stdio} {
			r := execute(t.Context(), "", "backup", "save", to)
			if (r.code == app.ExitDone) != (len(sent) == len(whole)) || !strings.Contains(r.String(), want) {
				t.Errorf("want %q, got %s", want, r)
			}
		}
	}
}

func TestAnOlderLeaderIsNotAskedToRevokeTokens(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/settings":        answer(200, model.Settings{Format: model.FeatureRestoreRevokesTokens.Format() - 1}),
		"POST /v1/backup/restore": func(http.ResponseWriter, *http.Request) { t.Error("the backup was sent") },
	})
	if got := execute(t.Context(), someBackup(t), "backup", "restore", "--revoke-tokens", "-"); got.code == 0 || !strings.Contains(got.stderr, "needs log format") {
		t.Errorf("got %v", got)
	}
}
