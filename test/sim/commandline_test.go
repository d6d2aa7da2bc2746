package sim

import (
	"bytes"
	"context"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/transport/api"
)

// commandLine runs a command of the real command line in UTC. It returns all that it has printed, and its exit code.
func (c *Cluster) commandLine(stdin string, args ...string) (string, int) {
	c.Wait("a leader", c.scale(time.Minute), c.settled)
	root := cli.New(cli.Options{NoCompletion: true, NewClient: func(string) (*api.Client, error) {
		return api.NewClientOver("http://"+c.Leader().IP+":7700", c.Net.dialer(clientIP, nil))
	}})
	var stdout, stderr bytes.Buffer
	code := cli.Main(context.Background(), root, append([]string{"--tz", "UTC"}, args...), strings.NewReader(stdin), &stdout, &stderr)
	return stdout.String() + stderr.String(), code
}
