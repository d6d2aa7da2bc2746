package decode

import (
	"encoding/base64"
	"math"
	"net/url"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// DefaultPerPage is the page size of a request that does not set one.
const DefaultPerPage = 100

// Page is ?per_page= and ?page_token=.
type Page struct {
	Size int
	// After is the key of the last row of the page before, as its parts.
	After []string
}

// PageOf reads the paging parameters of a listing whose keys have n parts.
func PageOf(q url.Values, n int) (Page, error) {
	size, err := NumberOf(q, "per_page", DefaultPerPage, api.MaxPageSize)
	if err != nil {
		return Page{}, err
	}
	if size == 0 {
		return Page{}, respond.BadRequest("per_page=0: use a number from 1 to %d", api.MaxPageSize)
	}
	p := Page{Size: int(size)}
	token := q.Get("page_token")
	if token == "" {
		return p, nil
	}
	key, err := base64.RawURLEncoding.DecodeString(token)
	if p.After = strings.Split(string(key), "\x00"); err != nil || len(p.After) != n {
		return Page{}, BadToken(token)
	}
	return p, nil
}

// SeqPageOf is PageOf for a listing in descending order of sequence numbers. The page has only numbers below before.
func SeqPageOf(q url.Values) (p Page, before uint64, err error) {
	p, err = PageOf(q, 1)
	if p.After == nil {
		return p, math.MaxUint64, err
	}
	before, err = strconv.ParseUint(p.After[0], 10, 64)
	if err != nil {
		err = BadToken(q.Get("page_token"))
	}
	return p, before, err
}

// AfterJob returns the key of a listing of jobs; the empty one for its first page.
func (p Page) AfterJob() model.JobKey {
	if p.After == nil {
		return model.JobKey{}
	}
	return model.JobKey{Namespace: p.After[0], Name: p.After[1]}
}

// Values copies rows of the store for an answer.
func Values[T any](rows []*T) []T {
	copies := make([]T, len(rows))
	for i, row := range rows {
		copies[i] = *row
	}
	return copies
}

// BadToken returns the error for a page token that does not belong to the listing.
func BadToken(token string) error {
	return respond.BadRequest("page_token=%.60s is invalid: use the next_page_token of the previous page of the same listing", token)
}

// PageToken is the token of the page that follows the row of that key.
func PageToken(key ...string) string {
	return base64.RawURLEncoding.EncodeToString([]byte(strings.Join(key, "\x00")))
}

// ListOf makes the answer out of one row more than the page has, if there is one.
func ListOf[T any](rows []T, p Page, index uint64, key func(*T) []string) api.List[T] {
	list := api.List[T]{Items: rows, Index: index}
	if len(rows) > p.Size {
		list.Items = rows[:p.Size]
		list.NextPageToken = PageToken(key(&rows[p.Size-1])...)
	}
	if list.Items == nil {
		list.Items = []T{}
	}
	return list
}

// ListOfPage makes the response for a page of the past. key returns the key of an item or of a position.
func ListOfPage[T any](page report.Page[T], index uint64, key func(*T) []string) api.List[T] {
	list := api.List[T]{Items: Values(page.Items), Index: index, Incomplete: page.Incomplete}
	if page.Next != nil {
		list.NextPageToken = PageToken(key(page.Next)...)
	}
	return list
}

// Reach returns the earliest time that a page covers, in a list that has the newest item first and is limited to the
// times since from. The last page covers all of those times.
func Reach[T any](list api.List[T], from model.Time, timeOf func(*T) model.Time) model.Time {
	if list.NextPageToken == "" {
		return from
	}
	return max(from, timeOf(&list.Items[len(list.Items)-1]))
}
