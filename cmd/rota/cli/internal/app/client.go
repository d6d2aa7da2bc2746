package app

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	AddrVariable = "ROTA_ADDR"
	defaultAddr  = "http://127.0.0.1:" + api.DefaultPort
)

// client makes the client for the address that the user named.
func (a *App) client(cmd *cobra.Command) (*api.Client, error) {
	if err := a.UseContext(cmd); err != nil {
		return nil, err
	}
	addr := cmp.Or(a.used.Addr, a.Addr, os.Getenv(AddrVariable), defaultAddr)
	credential, err := a.credential()
	if err != nil {
		return nil, Usage(cmd, err)
	}
	newClient := api.NewClient
	if a.NewClient != nil {
		newClient = a.NewClient
	}
	c, err := newClient(addr)
	if err != nil {
		return nil, Usage(cmd, err)
	}
	if err := c.SetCredential(credential); err != nil {
		return nil, Usage(cmd, fmt.Errorf("%s: %w", a.tokenSource(), err))
	}
	return c, nil
}

// WithClient makes the body of a command that needs an agent to ask. What can be
// checked without one belongs in PreRunE.
func (a *App) WithClient(run func(cmd *cobra.Command, client *api.Client, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if err := a.splitJobName(cmd, args); err != nil {
			return err
		}
		client, err := a.client(cmd)
		if err != nil {
			return err
		}
		defer client.Close()
		client.OnNoLeader(a.warnNoLeader(cmd.ErrOrStderr()))
		client.OnAdvice(a.advise(cmd))
		if prepare := a.beforeRun[cmd]; prepare != nil {
			if err := prepare(client, args); err != nil {
				return a.inContext(err)
			}
		}
		once := func() error {
			return a.withSuggestion(cmd, client, args, func() error { return run(cmd, client, args) })
		}
		if a.watching {
			return a.inContext(a.watch(cmd, client, once))
		}
		return a.inContext(once())
	}
}

// BeforeRun registers a function that WithClient calls once before it runs a command.
func (a *App) BeforeRun(cmd *cobra.Command, prepare func(client *api.Client, args []string) error) {
	if a.beforeRun == nil {
		a.beforeRun = map[*cobra.Command]func(*api.Client, []string) error{}
	}
	a.beforeRun[cmd] = prepare
}

// CompletionClient prepares the namespace and a client as the command itself would, for shell completion, which runs
// none of the command's hooks. The caller must close the client.
func (a *App) CompletionClient(cmd *cobra.Command, args []string) (*api.Client, error) {
	if err := a.checkFlags(cmd); err != nil {
		return nil, err
	}
	if err := a.splitJobName(cmd, args); err != nil {
		return nil, err
	}
	return a.client(cmd)
}

// advise returns what warns a person, once, that the cluster needs an operator. A program that reads
// stderr is spared: to it, every line may be an error.
func (a *App) advise(cmd *cobra.Command) func(string) {
	w := cmd.ErrOrStderr()
	if !render.ScreenOf(w).Terminal() || cmd.Name() == "secure" {
		return func(string) {}
	}
	var once sync.Once
	return func(advice string) { once.Do(func() { Warn(w, []string{render.Clean(advice)}) }) }
}

// warnNoLeader returns what warns, once, that what a command shows is old.
func (a *App) warnNoLeader(w io.Writer) func(since time.Time) {
	var once sync.Once
	return func(since time.Time) {
		once.Do(func() {
			Warn(w, []string{fmt.Sprintf("the cluster has had no leader since %s: no new runs are scheduled, and the following output is from that time. "+
				"If most voting nodes are permanently lost, see \"rota recover --help\"",
				render.TimeWithAge(model.At(since), a.Now()))})
		})
	}
}

// Timing of the commands that wait for the cluster.
const (
	// RetryTimeout is for how long the agent may be out of reach.
	RetryTimeout = time.Minute
	// PollInterval is the pause between reads that brought nothing.
	PollInterval = 250 * time.Millisecond
)
