package transport

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"net"
	"testing"
)

func TestWhoGetsTheOwnCertificate(t *testing.T) {
	named := &x509.Certificate{DNSNames: []string{"ops.example", "*.ops.example"}}
	withAddress := &x509.Certificate{IPAddresses: []net.IP{net.IPv4(192, 0, 2, 1)}}
	commonName := &x509.Certificate{Subject: pkix.Name{CommonName: "ops.example"}}
	current, http := []uint16{tls.VersionTLS13, tls.VersionTLS12}, []string{"h2", "http/1.1"}
	for name, c := range map[string]struct {
		certificate *x509.Certificate
		hello       tls.ClientHelloInfo
		want        bool
	}{
		"its name":                  {named, tls.ClientHelloInfo{ServerName: "Ops.example", SupportedVersions: current, SupportedProtos: http}, true},
		"its wildcard":              {named, tls.ClientHelloInfo{ServerName: "n1.ops.example", SupportedVersions: current}, true},
		"its common name":           {commonName, tls.ClientHelloInfo{ServerName: "ops.example", SupportedVersions: current}, true},
		"another name":              {named, tls.ClientHelloInfo{ServerName: "localhost", SupportedVersions: current}, false},
		"another name with TLS 1.2": {named, tls.ClientHelloInfo{ServerName: "n1", SupportedVersions: current[1:]}, true},
		"curl with an address":      {named, tls.ClientHelloInfo{SupportedVersions: current, SupportedProtos: http}, false},
		"an address that it has":    {withAddress, tls.ClientHelloInfo{SupportedVersions: current, SupportedProtos: http}, true},
		"a proxy without a name":    {named, tls.ClientHelloInfo{SupportedVersions: current}, true},
	} {
		public, private, _ := ed25519.GenerateKey(nil)
		c.certificate.SerialNumber = big.NewInt(1)
		der, err := x509.CreateCertificate(nil, c.certificate, c.certificate, public, private)
		if err != nil {
			t.Fatal(err)
		}
		link := NewLink(newRing(t), &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: private})
		config, err := link.server(nil, nil).GetConfigForClient(&c.hello)
		if got := config == link.own.config; err != nil || got != c.want {
			t.Errorf("%s: gets the own certificate: %t, want %t (error: %v)", name, got, c.want, err)
		}
	}
}
