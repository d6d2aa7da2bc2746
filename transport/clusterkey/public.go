package clusterkey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
)

// PublicKey is what people's connections see. It is made once for a cluster and outlives every
// line of the key file, so that tokens, which name its [PublicKey.Pin], do too.
type PublicKey struct {
	private *ecdsa.PrivateKey
	pin     string
	root    *x509.Certificate
	rootDER []byte
}

// pinSize bytes of a hash: as many as nobody finds a second key for.
const pinSize = 16

// NewPublicKey makes one.
func NewPublicKey() (*PublicKey, error) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	return newPublicKey(private)
}

// ParsePublicKey reads what [PublicKey.Bytes] has written.
func ParsePublicKey(b []byte) (*PublicKey, error) {
	private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), b)
	if err != nil {
		return nil, err
	}
	return newPublicKey(private)
}

func newPublicKey(private *ecdsa.PrivateKey) (*PublicKey, error) {
	pin, err := pinOf(&private.PublicKey)
	if err != nil {
		return nil, err
	}
	p := &PublicKey{private: private, pin: pin}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "rota cluster " + pin[:8]},
		NotBefore: notBefore, NotAfter: notAfter, IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
		KeyUsage: x509.KeyUsageCertSign,
	}
	// Without randomness the signature depends on the key alone (RFC 6979): every node shows the same bytes.
	if p.rootDER, err = x509.CreateCertificate(nil, template, template, &private.PublicKey, private); err != nil {
		return nil, fmt.Errorf("signing a certificate: %w", err)
	}
	p.root, err = x509.ParseCertificate(p.rootDER)
	return p, err
}

func pinOf(public any) (string, error) {
	der, err := x509.MarshalPKIXPublicKey(public)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(der)
	return encode(sum[:pinSize]), nil
}

// Bytes returns the private part, to be sealed.
func (p *PublicKey) Bytes() ([]byte, error) { return p.private.Bytes() }

// Pin is the hash by which a token knows the cluster: 26 letters and digits.
func (p *PublicKey) Pin() string { return p.pin }

// Certificate returns, as PEM, what programs such as curl --cacert are to trust: it has signed
// what every node shows people.
func (p *PublicKey) Certificate() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: p.rootDER})
}

// Server returns how people's connections are answered. Each certificate is made for the name or the
// address that was called. It depends on nothing else, so it stays the same across handshakes, restarts and nodes:
// a browser remembers an accepted warning by the bytes of the certificate.
func (p *PublicKey) Server(protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: protocols, SessionTicketsDisabled: true,
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) { return p.sign(hello) },
	}
}

func (p *PublicKey) sign(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	names, addresses := namesOf(hello)
	template := &x509.Certificate{
		SerialNumber: serialOf(fmt.Appendf(nil, "%q %q", names, addresses)), Subject: pkix.Name{CommonName: "rota"}, DNSNames: names, IPAddresses: addresses,
		NotBefore: notBefore, NotAfter: notAfter,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	der, err := x509.CreateCertificate(nil, template, p.root, &p.private.PublicKey, p.private)
	if err != nil {
		return nil, fmt.Errorf("signing a certificate for %v: %w", names, err)
	}
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: p.private}, nil
}

// PublicName is the server name that a client with a token asks for: it gets the pinned key even
// where browsers are shown a certificate of the owner's.
const PublicName = "people.rota"

// ErrOtherCluster: the token was made for another cluster, or somebody sits in between.
var ErrOtherCluster = errors.New("the token belongs to another cluster, not to the one at this address")

// ErrNotReady means that a server has presented its key file's key, because it does not know the cluster's key.
var ErrNotReady = errors.New("the server cannot accept tokens yet: it has not had a leader since it started, " +
	"its cluster is not secured, or its key file lacks a key")

// Pinned returns how a person with a token calls a node: what answers must have the key that the
// pin names.
func Pinned(pin string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, ServerName: PublicName,
		// What this leaves out is of no use here: the very key is compared.
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			presented := state.PeerCertificates[0]
			got, err := pinOf(presented.PublicKey)
			switch {
			case err == nil && got == pin:
				return nil
			case presented.Subject.CommonName == NodeName:
				return ErrNotReady
			}
			return ErrOtherCluster
		},
	}
}
