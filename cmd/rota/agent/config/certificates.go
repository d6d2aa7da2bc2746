package config

import (
	"crypto/x509"
	"encoding/pem"
	"os"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Certificates returns the validity of the certificate files that the settings name. It omits a file that cannot be
// read, because the agent does not start with one.
func (c *Config) Certificates() []model.Validity {
	byExpiry := func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }
	var found []model.Validity
	// Clients need the certificate and its issuer. They can often do without the rest of a chain.
	if chain := readCertificates(c.HTTPCert); len(chain) > 0 {
		found = append(found, validityOf(model.ValidityHTTPCertificate, c.HTTPCert, slices.MinFunc(chain[:min(len(chain), 2)], byExpiry)))
	}
	if c.OIDC == nil {
		return found
	}
	// A bundle may keep authorities that have been replaced.
	if bundle := readCertificates(c.OIDC.CAFile); len(bundle) > 0 {
		found = append(found, validityOf(model.ValidityOIDCAuthority, c.OIDC.CAFile, slices.MaxFunc(bundle, byExpiry)))
	}
	return found
}

func validityOf(kind, file string, c *x509.Certificate) model.Validity {
	until := c.NotAfter
	if latest := time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC); until.After(latest) { // the year 9999 does not fit into a model.Time
		until = latest
	}
	return model.Validity{Kind: kind, Subject: file, From: model.At(c.NotBefore), Until: model.At(until)}
}

func readCertificates(file string) []*x509.Certificate {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil
	}
	var found []*x509.Certificate
	for block, rest := pem.Decode(input.PEM(content)); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			found = append(found, certificate)
		}
	}
	return found
}
