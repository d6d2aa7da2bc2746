// Package openapitest lets tests check requests and responses against a server's OpenAPI description.
package openapitest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"github.com/getkin/kin-openapi/routers/gorillamux"
)

// Checker reads the document as a client does, but for one thing: a field that it does not describe is
// an error. It may be used concurrently.
type Checker struct {
	router  routers.Router
	options []openapi3.SchemaValidationOption

	mu        sync.Mutex
	unchecked map[string]bool // operations of which no success was checked
}

// New returns a checker of a document, or why that is no valid one.
func New(document []byte) (*Checker, error) {
	var tree any
	if err := json.Unmarshal(document, &tree); err != nil {
		return nil, fmt.Errorf("the document is no JSON: %w", err)
	}
	closeObjects(tree)
	closed, err := json.Marshal(tree)
	if err != nil {
		return nil, fmt.Errorf("encoding the document: %w", err)
	}
	for _, version := range [][]byte{document, closed} {
		doc, err := openapi3.NewLoader().LoadFromData(version)
		if err != nil {
			return nil, fmt.Errorf("loading the document: %w", err)
		}
		if err := doc.Validate(context.Background()); err != nil {
			return nil, fmt.Errorf("the document is not valid: %w", err)
		}
		if bytes.Equal(version, closed) {
			return newChecker(doc)
		}
	}
	return nil, errors.New("the document describes no object")
}

func newChecker(doc *openapi3.T) (*Checker, error) {
	router, err := gorillamux.NewRouter(doc)
	if err != nil {
		return nil, fmt.Errorf("the paths of the document: %w", err)
	}
	c := &Checker{router: router, unchecked: map[string]bool{}}
	c.options = append(doc.GetSchemaValidationOptions(), openapi3.WithJSONSchema2020Cache(&openapi3.JSONSchema2020Cache{}))
	for path, item := range doc.Paths.Map() {
		for method := range item.Operations() {
			c.unchecked[method+" "+path] = true
		}
	}
	return c, nil
}

// closeObjects has every schema of an object refuse the fields that it does not list.
func closeObjects(tree any) {
	switch node := tree.(type) {
	case map[string]any:
		if _, lists := node["properties"].(map[string]any); lists && node["type"] == "object" {
			node["additionalProperties"] = false
		}
		for _, below := range node {
			closeObjects(below)
		}
	case []any:
		for _, below := range node {
			closeObjects(below)
		}
	}
}

// Unchecked lists the operations of which no successful answer was checked, such as "GET /v1/jobs".
func (c *Checker) Unchecked() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Sorted(maps.Keys(c.unchecked))
}

// Described reports whether the document has the operation of a request.
func (c *Checker) Described(r *http.Request) bool {
	_, _, err := c.router.FindRoute(r)
	return err == nil
}

// Check returns what the document does not allow in an exchange. Requests that were refused may be
// anything; of them only the answer is looked at.
func (c *Checker) Check(r *http.Request, sent []byte, status int, header http.Header, answer []byte) error {
	route, path, err := c.router.FindRoute(r)
	if err != nil {
		return fmt.Errorf("%s %s: %w", r.Method, r.URL.Path, err)
	}
	name := r.Method + " " + route.Path
	response := route.Operation.Responses.Status(status)
	if status >= http.StatusBadRequest && response == nil {
		response = route.Operation.Responses.Default()
	} else if err := c.checkRequest(r, sent, route, path); err != nil {
		return fmt.Errorf("%s: the request was accepted, but: %w", name, err)
	}
	if response == nil {
		return fmt.Errorf("%s: status %d is not described", name, status)
	}
	if err := c.checkBody(response.Value.Content, header.Get("Content-Type"), answer); err != nil {
		return fmt.Errorf("%s: the answer %d: %w", name, status, err)
	}
	if status < http.StatusBadRequest {
		c.mu.Lock()
		delete(c.unchecked, name)
		c.mu.Unlock()
	}
	return nil
}

func (c *Checker) checkRequest(r *http.Request, sent []byte, route *routers.Route, path map[string]string) error {
	err := openapi3filter.ValidateRequest(r.Context(), &openapi3filter.RequestValidationInput{
		Request: r, PathParams: path, Route: route, Options: &openapi3filter.Options{
			ExcludeRequestBody: true, AuthenticationFunc: openapi3filter.NoopAuthenticationFunc, SchemaValidationOptions: c.options,
		},
	})
	if err != nil {
		return fmt.Errorf("a parameter: %w", err)
	}
	takes := route.Operation.RequestBody
	switch {
	case takes == nil, len(sent) == 0 && !takes.Value.Required:
		return nil
	case len(sent) == 0:
		return errors.New("it has no body")
	}
	kind := r.Header.Get("Content-Type")
	if kind == "" {
		if len(takes.Value.Content) > 1 {
			return nil // nobody can tell which of them it is
		}
		kind = slices.Collect(maps.Keys(takes.Value.Content))[0]
	}
	return c.checkBody(takes.Value.Content, kind, sent)
}

// checkBody checks a body, or each value of a stream.
func (c *Checker) checkBody(content openapi3.Content, kind string, body []byte) error {
	if len(content) == 0 && len(body) == 0 {
		return nil
	}
	media := content.Get(kind)
	if media == nil {
		return fmt.Errorf("the content type %q is not described", kind)
	}
	if media.Schema == nil || media.Schema.Value.Type.Is(openapi3.TypeString) { // bytes or text, not JSON
		return nil
	}
	for _, text := range values(kind, body) {
		var value any
		if err := json.Unmarshal(text, &value); err != nil {
			return fmt.Errorf("%w in %.200s", err, text)
		}
		if err := media.Schema.Value.VisitJSON(value, c.options...); err != nil {
			return fmt.Errorf("%w in %.2000s", err, text)
		}
	}
	return nil
}

// values returns the JSON texts of a body.
func values(kind string, body []byte) (texts [][]byte) {
	media, _, _ := mime.ParseMediaType(kind)
	if media == "application/json" {
		return [][]byte{body}
	}
	for line := range bytes.Lines(body) {
		data, event := bytes.CutPrefix(line, []byte("data:"))
		if event || strings.HasSuffix(media, "ndjson") {
			texts = append(texts, data)
		}
	}
	return texts
}
