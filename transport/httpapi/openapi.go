package httpapi

import (
	"cmp"
	"net/http"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// OpenAPI returns the document that a node of that version serves at /v1/openapi.json. It needs no node.
func OpenAPI(version string) ([]byte, error) { return newDocument(version, New(Config{}).table()) }

// getOpenAPI serves GET /v1/openapi.json, which is made when the first client asks for it.
func (a *API) getOpenAPI(w http.ResponseWriter, _ *http.Request) error {
	document, err := a.openAPI()
	if err == nil {
		respond.SendJSON(w, http.StatusOK, document)
	}
	return err
}

// answerHeaders describes the response headers that are specific to this API.
var answerHeaders = map[string]parameter{
	transport.NodeHeader: {"", "The name of the responding node, percent-encoded."},
	api.HeaderIndex:      {uint64(0), "A log index. The response includes all changes up to this index."},
	api.HeaderLogAttempt: {0, "The number of the attempt whose output is returned."},
	api.HeaderLogSize:    {int64(0), "The number of bytes that have been written to the requested streams so far."},
	api.HeaderLogOffset:  {int64(0), "The byte offset at which the returned part of a single stream begins."},
	api.HeaderLogMissing: {"", "The reason why some of the output is missing from the response."},
	logs.LogSourceHeader: {"", "The source of the output: node, copy, or tail if only the replicated last 4 KiB remain."},
	"Retry-After":        {0, "The number of seconds to wait before repeating the request."},
}

// newDocument makes the OpenAPI document of the routes that are not between nodes alone.
func newDocument(version string, routes []route) ([]byte, error) {
	s := newSchemas()
	s.sent = true // first, as a type that is sent and answered is made once
	for _, r := range routes {
		s.contents(r.about.takes)
	}
	s.sent = false
	paths := map[string]object{}
	for _, r := range routes {
		if r.needs == auth.Nodes {
			continue
		}
		path := strings.TrimSuffix(r.path, "{$}")
		if paths[path] == nil {
			paths[path] = object{}
		}
		paths[path][strings.ToLower(r.method)] = s.operation(&r)
	}
	document := object{
		"openapi": "3.1.0",
		"info": object{
			"title": "rota", "version": cmp.Or(version, "unknown"), "license": object{"name": "Apache 2.0", "identifier": "Apache-2.0"},
			"description": "The HTTP API of rota, a distributed job scheduler. Every server accepts every request. " +
				"Later versions add fields and enum values, so clients should accept fields and values that they do not know.",
		},
		"security": securityFor(auth.Viewers),
		"tags":     describeTags(),
		"paths":    paths,
		"components": object{
			"schemas": s.components,
			"headers": s.headers(),
			"responses": object{"Error": object{
				"description": "The request failed. The error has a code for programs and a message for people.",
				"headers":     headerRefs(transport.NodeHeader, "Retry-After"),
				"content":     s.contents(jsonBody[api.Error]()),
			}},
			"securitySchemes": object{
				"bearer": object{"type": "http", "scheme": "bearer", "description": "A token from \"rota token create\". An open cluster does not require one."},
				"basic":  object{"type": "http", "scheme": "basic", "description": "A token as the password, with any user name."},
			},
		},
	}
	if s.err != nil {
		return nil, s.err
	}
	return respond.EncodeJSON(document)
}

// operation describes a route.
func (s *schemas) operation(r *route) object {
	about := &r.about
	if about.summary == "" || !about.takes.said() || !about.answers.said() {
		s.fail("%s %s: its row in the table of routes must have a summary, and say what it takes and answers", r.method, r.path)
	}
	sentences := strings.Split(about.summary, ". ")
	summary, details := sentences[0], sentences[1:]
	responses := object{
		strconv.Itoa(cmp.Or(about.answers.status, http.StatusOK)): s.answer(about.answers),
		"default": object{"$ref": "#/components/responses/Error"},
	}
	if about.answers.alsoOK {
		responses[strconv.Itoa(http.StatusOK)] = s.answer(payload{contents: about.answers.contents})
	}
	operation := object{"operationId": operationID(r.method, r.path), "summary": summary, "responses": responses}
	if all := s.parametersOf(r); len(all) > 0 {
		operation["parameters"] = all
	}
	if len(about.takes.contents) > 0 {
		operation["requestBody"] = object{"required": !about.takes.optional, "content": s.contents(about.takes)}
	}
	if r.needs != auth.Viewers {
		operation["security"] = securityFor(r.needs)
	}
	if r.needs == auth.Appliers {
		details = append(details, "An operator's token must list the users that its jobs may run as")
	}
	if len(details) > 0 {
		operation["description"] = strings.Join(details, ". ") + "."
	}
	operation["tags"] = []string{s.tagOf(r)}
	return operation
}

// answer describes the answer to a request that has succeeded.
func (s *schemas) answer(p payload) object {
	answer := object{
		"description": http.StatusText(cmp.Or(p.status, http.StatusOK)),
		"headers":     headerRefs(append(p.headers, transport.NodeHeader, api.HeaderIndex)...),
	}
	if len(p.contents) > 0 {
		answer["content"] = s.contents(p)
	}
	return answer
}

// contents describes the forms of a body.
func (s *schemas) contents(p payload) object {
	all := object{}
	for _, c := range p.contents {
		media := object{}
		switch {
		case c.of != nil:
			media["schema"] = s.of(c.of)
		case strings.HasPrefix(c.media, "text/"), c.media == "application/hcl":
			// Without a schema, generators accept any value as the body, even if the JSON form has a schema.
			media["schema"] = object{"type": "string"}
		}
		all[c.media] = media
	}
	return all
}

// parametersOf describes those of a route: in its path, in its query, and its headers.
func (s *schemas) parametersOf(r *route) []object {
	var all []object
	for before, rest, found := strings.Cut(r.path, "s/{"); found; before, rest, found = strings.Cut(rest, "s/{") {
		name, _, _ := strings.Cut(rest, "}")
		text := pathParameters[path.Base(before)+"s/{"+name+"}"]
		all = append(all, object{"name": name, "in": "path", "required": true, "schema": object{"type": "string"}, "description": text})
	}
	for key := range strings.FieldsSeq(r.about.parameters) {
		if parameters[key].text == "" {
			s.fail("%s %s: the table of parameters does not describe %q", r.method, r.path, key)
			continue
		}
		all = append(all, s.parameter(key))
	}
	return all
}

// parameter describes the query parameter or request header with the given key in the table of parameters.
func (s *schemas) parameter(key string) object {
	p := parameters[key]
	name, _, _ := strings.Cut(key, ":")
	schema := s.of(reflect.TypeOf(p.like))
	described := object{"name": name, "in": "query", "description": p.text}
	switch like := p.like.(type) {
	case bool:
		described["allowEmptyValue"] = true // a flag without a value is true
	case oneOf:
		schema = object{"type": "string"}
		addEnum(schema, like)
	case commaList:
		described["style"], described["explode"] = "form", false
		addEnum(schema, like)
	case []string:
		described["style"], described["explode"] = "form", true
	}
	described["schema"] = schema
	if len(queryOf(name)) == 0 {
		described["in"] = "header"
	}
	if slices.Contains(requiredParameters, key) {
		described["required"] = true
	}
	return described
}

func (s *schemas) headers() object {
	all := object{}
	for name, h := range answerHeaders {
		all[name] = object{"description": h.text, "schema": s.of(reflect.TypeOf(h.like))}
	}
	return all
}

func headerRefs(names ...string) object {
	refs := object{}
	for _, name := range names {
		refs[name] = object{"$ref": "#/components/headers/" + name}
	}
	return refs
}

// securityFor says which credentials a route takes, and the role that they must have.
func securityFor(needs auth.Role) []map[string][]string {
	var name string
	switch needs {
	case auth.Anybody:
		return []map[string][]string{}
	case auth.Callers:
		name = model.RoleCaller
	case auth.Runners:
		name = model.RoleRunner
	case auth.Viewers:
		name = model.RoleViewer
	case auth.Operators, auth.Appliers:
		name = model.RoleOperator
	default:
		name = model.RoleAdmin
	}
	return []map[string][]string{{"bearer": {name}}, {"basic": {name}}}
}

// operationID names a route for programs, by its method and path alone: generated clients have a
// function of that name. GET /v1/jobs/{name}/fires is getJobFires.
func operationID(method, path string) string {
	id := strings.ToLower(method)
	if path == "/{$}" {
		return id + "Page"
	}
	words := strings.FieldsFunc(strings.TrimPrefix(path, "/v1"), func(r rune) bool { return strings.ContainsRune("/-.", r) })
	for i, word := range words {
		if word[0] == '{' {
			continue
		}
		if i+1 < len(words) && words[i+1][0] == '{' {
			word = strings.TrimSuffix(word, "s") // one of them
		}
		id += strings.ToUpper(word[:1]) + word[1:]
	}
	return id
}
