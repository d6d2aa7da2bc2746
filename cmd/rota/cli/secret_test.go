package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// keyedAgent serves PUT /v1/secrets/db with TLS, and hands on the values that it gets.
func keyedAgent(t *testing.T) (values chan string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "cluster.key")
	if err := clusterkey.Create(file); err != nil {
		t.Fatal(err)
	}
	keys, err := clusterkey.Load(file)
	if err != nil {
		t.Fatal(err)
	}
	values = make(chan string, 1)
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /v1/secrets/db", func(w http.ResponseWriter, r *http.Request) {
		var body api.PutSecret
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}
		values <- body.Value
		answer(200, api.Secret{StoredSecret: model.StoredSecret{Namespace: r.FormValue("namespace"), Name: "db"}, Key: keys.ID()})(w, r)
	})
	server := httptest.NewUnstartedServer(mux)
	server.TLS = keys.Server()
	server.StartTLS()
	t.Cleanup(server.Close)
	t.Setenv(app.AddrVariable, server.Listener.Addr().String())
	t.Setenv(clusterkey.PathVariable, file)
	return values
}

func TestPutSecret(t *testing.T) {
	values := keyedAgent(t)
	for stdin, want := range map[string]string{
		"\uFEFFs3cret\r\n": "s3cret", "\uFEFF" + strings.Repeat("x", model.MaxSecretBytes) + "\r\n": strings.Repeat("x", model.MaxSecretBytes),
		"\xff\xfes\x003\x00c\x00r\x00e\x00t\x00\n\x00": "s3cret",
		"s3cret": "s3cret", "s3cret\n": "s3cret", "s3cret\r\n": "s3cret", "a\nb\n\n": "a\nb\n", strings.Repeat("x", model.MaxSecretBytes) + "\n": strings.Repeat("x", model.MaxSecretBytes),
	} {
		r := execute(t.Context(), stdin, "secret", "put", "db", "--namespace", "ops")
		if r.code != app.ExitDone || r.stdout != "Stored secret db in namespace ops.\n" {
			t.Fatal(r)
		}
		if got := <-values; got != want {
			t.Errorf("%.20q arrives as %.20q", stdin, got)
		}
	}
	for stdin, says := range map[string]string{
		"s\x003\x00": "iconv", "\xff\xfe" + strings.Repeat("x\x00", model.MaxSecretBytes) + "\r\x00\n\x00x\x00": "more than 65536 bytes", "\uFEFF": "is empty",
		"": "is empty", "\n": "is empty", "s3cret\xff": "base64", strings.Repeat("x", model.MaxSecretBytes+1): "more than 65536 bytes",
	} {
		if r := execute(t.Context(), stdin, "secret", "put", "db"); r.code == app.ExitDone || !strings.Contains(r.stderr, says) || strings.Contains(r.stderr, "s3c") {
			t.Errorf("%.20q: %s", stdin, r)
		}
	}
}

// TestPutSecretAtATerminal: what is typed is not shown.
func TestPutSecretAtATerminal(t *testing.T) {
	values := keyedAgent(t)
	ours, commands := openTerminal(t, 80)
	defer commands.Close()
	prompted, stderr, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer prompted.Close()
	ended := make(chan int, 1)
	go func() {
		defer stderr.Close()
		ended <- Main(t.Context(), newRoot(), []string{"secret", "put", "db"}, commands, io.Discard, stderr, errAgentUsage)
	}()
	prompt := make([]byte, len("Value of secret db: "))
	if _, err := io.ReadFull(prompted, prompt); err != nil {
		t.Fatalf("%q, %v", prompt, err)
	}
	awaitHidden(t, commands)
	if _, err := io.WriteString(ours, "s3cret\n"); err != nil {
		t.Fatal(err)
	}
	if code, got := <-ended, <-values; code != app.ExitDone || got != "s3cret" {
		t.Errorf("exit code %d, %q", code, got)
	}
	commands.Close()
	if shown, _ := io.ReadAll(ours); strings.Contains(string(shown), "s3c") { // it ends with an error
		t.Errorf("the terminal shows %q", shown)
	}
}

// awaitHidden waits until the terminal shows no more what is typed.
func awaitHidden(t *testing.T, terminal *os.File) {
	t.Helper()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(10 * time.Second); ; <-tick.C {
		mode, err := unix.IoctlGetTermios(int(terminal.Fd()), unix.TCGETS)
		if err != nil {
			t.Fatal(err)
		}
		if mode.Lflag&unix.ECHO == 0 {
			return
		}
		if time.Now().After(end) {
			t.Fatal("the terminal goes on to show what is typed")
		}
	}
}
