package keyrecord

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func ring(lines ...string) *clusterkey.Ring {
	return must(clusterkey.Parse([]byte(strings.Join(lines, ""))))
}

// newLines returns three keys with different IDs.
func newLines() (a, b, c string) {
	for {
		a, b, c = clusterkey.NewLine(), clusterkey.NewLine(), clusterkey.NewLine()
		if !ring(a).Has(ring(b).ID()) && !ring(a, b).Has(ring(c).ID()) {
			return a, b, c
		}
	}
}

func write(t *testing.T, dir, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// start records what an agent with a key file does when its data needs the key of one line. It returns the agent's keys.
func start(t *testing.T, dir, needed string, file ...string) *clusterkey.Ring {
	t.Helper()
	old := must(Read(dir))
	keys := old.Complete(ring(file...))
	record := must(old.Updated(keys, []string{ring(needed).ID(), keys.ID()}))
	if err := record.Write(dir); err != nil {
		t.Fatal(err)
	}
	write(t, dir, datadir.SecuredFile, keys.ID())
	return keys
}

func TestDeletedKeyDecryptsUntilNothingNeedsIt(t *testing.T) {
	a, b, c := newLines()
	sealed := must(ring(a).Seal("secret", []byte("value")))
	for name, files := range map[string][][]string{
		"every step":           {{a}, {a, b}, {b, a}, {b}},
		"without step 1":       {{a}, {b, a}, {b}},
		"without step 2":       {{a}, {a, b}, {b}},
		"repeated steps":       {{a}, {a, b, b}, {b, a}, {b, a}, {b}, {b}},
		"two replacements":     {{a}, {b, a}, {b}, {c, b}, {c}},
		"a wrong file between": {{a}, {b, a}, {c}, {b}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			var keys *clusterkey.Ring
			for _, file := range files {
				keys = start(t, dir, a, file...)
			}
			if value, err := keys.Open("secret", sealed); string(value) != "value" {
				t.Errorf("the secret is %q: %v", value, err)
			}
			if keys.Has(ring(a).ID()) || keys.IsAdmin(ring(a).Admin()) {
				t.Error("the deleted key still gives access")
			}
			last := files[len(files)-1]
			start(t, dir, last[0], last...)
			if start(t, dir, last[0], last...).Opens(ring(a).ID()) {
				t.Error("the deleted key is kept although nothing needs it")
			}
		})
	}
}

func TestOldKeyDoesNotRevealTheNewOne(t *testing.T) {
	a, b, _ := newLines()
	dir := t.TempDir()
	for _, file := range [][]string{{a}, {a, b}, {b, a}} {
		start(t, dir, a, file...)
		if record := must(Read(dir)); record.Complete(ring(a)).Opens(ring(b).ID()) {
			t.Fatalf("after a start with %s", ring(file...).IDs())
		}
	}
}

func TestKeyOfARestoredBackupCountsAsOld(t *testing.T) {
	old, current, _ := newLines()
	dir := t.TempDir()
	start(t, dir, old, current)
	start(t, dir, old, current, old)
	record := must(Read(dir))
	if record.Complete(ring(old)).Opens(ring(current).ID()) || len(record.Missing(ring(current))) > 0 {
		t.Errorf("the record is %+v", record)
	}
}

func TestOnlyServerDoesNotStartWithoutItsKey(t *testing.T) {
	a, b, _ := newLines()
	dir := t.TempDir()
	start(t, dir, a, a)
	check := func() error {
		record := must(Read(dir))
		return record.CheckStart(dir, ring(b))
	}
	write(t, dir, "servers.json", `[{"id":"other","gossip":"127.0.0.1:1"}]`)
	if err := check(); err != nil {
		t.Errorf("a server that may have missed a replacement: %v", err)
	}
	write(t, dir, "servers.json", `[]`)
	if err := check(); !errors.Is(err, ErrDropped) || !strings.Contains(err.Error(), ring(a).ID()) {
		t.Errorf("the only server: %v", err)
	}
	write(t, dir, datadir.SecuredFile, "")
	if err := check(); err != nil {
		t.Errorf("after the command that the error recommends: %v", err)
	}
}

// serve accepts TLS connections as a server with the given keys does, and returns its address.
func serve(t *testing.T, keys *clusterkey.Ring) string {
	t.Helper()
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			_ = tls.Server(conn, keys.Server()).Handshake()
			conn.Close()
		}
	}()
	return listener.Addr().String()
}

func TestCheckReload(t *testing.T) {
	a, b, c := newLines()
	for name, tc := range map[string]struct {
		running, other, file []string
		needed, want         string
	}{
		"step 1":                       {[]string{a}, []string{a}, []string{a, b}, a, ""},
		"step 2":                       {[]string{a, b}, []string{a, b}, []string{b, a}, a, ""},
		"step 3 before re-encryption":  {[]string{b, a}, []string{b, a}, []string{b}, a, ""},
		"the other has missed step 1":  {[]string{a, b}, []string{a}, []string{b, a}, a, "does not accept key"},
		"the other has missed step 2":  {[]string{b, a}, []string{a, b}, []string{b}, b, "still uses key"},
		"the other is cut off already": {[]string{a, b}, []string{c}, []string{b, a}, a, ""},
		"without step 2":               {[]string{a, b}, []string{a, b}, []string{b}, a, "which loses no data"},
		"a different file":             {[]string{a}, []string{b}, []string{b}, a, "a copy of their file, restart"},
		"a newer key that data needs":  {[]string{a, b}, []string{a, b}, []string{a}, b, "rota key status"},
		"a key that was missing":       {[]string{a}, []string{a}, []string{a, b}, c, ""},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			start(t, dir, a, a)
			start(t, dir, tc.needed, tc.running...)
			write(t, dir, "servers.json", fmt.Sprintf(`[{"id":"other","name":"n2","gossip":%q}]`, serve(t, ring(tc.other...))))
			record := must(Read(dir))
			err := record.CheckReload(t.Context(), dir, ring(tc.file...))
			if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got %v, want %q", err, tc.want)
			}
		})
	}
}
