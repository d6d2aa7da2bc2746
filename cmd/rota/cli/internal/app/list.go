package app

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

// ArchivePageSize replaces api.BulkPageSize if the number of items is limited, so that the list includes the archive.
const ArchivePageSize = api.BulkPageSize - 1

// Listing is what a command that lists something asks for and prints.
type Listing[T any] struct {
	// Limit is how many items are shown; 0 means all.
	Limit int
	Fetch func(api.Page) (api.List[T], error)
	Table func(items []T, now time.Time) *render.Table
	// Empty is printed apart from the table if there is nothing to list.
	Empty string
	// Records is the plural name of the items, such as "runs". It is used in the note about an incomplete list.
	Records string
	// Elsewhere is set for a list that covers a namespace. Empty then names the [App.Scope].
	Elsewhere Elsewhere
	// AlwaysElsewhere mentions the matches of other namespaces even if the list is not empty.
	AlwaysElsewhere bool
}

// Show fetches the items and prints them.
func (l Listing[T]) Show(a *App, cmd *cobra.Command) error {
	list, err := Collect(l.Limit, l.Fetch)
	if err != nil {
		return err
	}
	switch {
	case len(list.Items) > 0 || a.JSON():
	case list.Incomplete != nil && l.Elsewhere != nil:
		fmt.Fprintf(cmd.ErrOrStderr(), "None of the stored %s match in %s.\n", l.Records, a.Scope())
	case list.Incomplete != nil:
		fmt.Fprintf(cmd.ErrOrStderr(), "None of the stored %s match.\n", l.Records)
	default:
		fmt.Fprintln(cmd.ErrOrStderr(), l.Empty)
	}
	if len(list.Items) == 0 {
		a.NoteElsewhere(cmd, l.Elsewhere)
	} else if l.AlwaysElsewhere {
		defer a.NoteElsewhere(cmd, l.Elsewhere)
	}
	defer a.NoteIncomplete(cmd.ErrOrStderr(), l.Records, list.Incomplete)
	defer noteRest(cmd, list)
	return a.ShowTable(cmd, list, func() *render.Table { return l.Table(list.Items, a.Now()) })
}

// Collect gathers a listing page by page: the first limit items, all if that is
// 0. Where the limit cut it, the list keeps the token of the rest.
func Collect[T any](limit int, fetch func(api.Page) (api.List[T], error)) (api.List[T], error) {
	items := []T{}
	all, err := EachPage(limit, fetch, func(page []T) error {
		items = append(items, page...)
		return nil
	})
	all.Items = items
	return all, err
}

// EachPage is like Collect, but passes the items to take instead of returning them.
func EachPage[T any](limit int, fetch func(api.Page) (api.List[T], error), take func([]T) error) (api.List[T], error) {
	var all api.List[T]
	for page, taken := (api.Page{PerPage: api.BulkPageSize}), 0; ; {
		if limit > 0 {
			page.PerPage = min(ArchivePageSize, limit-taken)
		}
		list, err := fetch(page)
		if err == nil {
			err = take(list.Items)
		}
		if err != nil {
			return all, err
		}
		taken += len(list.Items)
		all.Index = cmp.Or(all.Index, list.Index)
		all.NextPageToken, all.Incomplete = list.NextPageToken, cmp.Or(list.Incomplete, all.Incomplete)
		if list.NextPageToken == "" || (limit > 0 && taken >= limit) {
			return all, nil
		}
		if list.NextPageToken == page.Token {
			return all, fmt.Errorf("the agent returned the page token %q twice, so the list would never end; try another agent with --addr", page.Token)
		}
		// A server examines every job for each page of runs or outcomes, so a long list needs large pages.
		page.Token, page.PerPage = list.NextPageToken, min(2*page.PerPage, api.MaxPageSize)
	}
}

// noteRest says, apart from the listing itself, that it does not end here.
func noteRest[T any](cmd *cobra.Command, list api.List[T]) {
	if list.NextPageToken != "" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Showing the first %d; use a higher --limit to show more.\n", len(list.Items))
	}
}

// FindNodes returns the first limit nodes that match a filter, or all of them if limit is 0.
func FindNodes(ctx context.Context, client *api.Client, filter api.NodeFilter, limit int) (api.List[api.Node], error) {
	return Collect(limit, PagesOf(ctx, client.FindNodes, filter, api.Read{}))
}

// Pages binds a method of the client to all its arguments except the page.
func Pages[T any](ctx context.Context, list func(context.Context, api.Page, api.Read) (api.List[T], error), read api.Read) func(api.Page) (api.List[T], error) {
	return func(page api.Page) (api.List[T], error) { return list(ctx, page, read) }
}

// PagesOf is like [Pages] for a method that takes a namespace or a filter.
func PagesOf[F, T any](ctx context.Context, list func(context.Context, F, api.Page, api.Read) (api.List[T], error), filter F, read api.Read) func(api.Page) (api.List[T], error) {
	return func(page api.Page) (api.List[T], error) { return list(ctx, filter, page, read) }
}
