package api

import (
	"context"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// AllNamespaces can be passed as the namespace of a list request to select all namespaces.
const AllNamespaces = "*"

// Page selects one page of a list.
type Page struct {
	// PerPage is the page size, at most 10,000. Zero means the server's default.
	PerPage int
	// Token is the NextPageToken of the previous page. It is empty for the first page.
	Token string
}

// Read specifies how fresh the result of a read must be. The zero value reads the agent's own replica.
type Read struct {
	// Consistent makes the leader respond, after it has verified that it is still the leader.
	Consistent bool
	// After, if not 0, blocks until the result is newer than that index, for at most Wait.
	// If Wait is 0, the request does not block.
	After uint64
	Wait  time.Duration
	// Brief omits the shards from the tasks of a single run.
	Brief bool
}

func (p Page) put(q url.Values) {
	if p.PerPage > 0 {
		q.Set("per_page", strconv.Itoa(p.PerPage))
	}
	if p.Token != "" {
		q.Set("page_token", p.Token)
	}
}

func (r Read) put(q url.Values) {
	if r.Consistent {
		q.Set("consistent", "true")
	}
	if r.Brief {
		q.Set("brief", "true")
	}
	if r.After > 0 {
		q.Set("index", strconv.FormatUint(r.After, 10))
		q.Set("wait", r.Wait.String())
	}
}

// queryOf is the part of a request's query that has values: what is empty or 0 is
// left to the server.
func queryOf(pairs ...string) url.Values {
	q := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		if value := pairs[i+1]; value != "" {
			q.Set(pairs[i], value)
		}
	}
	return q
}

// unless0 is the text of a positive number, and nothing for any other.
func unless0(n int64) string {
	if n <= 0 {
		return ""
	}
	return strconv.FormatInt(n, 10)
}

// read is a GET of one object or list. The index is that of the answer.
func read[T any](ctx context.Context, c *Client, path string, q url.Values, opt Read) (T, uint64, error) {
	var out T
	opt.put(q)
	index, err := c.call(ctx, request{method: http.MethodGet, path: path, query: q, wait: opt.Wait}, &out)
	return out, index, err
}

// readOne is read where nobody asks for the index.
func readOne[T any](ctx context.Context, c *Client, path string, q url.Values, opt Read) (T, error) {
	out, _, err := read[T](ctx, c, path, q, opt)
	return out, err
}

// readList is a GET of one page of a listing.
func readList[T any](ctx context.Context, c *Client, path string, q url.Values, page Page, opt Read) (List[T], error) {
	page.put(q)
	return readOne[List[T]](ctx, c, path, q, opt)
}

// write is a call that changes something.
func write[T any](ctx context.Context, c *Client, r request) (T, error) {
	var out T
	_, err := c.call(ctx, r, &out)
	return out, err
}

// writeJSON is write with a body.
func writeJSON[T any](ctx context.Context, c *Client, r request, body any) (T, error) {
	raw, err := encodeBody(body)
	if err != nil {
		var none T
		return none, fmt.Errorf("encoding the body of %s %s: %w", r.method, r.path, err)
	}
	if r.header == nil {
		r.header = http.Header{}
	}
	r.body = raw
	r.header.Set("Content-Type", "application/json")
	return write[T](ctx, c, r)
}

// encodeBody is like json.Marshal, but refuses text that is not UTF-8 instead of altering it.
func encodeBody(body any) ([]byte, error) {
	strict := jsonv2.JoinOptions(json.DefaultOptionsV1(), jsontext.AllowInvalidUTF8(false))
	raw, err := jsonv2.Marshal(body, strict)
	if err == nil {
		return raw, nil
	}
	_, detailed := jsonv2.Marshal(body, strict, json.ReportErrorsWithLegacySemantics(false)) // only this error has the field
	if invalid, ok := errors.AsType[*jsontext.SyntacticError](detailed); ok {
		return nil, fmt.Errorf("%w: %s is not UTF-8: convert it, for example with iconv", model.ErrInvalid, strings.TrimPrefix(string(invalid.JSONPointer), "/"))
	}
	return nil, err
}

// exec is a call whose response has no data.
func (c *Client) exec(ctx context.Context, r request) error {
	_, err := c.call(ctx, r, nil)
	return err
}

// ifTrue is the value of a flag for queryOf, which omits the flag unless it is set.
func ifTrue(set bool) string {
	if set {
		return "true"
	}
	return ""
}
