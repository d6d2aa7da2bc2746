package app

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/contexts"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const (
	// ContextVariable names the environment variable that chooses a context.
	ContextVariable = "ROTA_CONTEXT"
	// NoContext in place of a name means that none is used.
	NoContext = "none"
)

// used is the context of a call.
type used struct {
	known bool   // it has been found out
	name  string // empty: none is used
	// onWorker is true if no address was given, and this machine is a worker.
	onWorker bool
	contexts.Context
}

// ChosenContext returns the context that the user has named, or "" for the current one. none: the user has named
// a cluster by its address, or wants no context. The credential of one cluster is then shown to no other.
func (a *App) ChosenContext(cmd *cobra.Command) (name string, none bool, err error) {
	switch {
	case a.ContextName == "" && cmd.Flags().Changed("context"): // probably an unset variable, which must not select the current cluster
		return "", false, Usagef(cmd, "--context is empty: name a context, or omit the flag")
	case a.ContextName != "" && a.Addr != "":
		return "", false, Usagef(cmd, "--context and --addr both select a cluster: use only one of them")
	case a.ContextName != "":
		name = a.ContextName
	case a.Addr != "" || os.Getenv(AddrVariable) != "":
		return "", true, nil
	default:
		name = os.Getenv(ContextVariable)
	}
	return input.Name(name), name == NoContext, nil
}

// UseContext finds out the context of this call, and takes its namespace if no other is given. Commands
// that ask no agent never come here, so that a file of contexts which is broken does not keep them.
func (a *App) UseContext(cmd *cobra.Command) error {
	if a.used.known {
		return nil
	}
	name, none, err := a.ChosenContext(cmd)
	if err != nil {
		return err
	}
	if !none {
		if a.used.name, a.used.Context, err = findContext(name); err != nil {
			return err
		}
	}
	a.used.known = true
	if a.Machine.Node != nil && a.used.Addr == "" && a.Addr == "" && os.Getenv(AddrVariable) == "" && !answersByDefault() {
		a.used.Context = a.localNode()
		a.used.onWorker = a.used.Addr == "" && a.Machine.IsWorker != nil && a.Machine.IsWorker()
	}
	if a.used.Namespace != "" && !cmd.Root().PersistentFlags().Changed("namespace") {
		a.Namespace = a.used.Namespace
		return a.checkFlags(cmd)
	}
	return nil
}

// answersByDefault reports whether an agent, of a trial say, is at the usual address.
func answersByDefault() bool {
	conn, err := net.DialTimeout("tcp", net.JoinHostPort("127.0.0.1", api.DefaultPort), time.Second)
	if err != nil {
		return false
	}
	_ = conn.Close()
	return true
}

// localNode is the node of this machine as a context. Its key file counts only for those who may read it.
func (a *App) localNode() contexts.Context {
	addr, keyFile := a.Machine.Node()
	if f, err := os.Open(keyFile); err == nil && os.Getenv(clusterkey.PathVariable) == "" {
		defer f.Close()
		return contexts.Context{Addr: addr, KeyFile: keyFile}
	}
	return contexts.Context{Addr: addr}
}

// findContext returns the context of that name, the current one for "", and no name if there is none.
func findContext(name string) (string, contexts.Context, error) {
	path, err := contexts.Path()
	if err != nil {
		if name == "" {
			err = nil // a user without a home has no contexts
		}
		return "", contexts.Context{}, err
	}
	file, err := contexts.Load(path)
	if err != nil {
		return "", contexts.Context{}, err
	}
	name = cmp.Or(name, file.Current)
	if name == "" {
		return "", contexts.Context{}, nil
	}
	found, ok := file.Contexts[name]
	if !ok {
		return "", contexts.Context{}, UnknownContext(name, file)
	}
	return name, found, nil
}

// UnknownContext returns the error for a context that the file does not define. It lists the defined contexts.
func UnknownContext(name string, file contexts.File) error {
	if len(file.Contexts) == 0 {
		return fmt.Errorf("there is no context %s, and no contexts are defined: create it with \"rota context set %s --addr ADDRESS\"", name, name)
	}
	return fmt.Errorf("there is no context %s: choose one of %s", name, strings.Join(slices.Sorted(maps.Keys(file.Contexts)), ", "))
}

// ErrOnWorker replaces the advice to start an agent, which would not help on a worker.
var ErrOnWorker = fmt.Errorf("%w here: this machine is a worker, and a worker serves no API. Run the command on a server, or name one with "+
	`--addr or ROTA_ADDR. "rota doctor" checks this worker`, api.ErrNoServer)

// inContext says of an error which context it is about, where that may be the cause.
func (a *App) inContext(err error) error {
	if a.used.onWorker && errors.Is(err, api.ErrNoServer) {
		return ErrOnWorker
	}
	code := api.ErrorCode(err)
	if reason, _ := api.ErrorReason(err); reason == api.ReasonSecured && os.Getenv(TokenVariable) == "" && a.used.Token == "" {
		return noTokenError{err}
	}
	if a.used.name == "" || code != api.CodeUnauthorized && code != api.CodeForbidden &&
		!errors.Is(err, api.ErrNoServer) && !errors.Is(err, clusterkey.ErrOtherCluster) && !errors.Is(err, clusterkey.ErrNotReady) {
		return err
	}
	return fmt.Errorf("context %s: %w", a.used.name, err)
}

// noTokenError replaces the message with which a secured cluster refuses a request without TLS. A command uses TLS
// whenever it has a credential, so the cause is the missing token.
type noTokenError struct{ error }

func (noTokenError) Error() string {
	return "no token is set, and this cluster is secured: set $" + TokenVariable +
		` to a token that an admin creates with "rota token create", or run the command as root on a server`
}

func (e noTokenError) Unwrap() error { return e.error }

// Context returns the context in use and its name, which is empty if there is none. It is valid after [App.UseContext].
func (a *App) Context() (string, contexts.Context) { return a.used.name, a.used.Context }

// ClusterName names the cluster of a client for people: by its context, if one is in use, and by its address.
func (a *App) ClusterName(client *api.Client) string {
	addr := strings.ReplaceAll(client.Addr(), "http://", "") // the client switches to TLS if the cluster offers it
	if a.used.name == "" {
		return addr
	}
	return a.used.name + " (" + addr + ")"
}

// OnWorker reports whether the user named no cluster and this machine is a worker. It is valid after [App.UseContext].
func (a *App) OnWorker() bool { return a.used.onWorker }
