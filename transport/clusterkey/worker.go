package clusterkey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"strings"
)

// WorkerProtocol is the ALPN name of the protocol between workers and servers. It shares the port of the API.
const WorkerProtocol = "rota-worker"

// workerDomain ends the server name that a worker asks for. The name begins with the pin that the worker expects, so a
// server can explain why a worker of another cluster has closed the connection.
const workerDomain = ".worker.rota"

// WorkerKey is the identity of a worker. The worker generates it, and it never leaves the worker's data directory.
type WorkerKey struct {
	private *ecdsa.PrivateKey
	cert    tls.Certificate
	id      string
}

// NewWorkerKey generates a key.
func NewWorkerKey() (*WorkerKey, error) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	return newWorkerKey(private)
}

// ParseWorkerKey reads the result of [WorkerKey.Bytes].
func ParseWorkerKey(b []byte) (*WorkerKey, error) {
	private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), b)
	if err != nil {
		return nil, err
	}
	return newWorkerKey(private)
}

func newWorkerKey(private *ecdsa.PrivateKey) (*WorkerKey, error) {
	cert, err := selfSigned(private)
	if err != nil {
		return nil, err
	}
	id, err := workerID(&private.PublicKey)
	return &WorkerKey{private: private, cert: cert, id: id}, err
}

// Bytes returns the private key.
func (k *WorkerKey) Bytes() ([]byte, error) { return k.private.Bytes() }

// ID returns the worker's node ID. It is derived from the public key, so the handshake proves it (rule W7).
func (k *WorkerKey) ID() string { return k.id }

// workerID formats a hash of a public key as a UUID of version 8. The IDs of servers have version 4.
func workerID(public any) (string, error) {
	der, err := x509.MarshalPKIXPublicKey(public)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(der)
	sum[6], sum[8] = sum[6]&0x0f|0x80, sum[8]&0x3f|0x80
	return fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16]), nil
}

// Client returns the configuration with which the worker calls a server of the cluster that has the given pin. A
// handshake with another cluster fails with [ErrOtherCluster].
func (k *WorkerKey) Client(pin string) *tls.Config {
	config := Pinned(pin)
	config.ServerName, config.NextProtos = pin+workerDomain, []string{WorkerProtocol}
	// With the default list, each handshake also generates a P-384 key, which is a third of its cost and is never used.
	config.CurvePreferences = []tls.CurveID{tls.X25519MLKEM768, tls.X25519}
	config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &k.cert, nil }
	return config
}

// ForWorkers returns the configuration with which a server accepts workers. It accepts any key: the handshake only
// proves which ID the worker has, and the caller must decide whether that ID may connect.
func (p *PublicKey) ForWorkers() *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{WorkerProtocol}, SessionTicketsDisabled: true, DynamicRecordSizingDisabled: true,
		Certificates: []tls.Certificate{{Certificate: [][]byte{p.rootDER}, PrivateKey: p.private}},
		ClientAuth:   tls.RequireAnyClientCert,
		VerifyConnection: func(state tls.ConnectionState) error {
			if state.NegotiatedProtocol != WorkerProtocol { // the connection would otherwise be served as HTTP
				return fmt.Errorf("a worker must use the protocol %s", WorkerProtocol)
			}
			return nil
		},
	}
}

// WorkerOf returns the node ID of the worker at the other end of a connection that [PublicKey.ForWorkers] has accepted.
func WorkerOf(state *tls.ConnectionState) (string, error) {
	if len(state.PeerCertificates) == 0 {
		return "", errors.New("the worker has presented no certificate")
	}
	return workerID(state.PeerCertificates[0].PublicKey)
}

// ExpectedPin returns the pin that a worker expects, given the server name that it has asked for.
func ExpectedPin(serverName string) string { return strings.TrimSuffix(serverName, workerDomain) }
