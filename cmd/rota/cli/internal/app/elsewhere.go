package app

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// ElsewherePage is the number of items that are read to find matches in other namespaces.
	ElsewherePage = 100
	// namedNamespaces is the number of these namespaces that a note names.
	namedNamespaces = 5
)

// Scope names what a list covers, for a sentence such as "No runs match in …".
func (a *App) Scope() string {
	if a.Namespace == api.AllNamespaces {
		return "any namespace that you can see"
	}
	return "namespace " + a.Namespace
}

// Elsewhere repeats the query of a list for all namespaces, and returns the namespace of each item that it has read. more
// is true if there are further items.
type Elsewhere func(ctx context.Context) (namespaces []string, more bool, err error)

// ElsewhereOf returns the [Elsewhere] for a method of the client and a filter that selects all namespaces.
func ElsewhereOf[F, T any](list func(context.Context, F, api.Page, api.Read) (api.List[T], error), filter F, namespaceOf func(*T) string) Elsewhere {
	return func(ctx context.Context) (namespaces []string, more bool, err error) {
		found, err := list(ctx, filter, api.Page{PerPage: ElsewherePage}, api.Read{})
		for i := range found.Items {
			namespaces = append(namespaces, namespaceOf(&found.Items[i]))
		}
		return namespaces, found.NextPageToken != "", err
	}
}

// NoteElsewhere tells the reader of a list which other namespaces have matches. It makes one request with the
// user's credential, so it reveals nothing that the user cannot list, and it ignores a failure. It does nothing if an
// argument has named the one object that the list is about.
func (a *App) NoteElsewhere(cmd *cobra.Command, find Elsewhere) {
	if find == nil || a.JSON() || a.Namespace == api.AllNamespaces || cmd.Flags().NArg() > 0 {
		return
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), SuggestTimeout)
	defer cancel()
	names, more, err := find(ctx)
	names = slices.DeleteFunc(names, func(name string) bool { return name == "" || name == a.Namespace })
	if err == nil && len(names) == 0 && more { // the list's own namespace has filled the page
		fmt.Fprintf(cmd.ErrOrStderr(), "This list covers only %s. Use -A for all namespaces.\n", a.Scope())
	}
	if err != nil || len(names) == 0 {
		return
	}
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	intro := ":"
	if more || len(names) > namedNamespaces {
		intro, names = ", such as", names[:min(len(names), namedNamespaces)]
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "Other namespaces have matches%s %s. Use -A for all namespaces.\n", intro, render.Clean(strings.Join(names, ", ")))
}
