package access

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/browserlogin"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/contexts"
	"github.com/rota-scheduler/rota/cmd/rota/internal/platform"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// defaultContext is the context that "rota login" creates if none is named.
const defaultContext = "default"

func isSession(credential string) bool {
	_, ok := api.ParseSession(credential)
	return ok
}

func loginCommand(a *app.App) *cobra.Command {
	var caFile string
	var noBrowser bool
	cmd := &cobra.Command{
		Use:   "login [CONTEXT]",
		Short: "Sign in with the cluster's OIDC provider",
		Long: `Sign in with the cluster's OIDC provider in a browser. The command stores the session in a
context and makes that context current. Without CONTEXT, it uses the context that has the same
address, or the current context, or creates a context named "default".

The server's certificate must be trusted by the system or by --ca-file. "rota key cert" prints
the cluster's own CA certificate. To use a token instead, see "rota context set".`,
		Example: `  rota login prod --addr https://ops.example.com/rota
  rota login
  rota login --no-browser`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: firstContextName,
		RunE: func(cmd *cobra.Command, args []string) error {
			name, target, err := loginTarget(a, cmd, args)
			if err != nil {
				return err
			}
			caFile, err = checkedCAFile(cmd, cmp.Or(caFile, os.Getenv(app.CAVariable)))
			if err != nil {
				return err
			}
			target.CAFile = cmp.Or(caFile, target.CAFile)
			session, err := signIn(cmd, target, noBrowser)
			if err != nil {
				return err
			}
			return storeSession(a, cmd, name, target, session)
		},
	}
	cmd.Flags().StringVar(&caFile, "ca-file", "", "PEM `FILE` with the certificate authority of the cluster or its proxy (default $"+app.CAVariable+" or the context's)")
	cmd.Flags().BoolVar(&noBrowser, "no-browser", false, "print a URL to open on another machine, and prompt for the code that it shows")
	return cmd
}

// loginTarget returns the context that will hold the session.
func loginTarget(a *app.App, cmd *cobra.Command, args []string) (string, contexts.Context, error) {
	file, err := loadContexts()
	if err != nil {
		return "", contexts.Context{}, err
	}
	name := input.Name(cmp.Or(append(args, a.ContextName)...))
	addr := a.Addr
	if _, exists := file.Contexts[name]; !exists {
		addr = cmp.Or(addr, os.Getenv(app.AddrVariable))
	}
	addr = loginAddress(addr)
	named := name != ""
	if !named {
		name = contextForLogin(file, addr)
	}
	target, exists := file.Contexts[name]
	target.Addr = loginAddress(target.Addr)
	switch err := model.CheckName(name); {
	case err != nil && strings.ContainsAny(name, ":/."):
		return "", target, app.Usagef(cmd, "%q cannot be the name of a context: give an address with --addr, as in \"rota login NAME --addr ADDRESS\"", name)
	case err != nil || name == app.NoContext:
		return "", target, app.Usagef(cmd, "%q cannot be the name of a context: choose another", name)
	case !exists && addr == "":
		return "", target, app.Usagef(cmd, "there is no context %s: give the cluster's address with --addr", name)
	case exists && !named && addr != "" && addr != target.Addr:
		return "", target, app.Usagef(cmd, "context %s is for another address: name a new context, as in \"rota login NAME --addr ADDRESS\"", name)
	case target.Token != "" && !isSession(target.Token):
		return "", target, app.Usagef(cmd, "context %s holds a token, which would be lost: name a new context, as in \"rota login NAME --addr ADDRESS\"", name)
	}
	target.Addr = cmp.Or(addr, target.Addr)
	if cmd.Root().PersistentFlags().Changed("namespace") && a.Namespace != api.AllNamespaces {
		target.Namespace = a.Namespace
	}
	return name, target, nil
}

// browserAddress matches the address of the login page or of a view of the web UI. Its group is the cluster's address.
var browserAddress = lazyregexp.New(`^(https?://[^/?#]+[^?#]*?)/(?:ui(?:[/?#].*)?|login(?:[?#].*)?)$`)

// trimBrowserPath returns the cluster's address if addr was copied from a browser, and otherwise addr.
func trimBrowserPath(addr string) string { return browserAddress().ReplaceAllString(addr, "$1") }

// loginAddress returns a list of addresses in the form in which login uses and stores them. Each begins with https://,
// because a session works through a proxy only at such an address. An invalid address is left for the client to report.
func loginAddress(list string) string {
	if i := strings.IndexAny(list, "?#"); i > 0 { // the query of a view of the web UI may contain commas
		list = list[:i]
	}
	addrs := strings.Split(list, ",")
	for i, addr := range addrs {
		addr = strings.TrimSpace(addr)
		if strings.Contains(addr, "/") && !strings.Contains(addr, "://") { // as in a browser, the default port is 443
			addr = "https://" + addr
		}
		if client, err := api.NewClient(trimBrowserPath(addr)); err == nil {
			_, rest, _ := strings.Cut(client.Addr(), "://")
			addrs[i] = "https://" + rest
			client.Close()
		}
	}
	return strings.Join(addrs, ",")
}

// contextForLogin chooses the context if the user has named none. addr is empty if no address is given.
func contextForLogin(file contexts.File, addr string) string {
	current := cmp.Or(input.Name(os.Getenv(app.ContextVariable)), file.Current, defaultContext)
	if addr == "" {
		return current
	}
	for _, name := range append([]string{current}, slices.Sorted(maps.Keys(file.Contexts))...) {
		if loginAddress(file.Contexts[name].Addr) == addr {
			return name
		}
	}
	return defaultContext
}

// signIn obtains a session from the cluster of a context.
func signIn(cmd *cobra.Command, target contexts.Context, noBrowser bool) (api.NewSession, error) {
	client, err := api.NewClient(target.Addr)
	if err != nil {
		return api.NewSession{}, app.Usage(cmd, err)
	}
	defer client.Close()
	roots, err := app.LoadRoots(target.CAFile)
	if err = errors.Join(err, client.SetCredential(api.Credential{Roots: roots, RequireTLS: true})); err != nil {
		return api.NewSession{}, err
	}
	login, err := browserlogin.Start(cmd.Context(), client)
	if errors.Is(err, http.ErrSchemeMismatch) {
		return api.NewSession{}, fmt.Errorf("%s does not use TLS, so its cluster is open and needs no sign-in", target.Addr)
	}
	if err != nil {
		return api.NewSession{}, err
	}
	if noBrowser {
		return login.ByPaste(cmd.Context(), func(address string) {
			fmt.Fprintf(cmd.ErrOrStderr(), "Open this address in a browser:\n\n  %s\n\nThen paste the code that it shows: ", render.Clean(address))
		}, cmd.InOrStdin())
	}
	return login.ByLoopback(cmd.Context(), func(address string) {
		fmt.Fprintf(cmd.ErrOrStderr(), "Sign in with the browser. If none opens, open this address on this machine:\n\n  %s\n\n", render.Clean(address))
		openBrowser(address)
	})
}

// openBrowser starts the user's browser if it can. The browser may outlive this command.
func openBrowser(address string) {
	browser := platform.BrowserCommand(address)
	if browser.Start() == nil {
		_ = browser.Process.Release() // nothing waits for it
	}
}

func storeSession(a *app.App, cmd *cobra.Command, name string, target contexts.Context, session api.NewSession) error {
	target.Token, target.KeyFile = session.Credential, ""
	err := changeContexts(cmd, func(file *contexts.File) error {
		file.Contexts[name], file.Current = target, name
		return nil
	})
	if err != nil {
		return err
	}
	for _, variable := range []string{app.AddrVariable, app.TokenVariable} {
		if os.Getenv(variable) != "" {
			fmt.Fprintf(cmd.ErrOrStderr(), "$%s is set and takes precedence over the context: unset it to use this session.\n", variable)
		}
	}
	return a.Say(cmd, session.Identity, "Signed in as %s (%s) until %s. Commands now use context %s.",
		render.Clean(session.Name), render.Clean(session.Role), expiryText(a, session.ExpiresAt), name)
}
