package cli

import (
	"crypto/x509"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/transport/api"
)

// caVariable names the environment variable with the file of certificate authorities.
const caVariable = "ROTA_CA_FILE"

// loadRoots reads a file of certificate authorities. Without a path it returns nil, which means the system's.
func loadRoots(path string) (*x509.CertPool, error) {
	if path == "" {
		return nil, nil
	}
	roots, err := api.LoadRoots(path)
	if err != nil {
		return nil, fmt.Errorf("reading the certificate authority of --ca-file, $%s or the context: %w", caVariable, err)
	}
	return roots, nil
}

// checkedCAFile returns the absolute path of a usable --ca-file, or "" if none is given.
func checkedCAFile(cmd *cobra.Command, path string) (string, error) {
	if path == "" {
		return "", nil
	}
	if _, err := loadRoots(path); err != nil {
		return "", usage(cmd, err)
	}
	return filepath.Abs(path)
}
