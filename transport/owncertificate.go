package transport

import (
	"crypto/tls"
	"crypto/x509"
	"slices"
)

// ownCertificate is the certificate of the setting http_cert, which is presented instead of the cluster's.
type ownCertificate struct {
	config *tls.Config
	// leaf is nil if the certificate cannot be parsed.
	leaf *x509.Certificate
}

func newOwnCertificate(c *tls.Certificate) *ownCertificate {
	own := &ownCertificate{config: &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{*c}, NextProtos: []string{protocol}}}
	if len(c.Certificate) == 0 {
		return own
	}
	own.leaf, _ = x509.ParseCertificate(c.Certificate[0])
	if own.leaf != nil && len(own.leaf.DNSNames) == 0 { // OpenSSL falls back to the common name
		own.leaf.DNSNames = []string{own.leaf.Subject.CommonName}
	}
	return own
}

// maySuit reports whether a client may be able to verify the certificate. All other clients get the cluster's.
func (c *ownCertificate) maySuit(hello *tls.ClientHelloInfo) bool {
	switch {
	case c.leaf == nil, !slices.Contains(hello.SupportedVersions, tls.VersionTLS13): // the cluster's needs TLS 1.3
		return true
	case hello.ServerName != "":
		return c.leaf.VerifyHostname(hello.ServerName) == nil
	}
	// A client that calls an IP address sends no name, and the address may have been translated on the way. By default,
	// nginx and HAProxy send no name either, although they verify one. Unlike other clients, they offer no protocol.
	return len(c.leaf.IPAddresses) > 0 || len(hello.SupportedProtos) == 0
}
