package cli

import (
	"context"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// completeTimeout bounds all requests of one completion. It lets the client try a second address.
	completeTimeout = 2 * time.Second
	// completePage is the size of the pages that a completion reads, and completePages the most that it reads of a list.
	completePage  = 500
	completePages = 4
)

// completion is one request of a shell to complete a word.
type completion struct {
	app *app.App
	cmd *cobra.Command
	// args holds the arguments before the word, and prefix the part of the word that has been typed.
	args   []string
	prefix string
	// client is nil until a source needs the cluster.
	client *api.Client
	// truncated is set if a source stopped before the end of its list.
	truncated bool
}

// source returns the candidates for a word, each optionally followed by a tab and a description. The caller removes the
// candidates that do not start with the prefix. A source reports no errors, because they would garble the command line.
type source func(ctx context.Context, c *completion) []string

// addCompletions gives a command and its subcommands the completions that argumentSources and flagSources define.
func addCompletions(a *app.App, cmd *cobra.Command, arguments, flags map[string]source) {
	path := strings.TrimPrefix(cmd.CommandPath()+" ", cmd.Root().Name()+" ")
	if path == "job list " || path == "node list " { // they have the flags of "jobs" and "nodes"
		path = cmd.Parent().Name() + "s "
	}
	if cmd.ValidArgsFunction == nil && cmd.ValidArgs == nil {
		cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
			kinds := app.ArgumentKinds(cmd, len(args))
			if slices.Contains(kinds, app.ArgFile) || strings.Contains(cmd.Use, "[-- COMMAND") {
				return nil, cobra.ShellCompDirectiveDefault
			}
			var sources []source
			for _, kind := range kinds {
				if s := sourceFor(arguments, path, kind); s != nil {
					sources = append(sources, s)
				}
			}
			return complete(a, cmd, args, prefix, sources...)
		}
	}
	register := func(flag *pflag.Flag) {
		s := sourceFor(flags, path, "--"+flag.Name)
		if s == nil || flag.Value.Type() == "bool" {
			return
		}
		if flag.Value.Type() == "stringSlice" {
			s = commaSeparated(s)
		}
		// This fails only if the flag has a completion of its own, which is then kept.
		_ = cmd.RegisterFlagCompletionFunc(flag.Name, func(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
			return complete(a, cmd, args, prefix, s)
		})
	}
	cmd.Flags().VisitAll(register)
	cmd.PersistentFlags().VisitAll(register)
	for _, sub := range cmd.Commands() {
		addCompletions(a, sub, arguments, flags)
	}
}

// sourceFor looks up an argument or a flag: first under the path of its command, then under the paths of the command's
// parents, and finally by its name alone.
//
// Each word of path ends with a space, as in "node drain ".
func sourceFor(sources map[string]source, path, name string) source {
	for ; path != ""; path = path[:strings.LastIndexByte(path[:len(path)-1], ' ')+1] {
		if s, ok := sources[path+name]; ok {
			return s
		}
	}
	return sources[name]
}

// complete returns the candidates of the sources that start with the prefix.
func complete(a *app.App, cmd *cobra.Command, args []string, prefix string, sources ...source) ([]string, cobra.ShellCompDirective) {
	ctx, cancel := context.WithTimeout(cmd.Context(), completeTimeout)
	defer cancel()
	c := &completion{app: a, cmd: cmd, args: slices.Clone(args), prefix: input.Name(prefix)}
	var words, candidates []string
	seen := map[string]bool{}
	for _, s := range sources {
		for _, candidate := range s(ctx, c) {
			word, description, _ := strings.Cut(candidate, "\t")
			if strings.HasPrefix(word, c.prefix) && isPlainWord(word) && !seen[word] {
				seen[word], words = true, append(words, word)
				candidates = append(candidates, strings.TrimSuffix(word+"\t"+render.Clean(description), "\t"))
			}
		}
	}
	if c.client != nil {
		c.client.Close()
	}
	// A shell inserts the longest common prefix of the candidates. For a truncated list, that would skip over names.
	if c.truncated && len(words) > 0 && !seen[c.prefix] {
		if c.prefix == "" {
			return cobra.AppendActiveHelp(nil, "There are too many names to list. Type the first letters."), cobra.ShellCompDirectiveNoFileComp
		}
		candidates = append(candidates, c.prefix)
	}
	directive := cobra.ShellCompDirectiveNoFileComp
	if len(words) == 1 && strings.ContainsAny(words[0][len(words[0])-1:], "=/") { // the word continues
		directive |= cobra.ShellCompDirectiveNoSpace
	}
	return candidates, directive
}

// isPlainWord reports whether a word needs no quoting in any shell. Other words are not offered, because labels and the
// choices of parameters are written by other users, and a shell might expand them.
func isPlainWord(word string) bool {
	return word != "" && !strings.ContainsFunc(word, func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.M, unicode.N) && !strings.ContainsRune("-_./=:+,@", r)
	})
}

// connect prepares the client and the namespace as the command itself would, and reports whether that succeeded.
func (c *completion) connect() bool {
	if c.client == nil {
		c.client, _ = c.app.CompletionClient(c.cmd, c.args)
	}
	return c.client != nil
}

// fromCluster makes a source that is skipped if the address or the credential is invalid.
func fromCluster(s source) source {
	return func(ctx context.Context, c *completion) []string {
		if !c.connect() {
			return nil
		}
		return s(ctx, c)
	}
}

// readPages returns the candidates for the items on the first pages of a list.
func readPages[T any](c *completion, fetch func(api.Page) (api.List[T], error), candidates func(*T) []string) (all []string) {
	page := api.Page{PerPage: completePage}
	for range completePages {
		list, err := fetch(page)
		if err != nil {
			break
		}
		for i := range list.Items {
			all = append(all, candidates(&list.Items[i])...)
		}
		if page.Token = list.NextPageToken; page.Token == "" {
			break
		}
	}
	c.truncated = c.truncated || page.Token != ""
	return all
}

// oneOf makes a source of fixed values.
func oneOf[S ~string](values ...S) source {
	return func(context.Context, *completion) (words []string) {
		for _, value := range values {
			words = append(words, string(value))
		}
		return words
	}
}

// commaSeparated completes the last element of a list such as "failed,ca".
func commaSeparated(s source) source {
	return func(ctx context.Context, c *completion) (candidates []string) {
		whole := c.prefix
		done := whole[:strings.LastIndex(whole, ",")+1]
		c.prefix = whole[len(done):]
		for _, candidate := range s(ctx, c) {
			candidates = append(candidates, done+candidate)
		}
		c.prefix = whole
		return candidates
	}
}
