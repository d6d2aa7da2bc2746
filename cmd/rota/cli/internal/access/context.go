package access

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/contexts"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// maxToken bounds what is read for a token.
const maxToken = 4096

// shownContext is a context without its token.
type shownContext struct {
	Name      string `json:"name"`
	Current   bool   `json:"current"`
	Addr      string `json:"addr"`
	Namespace string `json:"namespace,omitempty"`
	// Credential is "token", "session", "key file" or empty.
	Credential string `json:"credential,omitempty"`
	KeyFile    string `json:"key_file,omitempty"`
	CAFile     string `json:"ca_file,omitempty"`
}

func showContext(name string, c contexts.Context, current bool) shownContext {
	s := shownContext{Name: name, Current: current, Addr: c.Addr, Namespace: c.Namespace, KeyFile: c.KeyFile, CAFile: c.CAFile}
	switch {
	case isSession(c.Token):
		s.Credential = "session"
	case c.Token != "":
		s.Credential = "token"
	case c.KeyFile != "":
		s.Credential = "key file"
	}
	return s
}

func contextCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "context",
		Short: "List, create and select contexts for your clusters",
		Long: `List your contexts. A context holds a cluster's address, a credential and a namespace. Commands
use the context that is marked with *, unless --context or $ROTA_CONTEXT selects another. --addr
and $ROTA_ADDR replace the whole context, including its credential and namespace.`,
		Example: `  rota context set prod --addr 192.0.2.11,192.0.2.12 --token-file prod.token
  rota context use prod
  rota nodes --context test`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return listContexts(a, cmd) },
	}
	cmd.AddCommand(setContextCommand(a), chooseContextCommand(a), deleteContextCommand(a))
	return cmd
}

func listContexts(a *app.App, cmd *cobra.Command) error {
	file, err := loadContexts()
	if err != nil {
		return err
	}
	current, none, err := a.ChosenContext(cmd)
	if err != nil {
		return err
	}
	if current == "" && !none {
		current = file.Current
	}
	list := struct {
		Items []shownContext `json:"items"`
	}{[]shownContext{}}
	for _, name := range slices.Sorted(maps.Keys(file.Contexts)) {
		list.Items = append(list.Items, showContext(name, file.Contexts[name], name == current))
	}
	if len(list.Items) == 0 {
		fmt.Fprintln(cmd.ErrOrStderr(), "There are no contexts; create one with \"rota context set NAME --addr ADDRESS\".")
	}
	noteAddr(a, cmd)
	return a.ShowTable(cmd, list, func() *render.Table {
		t := &render.Table{Columns: []render.Column{
			{Title: "CURRENT"}, {Title: "CONTEXT", Name: true}, {Title: "ADDRESS", Flexible: true}, {Title: "NAMESPACE", Name: true}, {Title: "CREDENTIAL", Flexible: true},
		}}
		for _, c := range list.Items {
			mark := " "
			if c.Current {
				mark = "*"
			}
			t.Add(render.Text(mark), render.Text(c.Name), render.Text(c.Addr), render.Text(c.Namespace), render.Text(strings.TrimSpace(c.Credential+" "+c.KeyFile)))
		}
		return t
	})
}

// noteAddr says why the current context is not used.
func noteAddr(a *app.App, cmd *cobra.Command) {
	if a.ContextName == "" && a.Addr == "" && os.Getenv(app.AddrVariable) != "" {
		fmt.Fprintf(cmd.ErrOrStderr(), "$%s is set and overrides the current context.\n", app.AddrVariable)
	}
}

func setContextCommand(a *app.App) *cobra.Command {
	var tokenFile, keyFile, caFile string
	cmd := &cobra.Command{
		Use:   "set NAME --addr ADDRESS",
		Short: "Create or update a context",
		Long: `Create a context, or update the given fields of an existing context. The first context that you
create becomes the current context.

The token is read from a file, or from standard input with --token-file -. In a terminal, the
command prompts for the token and does not echo it. A context without a token or a key file uses
the credentials of the environment and the machine; --key-file none restores that behavior.`,
		Example: `  rota context set prod --addr 192.0.2.11,192.0.2.12 --namespace web --token-file - < prod.token
  rota context set test --addr _rota._tcp.test.example.com --key-file test.key`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: firstContextName,
		RunE: func(cmd *cobra.Command, args []string) error {
			given, err := givenContext(a, cmd, args[0], tokenFile, keyFile)
			if err != nil {
				return err
			}
			if given.CAFile, err = checkedCAFile(cmd, caFile); err != nil {
				return err
			}
			return setContext(a, cmd, input.Name(args[0]), given)
		},
	}
	cmd.Flags().StringVar(&tokenFile, "token-file", "", "`FILE` that contains the token, or - for standard input")
	cmd.Flags().StringVar(&keyFile, "key-file", "", "use the cluster's key `FILE` instead of a token; \"none\" removes both")
	cmd.Flags().StringVar(&caFile, "ca-file", "", "PEM `FILE` with the certificate authority of a reverse proxy, if the system does not trust it")
	return cmd
}

// givenContext checks what a context is to be; empty fields are not given.
func givenContext(a *app.App, cmd *cobra.Command, name, tokenFile, keyFile string) (contexts.Context, error) {
	given := contexts.Context{Addr: a.Addr}
	switch err := model.CheckName(input.Name(name)); {
	case err != nil:
		return given, app.Usagef(cmd, "invalid context name: %w", err)
	case name == app.NoContext:
		return given, app.Usagef(cmd, "the name %s is reserved to mean no context: choose another name", app.NoContext)
	case a.ContextName != "":
		return given, app.Usagef(cmd, "--context does not apply to this command, which contacts no cluster: remove the flag")
	case tokenFile != "" && keyFile != "":
		return given, app.Usagef(cmd, "a context has either a token or a key file: use only one of --token-file and --key-file")
	}
	if a.Addr != "" {
		if _, err := api.NewClient(a.Addr); err != nil {
			return given, app.Usage(cmd, err)
		}
	}
	if cmd.Root().PersistentFlags().Changed("namespace") {
		given.Namespace = a.Namespace
		if given.Namespace == api.AllNamespaces {
			return given, app.Usagef(cmd, "--namespace: a context has a single namespace; pass * to individual list commands instead")
		}
	}
	var err error
	switch {
	case tokenFile != "":
		if given.Token, err = readToken(cmd, name, tokenFile); err != nil {
			return given, app.Usage(cmd, err)
		}
	case keyFile == clusterkey.None:
		given.KeyFile = keyFile
	case keyFile != "":
		if given.KeyFile, err = filepath.Abs(keyFile); err != nil {
			return given, err
		}
		if _, err := clusterkey.Load(given.KeyFile); err != nil {
			return given, app.Usage(cmd, err)
		}
	}
	return given, nil
}

// readToken reads a token. No error shows any of it.
func readToken(cmd *cobra.Command, name, file string) (string, error) {
	if _, err := model.ParseToken(file); err == nil {
		return "", fmt.Errorf("--token-file was given the token itself, which other users of this machine can see: revoke the token if they must not have it, and specify a file, or - for standard input")
	}
	text, err := readTokenText(cmd, name, file)
	if err == nil {
		text, err = input.Text(text)
	}
	if err != nil {
		return "", fmt.Errorf("reading the token: %w", err)
	}
	token := strings.TrimSpace(string(text))
	if _, err := model.ParseToken(token); err != nil {
		return "", fmt.Errorf("--token-file: %w", err)
	}
	return token, nil
}

func readTokenText(cmd *cobra.Command, name, file string) ([]byte, error) {
	if file != "-" {
		return input.ReadFile(file, maxToken)
	}
	return app.ReadHidden(cmd, "Token of context "+name, maxToken)
}

func setContext(a *app.App, cmd *cobra.Command, name string, given contexts.Context) error {
	var shown shownContext
	err := changeContexts(cmd, func(file *contexts.File) error {
		c, known := file.Contexts[name]
		if given.Addr == "" && !known {
			return app.Usagef(cmd, "a new context requires --addr, with the comma-separated addresses of one or more agents")
		}
		c.Addr = cmp.Or(given.Addr, c.Addr)
		c.Namespace = cmp.Or(given.Namespace, c.Namespace)
		c.CAFile = cmp.Or(given.CAFile, c.CAFile)
		if given.Token != "" || given.KeyFile != "" {
			c.Token, c.KeyFile = given.Token, given.KeyFile
		}
		if len(file.Contexts) == 0 {
			file.Current = name // what else would the first one be for?
		}
		file.Contexts[name] = c
		shown = showContext(name, c, name == file.Current)
		return nil
	})
	if err != nil {
		return err
	}
	if !shown.Current {
		fmt.Fprintf(cmd.ErrOrStderr(), "To make it the current context: rota context use %s\n", name)
	}
	return a.Say(cmd, shown, "Set context %s: %s.", name, render.Clean(shown.Addr))
}

func chooseContextCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "use NAME",
		Short: "Select the current context, or \"none\"",
		Example: `  rota context use prod
  rota context use none`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: firstContextName,
		RunE: func(cmd *cobra.Command, args []string) error {
			name := input.Name(args[0])
			if name == app.NoContext {
				name = ""
			}
			shown := shownContext{Current: name != ""}
			err := changeContexts(cmd, func(file *contexts.File) error {
				c, known := file.Contexts[name]
				if name != "" && !known {
					return app.UnknownContext(name, *file)
				}
				file.Current = name
				shown = showContext(name, c, name != "")
				return nil
			})
			if err != nil {
				return err
			}
			noteAddr(a, cmd)
			if name == "" {
				return a.Say(cmd, shown, "Commands now use no context.")
			}
			return a.Say(cmd, shown, "Commands now use context %s: %s.", name, render.Clean(shown.Addr))
		},
	}
}

// deletedContext is the JSON of a context's deletion.
type deletedContext struct {
	Context string `json:"context"`
	Deleted bool   `json:"deleted"`
}

func deleteContextCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:               "delete NAME",
		Aliases:           []string{"rm"},
		Short:             "Delete a context without changing its cluster",
		Example:           `  rota context delete test`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: firstContextName,
		RunE: func(cmd *cobra.Command, args []string) error {
			name, rest := input.Name(args[0]), ""
			err := changeContexts(cmd, func(file *contexts.File) error {
				if _, known := file.Contexts[name]; !known {
					return app.UnknownContext(name, *file)
				}
				delete(file.Contexts, name)
				if file.Current == name {
					file.Current, rest = "", " It was the current context, so no context is selected now."
				}
				return nil
			})
			if err != nil {
				return err
			}
			return a.Say(cmd, deletedContext{name, true}, "Deleted context %s.%s", name, rest)
		},
	}
}

func loadContexts() (contexts.File, error) {
	path, err := contexts.Path()
	if err != nil {
		return contexts.File{}, err
	}
	return contexts.Load(path)
}

func changeContexts(cmd *cobra.Command, change func(*contexts.File) error) error {
	path, err := contexts.Path()
	if err != nil {
		return err
	}
	return contexts.Change(cmd.Context(), path, change)
}

// checkedCAFile returns the absolute path of a usable --ca-file, or "" if none is given.
func checkedCAFile(cmd *cobra.Command, path string) (string, error) {
	if path == "" {
		return "", nil
	}
	if _, err := app.LoadRoots(path); err != nil {
		return "", app.Usage(cmd, err)
	}
	return filepath.Abs(path)
}

// firstContextName completes the name of a context as the only argument of a command.
func firstContextName(cmd *cobra.Command, args []string, part string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return CompleteContext(cmd, args, part)
}

// CompleteContext completes the name of a context.
func CompleteContext(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	file, _ := loadContexts() // an unusable file has no names to offer
	return slices.Sorted(maps.Keys(file.Contexts)), cobra.ShellCompDirectiveNoFileComp
}
