package transport

import (
	"crypto/tls"
	"crypto/x509"
	"slices"
)

// ownCertificate is the operator's certificate (setting http_cert), which replaces the cluster's certificate for users.
type ownCertificate struct {
	config *tls.Config
	// leaf is the parsed certificate, or nil if it cannot be parsed.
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

// maySuit reports whether a client may be able to verify this certificate. Other clients get the cluster's certificate.
func (c *ownCertificate) maySuit(hello *tls.ClientHelloInfo) bool {
	switch {
	case c.leaf == nil, !slices.Contains(hello.SupportedVersions, tls.VersionTLS13): // cluster certificates need TLS 1.3
		return true
	case hello.ServerName != "":
		return c.leaf.VerifyHostname(hello.ServerName) == nil
	}
	// A client that dials an IP address sends no server name, and NAT may have changed the address. By default, nginx and
	// HAProxy verify a name without sending it; they are recognized by offering no ALPN protocol.
	return len(c.leaf.IPAddresses) > 0 || len(hello.SupportedProtos) == 0
}
