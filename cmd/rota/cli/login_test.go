package cli

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/contexts"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// startLoginServer returns the address and the authority of an agent that accepts the code "good". It reports the
// verifier as the person's name.
func startLoginServer(t *testing.T, credential string) (addr, caFile string) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var code api.LoginCode
		if r.Method == http.MethodGet {
			_ = json.NewEncoder(w).Encode(api.LoginStart{URL: "https://rota.test/login-oidc"})
		} else if json.NewDecoder(r.Body).Decode(&code) != nil || code.Code != "good" {
			http.Error(w, "wrong code", http.StatusForbidden)
		} else {
			digest := sha256.Sum256([]byte(code.Verifier))
			_ = json.NewEncoder(w).Encode(api.NewSession{Identity: api.Identity{Name: base64.RawURLEncoding.EncodeToString(digest[:])}, Credential: credential})
		}
	}))
	t.Cleanup(server.Close)
	caFile = filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(caFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	return server.URL, caFile
}

func TestLoginWithoutBrowser(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	credential := api.SessionText{Pin: "p", Sealed: []byte("sealed")}.String()
	addr, caFile := startLoginServer(t, credential)
	path, _ := contexts.Path()
	err := contexts.Change(t.Context(), path, func(file *contexts.File) error {
		file.Contexts["ci"] = contexts.Context{Addr: "192.0.2.1", Token: "a token"}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ stdin, args, says string }{
		{"good\n", "", "give the cluster's address"},
		{"good\n", "ci", "holds a token, which would be lost"},
		{"good\n", "--addr " + addr, "ROTA_CA_FILE"},
		{"", "--addr " + addr + " --ca-file " + caFile, "no code was entered"},
		{"bad\n", "--addr " + addr + " --ca-file " + caFile, "wrong code"},
		{" good\r\n", "--addr " + addr + " --ca-file " + caFile, "Commands now use context default"},
		{"good\n", "", "Commands now use context default"},
		{"good\n", "--addr " + addr + "/ui/", "Commands now use context default"},
		{"good\n", "--addr " + strings.TrimPrefix(addr, "https://"), "Commands now use context default"},
		{"good\n", addr, "give an address with --addr"},
		{"good\n", "--addr 192.0.2.2", "is for another address"},
	} {
		var out bytes.Buffer
		code := Main(t.Context(), New(Options{}), strings.Fields("login --no-browser "+c.args), strings.NewReader(c.stdin), &out, &out)
		text := out.String()
		if !strings.Contains(text, c.says) || strings.Contains(text, credential) {
			t.Errorf("rota login %s: want %q, got %s", c.args, c.says, text)
		}
		if _, name, _ := strings.Cut(text, "Signed in as "); code == 0 && !strings.Contains(text, "challenge="+strings.Fields(name)[0]) {
			t.Errorf("the challenge is not the digest of the verifier: %s", text)
		}
	}
	file, err := contexts.Load(path)
	if want := (contexts.Context{Addr: addr, Token: credential, CAFile: caFile}); err != nil || file.Current != "default" || file.Contexts["default"] != want {
		t.Errorf("stored %+v, %v", file, err)
	}
}

func TestLogoutWarnsOfAnUnknownPerson(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var rows api.List[model.AuditRow]
		if r.URL.Query().Get("principal") == "oidc:ann" {
			rows.Items = make([]model.AuditRow, 1)
		}
		_ = json.NewEncoder(w).Encode(rows)
	}))
	defer server.Close()
	for name, warns := range map[string]bool{"oidc:ann": false, "oidc:anne": true, "ci": false} {
		var out bytes.Buffer
		code := Main(t.Context(), New(Options{}), []string{"logout", "--addr", server.URL, "--user", name}, nil, &out, &out)
		if code != 0 || strings.Contains(out.String(), "check the spelling") != warns {
			t.Errorf("%s: exit code %d: %s", name, code, &out)
		}
	}
}
