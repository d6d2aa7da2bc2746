package clusterkey

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func newRing(t *testing.T, lines ...string) *Ring {
	t.Helper()
	r, err := Parse([]byte(strings.Join(lines, "")))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestFileAsPeopleSaveIt(t *testing.T) {
	line := strings.TrimSpace(NewLine())
	want := newRing(t, line).Admin()
	for name, text := range map[string]string{
		"as written": line + "\n", "no last line end": line, "Windows": "\xEF\xBB\xBF# ours\r\n" + line + "\r\n",
		"old Mac": "# ours\r" + line + "\r", "upper case": strings.ToUpper(line), "indented": "\n\t " + line + " \n\n",
	} {
		r, err := Parse([]byte(text))
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if r.Admin() != want {
			t.Errorf("%s: another key came of it", name)
		}
	}
	for text, cause := range map[string]string{
		"":                                   "rota keygen",
		"\n# nothing\n":                      "rota keygen",
		"# one\n\nsecret\n":                  "line 3",
		line[:len(line)-1]:                   "is incomplete",
		line + "a":                           "is incomplete",
		"\xE9" + line:                        "iconv",
		strings.Repeat(NewLine(), maxKeys+1): "delete",
	} {
		_, err := Parse([]byte(text))
		if err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%.20q: %v, want an error that says %q", text, err, cause)
		} else if strings.Contains(err.Error(), line[8:20]) {
			t.Errorf("the error gives the key away: %v", err)
		}
	}
}

func TestLoad(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "etc", "cluster.key")
	t.Setenv(PathVariable, "")
	if _, err := Load(path); !errors.Is(err, ErrBadFile) || !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a file that is named and not there: %v", err)
	}
	if err := Create(path); err != nil {
		t.Fatal(err)
	}
	first, err := Load(path)
	if err != nil || first == nil {
		t.Fatal(first, err)
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("mode %v, %v; want 0600", info.Mode(), err)
	}
	if err := Create(path); !errors.Is(err, ErrExists) {
		t.Errorf("made twice: %v", err)
	}
	if again, err := Load(path); err != nil || again.Admin() != first.Admin() {
		t.Errorf("the key has changed: %v", err)
	}
	if err := os.Chmod(path, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(path); err == nil || !strings.Contains(err.Error(), "chmod o= "+path) {
		t.Errorf("a file that everybody reads: %v", err)
	}
	if err := os.Chmod(path, 0o640); err != nil {
		t.Fatal(err)
	}
	t.Setenv(PathVariable, path)
	if r, err := Load(""); err != nil || r == nil {
		t.Errorf("named by the environment, for a group: %v, %v", r, err)
	}
	if r, err := Load(None); r != nil || err != nil {
		t.Errorf("none: %v, %v", r, err)
	}
}

// handshake connects two configurations, and returns what each side ends with.
func handshake(t *testing.T, client, server *tls.Config) (*tls.Conn, error, error) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	served := make(chan error, 1)
	go func() {
		conn, err := ln.Accept()
		if err != nil {
			served <- err
			return
		}
		defer conn.Close()
		served <- tls.Server(conn, server).Handshake()
	}()
	conn, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	secure := tls.Client(conn, client)
	t.Cleanup(func() { secure.Close() })
	err = secure.Handshake()
	if err != nil {
		conn.Close()
	}
	return secure, err, <-served
}

func TestNodesKnowEachOtherByTheFile(t *testing.T) {
	old, next := NewLine(), NewLine()
	for name, pair := range map[string][2]*Ring{
		"one key":         {newRing(t, old), newRing(t, old)},
		"appended here":   {newRing(t, old, next), newRing(t, old)},
		"moved to top":    {newRing(t, next, old), newRing(t, old, next)},
		"deleted the old": {newRing(t, next), newRing(t, next, old)},
	} {
		if _, client, server := handshake(t, pair[0].Client(), pair[1].Server()); client != nil || server != nil {
			t.Errorf("%s: %v, %v", name, client, server)
		}
	}
	a, b := newRing(t, old), newRing(t, next)
	_, err, _ := handshake(t, a.Client(), b.Server())
	other, ok := errors.AsType[*OtherKeyError](err)
	if !ok || other.Theirs != b.ID() || other.Ours != a.ID() {
		t.Errorf("with another key: %v", err)
	}
}

// The clock of a machine may say anything, and what a certificate says besides its key means
// nothing.
func TestClocksDoNotMatter(t *testing.T) {
	r := newRing(t, NewLine())
	client, server := r.Client(), r.Server()
	client.Time = func() time.Time { return time.Unix(0, 0) }
	server.Time = func() time.Time { return time.Date(2199, 1, 1, 0, 0, 0, 0, time.UTC) }
	if _, c, s := handshake(t, client, server); c != nil || s != nil {
		t.Errorf("%v, %v", c, s)
	}
}

func TestACopiedCertificateIsNotEnough(t *testing.T) {
	r, thief := newRing(t, NewLine()), newRing(t, NewLine())
	stolen := r.keys[0].cert
	stolen.PrivateKey = thief.keys[0].cert.PrivateKey
	client := r.Client()
	client.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &stolen, nil }
	if _, _, err := handshake(t, client, r.Server()); err == nil {
		t.Error("a certificate without its key was taken")
	}
	client.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &tls.Certificate{}, nil }
	if _, _, err := handshake(t, client, r.Server()); err == nil {
		t.Error("no certificate was taken")
	}
}

func TestPublicKey(t *testing.T) {
	p, err := NewPublicKey()
	if err != nil {
		t.Fatal(err)
	}
	b, err := p.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	again, err := ParsePublicKey(b)
	if err != nil || again.Pin() != p.Pin() || !bytes.Equal(again.Certificate(), p.Certificate()) {
		t.Fatalf("%v; pins %s and %s, certificates\n%s%s", err, p.Pin(), again.Pin(), p.Certificate(), again.Certificate())
	}
	if _, err, _ := handshake(t, Pinned(p.Pin()), again.Server()); err != nil {
		t.Errorf("with the pin: %v", err)
	}
	other, err := NewPublicKey()
	if err != nil {
		t.Fatal(err)
	}
	if _, err, _ := handshake(t, Pinned(other.Pin()), p.Server()); !errors.Is(err, ErrOtherCluster) {
		t.Errorf("with another pin: %v", err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(p.Certificate())
	for _, name := range []string{"127.0.0.1", "rota.example.com", "localhost"} {
		if _, err, _ := handshake(t, &tls.Config{RootCAs: roots, ServerName: name}, again.Server()); err != nil {
			t.Errorf("%s with the certificate as its root: %v", name, err)
		}
	}
}

func TestSeal(t *testing.T) {
	old, next := NewLine(), NewLine()
	r := newRing(t, old)
	sealed, err := r.Seal("secret default/db", []byte("hunter2"))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(sealed), "hunter2") {
		t.Error("it can be read")
	}
	rotated := newRing(t, next, old)
	if value, err := rotated.Open("secret default/db", sealed); err != nil || string(value) != "hunter2" {
		t.Errorf("after a rotation: %q, %v", value, err)
	}
	if rotated.Fresh(sealed) || !r.Fresh(sealed) {
		t.Error("it is not known which key has sealed it")
	}
	for name, open := range map[string]func() ([]byte, error){
		"another purpose": func() ([]byte, error) { return r.Open("secret other/db", sealed) },
		"another key":     func() ([]byte, error) { return newRing(t, next).Open("secret default/db", sealed) },
		"damaged":         func() ([]byte, error) { return r.Open("secret default/db", sealed[:len(sealed)-1]) },
		"nothing":         func() ([]byte, error) { return r.Open("secret default/db", nil) },
	} {
		if value, err := open(); !errors.Is(err, ErrSealed) {
			t.Errorf("%s: %q, %v", name, value, err)
		}
	}
}

func TestAdmin(t *testing.T) {
	old, next := newRing(t, NewLine()), newRing(t, NewLine())
	both := newRing(t, NewLine())
	both.keys = []*key{next.keys[0], old.keys[0]}
	for credential, want := range map[string]bool{old.Admin(): true, next.Admin(): true, "": false, AdminPrefix: false, old.Admin() + "x": false} {
		if both.IsAdmin(credential) != want {
			t.Errorf("%q: want %v", credential, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(NewLine()))
	f.Add([]byte("rotakey_\r\n#\r"))
	f.Fuzz(func(t *testing.T, text []byte) {
		r, err := Parse(text)
		if (r == nil) == (err == nil) {
			t.Errorf("%v, %v", r, err)
		}
	})
}
