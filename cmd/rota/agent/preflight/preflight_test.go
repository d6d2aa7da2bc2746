package preflight

import (
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// TestPlacesOfAReload: a port that another program has is refused, by its name.
func TestPlacesOfAReload(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	port := l.Addr().(*net.TCPAddr).Port
	socket, err := l.(*net.TCPListener).File()
	if err != nil {
		t.Fatal(err)
	}
	holder := exec.CommandContext(t.Context(), "sleep", "60")
	holder.ExtraFiles = []*os.File{socket}
	if err := errors.Join(holder.Start(), socket.Close(), l.Close()); err != nil {
		t.Fatal(err)
	}
	defer func() {
		_ = holder.Process.Kill()
		_ = holder.Wait()
	}()
	cfg := config.Config{Bind: "127.0.0.1", HTTPPort: port}
	if err := checkPlaces(&cfg); !errors.Is(err, config.ErrBadConfig) || !strings.Contains(err.Error(), "taken by sleep (pid ") {
		t.Errorf("a port of another program: %v", err)
	}
	cfg = config.Config{Bind: "127.0.0.1"} // any port
	if err := checkPlaces(&cfg); err != nil {
		t.Error(err)
	}
}

// TestKeysOfAReload: the key that the node uses has to stay until another one has taken its place.
func TestKeysOfAReload(t *testing.T) {
	dir := t.TempDir()
	used, next := clusterkey.NewLine(), clusterkey.NewLine()
	keys, err := clusterkey.Parse([]byte(used))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, datadir.SecuredFile), []byte(keys.ID()+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for text, refused := range map[string]bool{used: false, used + next: false, next + used: false, next: true} {
		path := filepath.Join(t.TempDir(), "key")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		cfg := config.Config{KeyFile: path, JobUser: "root"}
		if err := checkReloadedKeys(t.Context(), &cfg, dir); errors.Is(err, config.ErrBadConfig) != refused {
			t.Errorf("refused %v: %v", refused, err)
		}
	}
}

func TestNameOfAnotherServerIsRefused(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "servers.json"), []byte(`[{"id":"x","name":"n3","gossip":"192.0.2.13:7702"}]`), 0o600); err != nil {
		t.Fatal(err)
	}
	if checkName("n2", dir) != nil || checkName("n3", dir) == nil {
		t.Error("want only the name n3 to be refused")
	}
}
