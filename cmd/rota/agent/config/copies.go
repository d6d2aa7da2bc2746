package config

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/executor/objectstore"
)

// Defaults and limits of the copies of output that a server holds.
const (
	defaultCopiesSize = 10 << 30
	defaultCopiesRate = 16 << 20
	minCopiesRate     = 64 << 10
	// maxCredentialsFile limits how much of a credentials file is read.
	maxCredentialsFile = 64 << 10
)

// OutputStoreConfig names an S3-compatible store for the output of jobs. It is the output_store block.
type OutputStoreConfig struct {
	// URL has the form https://HOST/BUCKET or https://HOST/BUCKET/PREFIX.
	URL string `hcl:"url"`
	// Region may be empty for Amazon S3, whose host names it, and for stores without regions.
	Region string `hcl:"region,optional"`
	// CredentialsFile has the lines aws_access_key_id = … and aws_secret_access_key = ….
	CredentialsFile string `hcl:"credentials_file"`
	// VirtualHosted means that URL has the form https://BUCKET.HOST or https://BUCKET.HOST/PREFIX.
	VirtualHosted bool `hcl:"virtual_hosted,optional"`
}

// CopiesDir is the directory for the copies of other nodes' output.
func (c *Config) CopiesDir() string { return filepath.Join(c.DataDir, "copies") }

// checkCopiesBounds refuses a budget within which nothing could be copied.
func (c *Config) checkCopiesBounds() error {
	if c.CopiesMaxSize < minOutputSize {
		return badFlag("--copies-max-size", "%d bytes is too small: use 1MiB or more, such as 10GiB", c.CopiesMaxSize)
	}
	if c.CopiesRate < minCopiesRate {
		return badFlag("--copies-rate", "%d bytes per second is too low: use 64KiB or more, such as 16MiB", c.CopiesRate)
	}
	return nil
}

// OpenOutputStore returns a client of the output store, or nil if none is configured. It reads the credentials, but makes
// no request. The caller must close the client.
func (c *Config) OpenOutputStore() (*objectstore.Store, error) {
	if c.OutputStore == nil {
		return nil, nil
	}
	settings := objectstore.Settings{URL: c.OutputStore.URL, VirtualHosted: c.OutputStore.VirtualHosted, Region: c.OutputStore.Region, Proxy: c.ProxyFunc()}
	if err := readCredentials(c.OutputStore.CredentialsFile, &settings); err != nil {
		return nil, fmt.Errorf("%w: output_store: credentials_file %s: %w", ErrBadConfig, c.OutputStore.CredentialsFile, err)
	}
	store, err := objectstore.New(settings)
	if err != nil {
		return nil, fmt.Errorf("%w: output_store: %w", ErrBadConfig, err)
	}
	return store, nil
}

// readCredentials reads a file with the keys of one profile, in the form of ~/.aws/credentials or of an environment
// file. Its errors never contain a value.
func readCredentials(path string, into *objectstore.Settings) error {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return cmp.Or(errors.Unwrap(err), errors.New("it is not a regular file"))
	}
	data, err := input.ReadFile(path, maxCredentialsFile)
	if err != nil {
		return input.WithoutPath(err)
	}
	text, err := input.Text(data)
	if err != nil {
		return err
	}
	fields := map[string]*string{"aws_access_key_id": &into.AccessKey, "aws_secret_access_key": &into.SecretKey, "aws_session_token": &into.SessionToken}
	for line := range strings.Lines(string(text)) {
		key, value, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(line), "export "), "=")
		key = strings.ToLower(strings.TrimSpace(key))
		switch field := fields[key]; {
		case field == nil:
		case *field != "":
			return fmt.Errorf("it sets %s twice: keep only one profile in it", key)
		default:
			*field = strings.Trim(strings.TrimSpace(value), `"'`)
		}
	}
	if into.AccessKey == "" || into.SecretKey == "" {
		return errors.New(`it must have the lines "aws_access_key_id = KEY" and "aws_secret_access_key = SECRET"`)
	}
	return nil
}
