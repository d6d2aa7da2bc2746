package pipeline

import (
	"cmp"
	"iter"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// Listing describes a table of the state that is served page by page, in the order of its keys.
type Listing[Row, Item any] struct {
	// Rows yields the rows of the table. They must be sorted by key unless Unsorted is set.
	Rows     func(*fsm.View) iter.Seq[*Row]
	Unsorted bool
	// Keep selects the rows to list. If it is nil, all rows are listed.
	Keep func(*Row) bool
	// Key returns the parts of a row's sort key. Their number must be the same for every row, including a zero Row.
	Key func(*Row) []string
	// Namespaced means that the first part of each key is a namespace, by which the request can filter the rows.
	Namespaced bool
	// Item returns the API representation of a row, and the index of the row's last change for [Reply.Newest].
	Item func(*fsm.View, *Row) (Item, uint64)
}

// Read returns a Reader for the page that a request selects.
func (l Listing[Row, Item]) Read(r *http.Request) (Reader, error) {
	namespace, badNamespace := decode.NamespaceFilter(r.URL.Query())
	if !l.Namespaced {
		namespace, badNamespace = decode.EveryNamespace, nil
	}
	page, badPage := decode.PageOf(r.URL.Query(), len(l.Key(new(Row))))
	return func(v Views) (Reply, error) {
		list := api.List[Item]{Items: []Item{}, Index: v.Index()}
		var newest uint64
		var last []string
		rows := l.Rows(v.Watch)
		if l.Unsorted {
			rows = slices.Values(slices.SortedFunc(rows, func(a, b *Row) int { return slices.Compare(l.Key(a), l.Key(b)) }))
		}
		for row := range rows {
			key := l.Key(row)
			selected := (namespace == decode.EveryNamespace || key[0] == namespace) && (l.Keep == nil || l.Keep(row))
			if !selected || slices.Compare(key, page.After) <= 0 {
				continue
			}
			item, modified := l.Item(v.Watch, row)
			newest = max(newest, modified)
			if len(list.Items) == page.Size {
				list.NextPageToken = decode.PageToken(last...)
				break
			}
			list.Items, last = append(list.Items, item), key
		}
		return Reply{Body: list, Newest: newest}, nil
	}, cmp.Or(badNamespace, badPage)
}
