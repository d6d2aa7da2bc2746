package clusterkey

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"testing"
)

// localConn is a connection of which only the local address is used.
type localConn struct {
	net.Conn
	ip string
}

func (c localConn) LocalAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(c.ip)} }

func TestCertificateIsStable(t *testing.T) {
	first, err := NewPublicKey()
	if err != nil {
		t.Fatal(err)
	}
	stored, err := first.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	leaf := func(name, ip string) *x509.Certificate {
		restarted, err := ParsePublicKey(stored)
		if err != nil {
			t.Fatal(err)
		}
		chain, err := restarted.Server().GetCertificate(&tls.ClientHelloInfo{ServerName: name, Conn: localConn{ip: ip}})
		if err != nil {
			t.Fatal(err)
		}
		parsed, err := x509.ParseCertificate(chain.Certificate[0])
		if err != nil {
			t.Fatal(err)
		}
		return parsed
	}
	if !leaf("", "192.0.2.1").Equal(leaf("", "192.0.2.1")) {
		t.Error("the certificate of an address changes with a restart")
	}
	if !leaf("rota.test", "192.0.2.1").Equal(leaf("rota.test", "192.0.2.2")) {
		t.Error("two nodes behind one name present different certificates")
	}
	serials := map[string]bool{}
	for _, c := range []*x509.Certificate{first.root, leaf("", "192.0.2.1"), leaf("", "192.0.2.2"), leaf("a.test", "192.0.2.1"), leaf("b.test", "192.0.2.1")} {
		if serials[c.SerialNumber.String()] {
			t.Errorf("serial number %s is used twice", c.SerialNumber)
		}
		serials[c.SerialNumber.String()] = true
	}
}

func ringOf(t *testing.T, line string) *Ring {
	t.Helper()
	ring, err := Parse([]byte(line))
	if err != nil {
		t.Fatal(err)
	}
	return ring
}

// Browsers see the certificate of the nodes until the cluster has a key for people.
func TestNodeCertificateIsStable(t *testing.T) {
	line := NewLine()
	one, same, other := ringOf(t, line).keys[0].cert, ringOf(t, line).keys[0].cert, ringOf(t, NewLine()).keys[0].cert
	if !bytes.Equal(one.Certificate[0], same.Certificate[0]) {
		t.Error("one key has two certificates")
	}
	a, errA := x509.ParseCertificate(one.Certificate[0])
	b, errB := x509.ParseCertificate(other.Certificate[0])
	if err := errors.Join(errA, errB); err != nil || a.SerialNumber.Cmp(b.SerialNumber) == 0 {
		t.Errorf("two keys share a serial number (error: %v)", err)
	}
}

func TestSessionsHaveTheirOwnKey(t *testing.T) {
	ring := ringOf(t, NewLine())
	sealed, err := ring.ForSessions().Seal("purpose", []byte("value"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := ring.Open("purpose", sealed); !errors.Is(err, ErrSealed) {
		t.Errorf("the key for secrets opens a session: %v", err)
	}
	if value, err := ring.ForSessions().Open("purpose", sealed); err != nil || string(value) != "value" {
		t.Errorf("opened as %q, %v", value, err)
	}
}
