package config

import (
	"errors"
	"io/fs"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// maxTokenFile limits how much of a token file is read.
const maxTokenFile = 4 << 10

// completeRole checks the settings that differ between a server and a worker.
func (c *Config) completeRole() error {
	if !c.Worker {
		if c.TokenFile != "" {
			return badFlag("--token-file", "is for workers: add --worker, or leave it out. A server joins with the cluster's key file")
		}
		return c.completeAddresses()
	}
	const fromToken, serverOnly = `comes from the join token of a worker: give it to "rota token create" instead`, "is only for servers: leave it out on a worker"
	for _, setting := range []struct {
		name    string
		set     bool
		problem string
	}{
		{"--region", c.Region != "", fromToken}, {"--zone", c.Zone != "", fromToken}, {"--label", len(c.Labels) > 0, fromToken},
		{"--dev", c.Dev, serverOnly}, {"--bootstrap-expect", c.BootstrapExpect != 0, serverOnly}, {"--no-jobs", c.NoJobs, serverOnly},
		{"--key-file", c.KeyFile != "" && c.KeyFile != clusterkey.None, "makes a machine an admin of the cluster: a worker uses --token-file instead"},
		{"--http-cert", c.HTTPCert != "" || c.HTTPKey != "", serverOnly}, {"--audit-log", c.AuditLog, serverOnly},
		{"the backup block", c.Backup.Dir != "", serverOnly}, {"the fence block", len(c.Fence.Command) > 0, serverOnly}, {"the oidc block", c.OIDC != nil, serverOnly},
		{"the output_store block", c.OutputStore != nil, serverOnly}, {"--xxl-job-listen", c.XXLJobListen != "", serverOnly},
	} {
		if setting.set {
			return badFlag(setting.name, "%s", setting.problem)
		}
	}
	_, err := c.Servers()
	return err
}

// Servers returns the servers that a worker connects to first.
func (c *Config) Servers() (membership.ServerList, error) {
	if len(c.Join) == 0 {
		return membership.ServerList{}, badFlag("--join", "is missing: a worker needs the address of at least one server")
	}
	list, err := membership.ParseServerList(c.Join, DefaultHTTPPort)
	if err != nil {
		return list, badFlag("--join", "%w", err)
	}
	return list, nil
}

// JoinToken reads the token file. A worker that has enrolled needs no token, and then gets the zero value if there is
// no file.
func (c *Config) JoinToken(enrolled bool) (model.TokenText, error) {
	if c.TokenFile == "" && !enrolled {
		return model.TokenText{}, badFlag("--token-file", `is missing: a new worker needs a file with the token that "rota token create NAME --role worker" has printed`)
	}
	token, err := readToken(c.TokenFile)
	if err != nil && !(enrolled && errors.Is(err, fs.ErrNotExist)) {
		return token, c.blameFile(badFlag("--token-file", "%s: %s", c.TokenFile, model.ProblemOf(err)))
	}
	return token, nil
}

func readToken(path string) (model.TokenText, error) {
	data, err := input.ReadFile(path, maxTokenFile)
	if err == nil {
		data, err = input.Text(data)
	}
	if err != nil {
		return model.TokenText{}, input.WithoutPath(err)
	}
	return model.ParseToken(strings.TrimSpace(string(data)))
}
