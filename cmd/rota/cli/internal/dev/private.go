package dev

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// firstPrivateBlock keeps a private node away from the default ports, where other commands look for a cluster.
	firstPrivateBlock = 27700
	// privateStopWithin exceeds the supervisor's own limit. Killing the supervisor would leave its cgroups behind.
	privateStopWithin = time.Minute
	readyPoll         = 25 * time.Millisecond
)

// WithPrivateNode starts a cluster of one node with the given capacity, and calls use once the node accepts jobs. The
// node requires a key that only the calling user can read.
//
// It stops the node and its tasks, and removes their data, when use returns, ctx ends, the terminal closes or the node
// fails. It waits only briefly for an interrupted use, which may be blocked in a write to a pager.
func WithPrivateNode(ctx context.Context, capacity int, use func(context.Context, *api.Client, *model.Node) error) (err error) {
	ctx, restoreSignals := catchHangup(ctx)
	defer restoreSignals()
	program, err := os.Executable()
	if err != nil {
		return fmt.Errorf("locating the rota executable to start the node: %w", err)
	}
	dir, err := os.MkdirTemp("", "rota-try-")
	if err != nil {
		return fmt.Errorf("creating a directory for the node: %w", err)
	}
	defer func() { err = errors.Join(err, removeDir(dir)) }()
	c, err := newCluster(dir, 1, firstPrivateBlock)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.close()) }()
	m := c.members[0]
	m.name, c.stopWithin = "local", privateStopWithin
	c.command = func(*member) *exec.Cmd { return c.privateCommand(program, capacity) }
	cgroup.Share()

	ctx, stop := context.WithCancelCause(ctx)
	var agent errgroup.Group
	agent.Go(func() error {
		_, err := c.live(ctx, m)
		tail, _ := m.log.tail() // the log only adds detail
		stop(fmt.Errorf("the temporary node has exited: %s", model.LastLine(tail)))
		return err
	})
	used := make(chan error, 1)
	go func() { used <- c.usePrivately(ctx, use) }()
	select {
	case err = <-used:
	case <-ctx.Done():
		select {
		case err = <-used:
		case <-time.After(time.Second):
		}
	}
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	stop(nil)
	_ = agent.Wait() // an unclean stop does not change the result of use
	return err
}

// privateCommand returns the command of a private node. The node inherits no variable that holds a secret of a job, or
// that refers to another cluster or to a service manager.
func (c *cluster) privateCommand(program string, capacity int) *exec.Cmd {
	args := append(c.agentArgs(c.members[0]), "--key-file", filepath.Join(c.dir, keyFile), "--bootstrap-expect", "1", "--capacity", strconv.Itoa(capacity))
	if os.Geteuid() == 0 { // a trial runs its tasks as the person who has started it
		args = append(args, "--job-user", fmt.Sprint("0:", os.Getegid()))
	}
	cmd := exec.Command(program, args...)
	cmd.Env = slices.DeleteFunc(os.Environ(), func(entry string) bool {
		return strings.HasPrefix(entry, "ROTA_") || strings.HasPrefix(entry, "NOTIFY_SOCKET=")
	})
	return cmd
}

// usePrivately connects to the only node with its key, and calls use when the node has registered itself.
func (c *cluster) usePrivately(ctx context.Context, use func(context.Context, *api.Client, *model.Node) error) error {
	keys, err := clusterkey.Load(filepath.Join(c.dir, keyFile))
	if err != nil {
		return err
	}
	client, err := api.NewClient("https://" + hostPort(c.members[0].ports.http))
	if err != nil {
		return err
	}
	defer client.Close()
	if err := client.SetCredential(api.Credential{Keys: keys}); err != nil {
		return err
	}
	starting, cancel := context.WithTimeout(ctx, formWithin)
	defer cancel()
	for tick.Sleep(starting, readyPoll) {
		settings, err := client.Settings(starting, api.Read{})
		if err != nil || settings.Format < model.Format {
			continue
		}
		if nodes, err := client.AllNodes(starting); err == nil && len(nodes) > 0 {
			return use(ctx, client, &nodes[0].Node)
		}
	}
	return fmt.Errorf("the temporary node has not started within %s: check the load of this machine, and the free space in %s", formWithin, os.TempDir())
}
