package clusterkey

import (
	"crypto/ecdsa"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"math/big"
	"net"
	"time"
)

// NodeName is the server name that nodes, and people with the key file, ask for.
const NodeName = "node.rota"

// OtherKeyError says that the other side is a node, of another cluster or with an older key file.
type OtherKeyError struct {
	Theirs, Ours string // as [Ring.ID] names them
}

func (e *OtherKeyError) Error() string {
	return fmt.Sprintf("it has another key (%s, here %s): copy the key file of one node to all, and restart their agents", e.Theirs, e.Ours)
}

// ErrNotNode means that the other side presents a certificate that was not derived from a key file.
var ErrNotNode = errors.New("the other side shows a certificate that no rota has made")

// Never and forever: clocks of machines may be wrong, and nothing is ever renewed.
var (
	notBefore = time.Date(1970, 1, 1, 0, 0, 0, 0, time.UTC)
	notAfter  = time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)
)

// serialOf derives a serial number from the content that distinguishes a certificate from the others of its issuer.
// Firefox refuses a certificate that has the issuer and the serial number of a different one.
func serialOf(content []byte) *big.Int {
	sum := sha256.Sum256(content)
	return new(big.Int).SetBytes(sum[:16])
}

// selfSigned returns the same certificate for the same key: without randomness the signature follows RFC 6979.
func selfSigned(private *ecdsa.PrivateKey) (tls.Certificate, error) {
	public, err := private.PublicKey.Bytes()
	if err != nil {
		return tls.Certificate{}, err
	}
	template := &x509.Certificate{
		SerialNumber: serialOf(public), Subject: pkix.Name{CommonName: NodeName}, DNSNames: []string{NodeName},
		NotBefore: notBefore, NotAfter: notAfter,
	}
	der, err := x509.CreateCertificate(nil, template, template, &private.PublicKey, private)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("signing a certificate: %w", err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private}, nil
}

// Server returns what a node answers those with that ask for [NodeName]: a certificate is asked
// for, and its key must be one of the ring's. protocols are what may be agreed on.
func (r *Ring) Server(protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{r.keys[0].cert}, NextProtos: protocols,
		ClientAuth: tls.RequireAnyClientCert, VerifyConnection: r.verify, SessionTicketsDisabled: true, DynamicRecordSizingDisabled: true,
	}
}

// Client returns how a node, or a person with the key file, calls a node. The error of a handshake
// wraps an [*OtherKeyError] if the other side has none of the ring's keys.
func (r *Ring) Client(protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, ServerName: NodeName, NextProtos: protocols,
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &r.keys[0].cert, nil },
		// What this leaves out is of no use here: verify compares the very key.
		InsecureSkipVerify: true, VerifyConnection: r.verify,
		DynamicRecordSizingDisabled: true, // it spares browsers a wait, and costs nodes writes
	}
}

func (r *Ring) verify(state tls.ConnectionState) error {
	if len(state.PeerCertificates) == 0 {
		return errors.New("the other side shows no certificate")
	}
	public := state.PeerCertificates[0].PublicKey
	if r.holds(public) {
		return nil
	}
	if key, ok := public.(*ecdsa.PublicKey); ok && state.PeerCertificates[0].Subject.CommonName == NodeName {
		if id, err := idOf(key); err == nil {
			return &OtherKeyError{Theirs: id, Ours: r.ID()}
		}
	}
	return ErrNotNode
}

// namesOf returns the names and addresses for which the certificate of a connection is valid. The node's own address
// is included only if the client names no host, so that all nodes behind one name present the same certificate.
func namesOf(hello *tls.ClientHelloInfo) (names []string, addresses []net.IP) {
	names = []string{"localhost"}
	if hello.ServerName != "" && hello.ServerName != "localhost" {
		names = append(names, hello.ServerName)
	}
	addresses = []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}
	if hello.Conn == nil || hello.ServerName != "" {
		return names, addresses
	}
	if local, ok := hello.Conn.LocalAddr().(*net.TCPAddr); ok {
		addresses = append(addresses, local.IP)
	}
	return names, addresses
}

// People returns how people's connections are answered before the cluster has a [PublicKey].
func (r *Ring) People(protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{r.keys[0].cert}, NextProtos: protocols, SessionTicketsDisabled: true,
	}
}
