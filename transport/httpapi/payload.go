package httpapi

import (
	"net/http"
	"reflect"
	"slices"
)

// payload is what a request or an answer carries, as the API's description says it.
type payload struct {
	// status is that of an answer, if not 200.
	status int
	// alsoOK is set if the same body can also have status 200.
	alsoOK bool
	// optional: a request may leave it out.
	optional bool
	// headers names those of an answer that few answers have.
	headers  []string
	contents []content
}

// content is one form that a body may have.
type content struct {
	media string
	// of is the type that is encoded as JSON; nil for text and bytes.
	of reflect.Type
}

// none is no body at all. A route says so, since the zero payload means that somebody forgot
// to say anything.
func none() payload { return payload{status: http.StatusNoContent} }

// jsonBody is a value as JSON.
func jsonBody[T any]() payload { return stream[T]("application/json") }

// stream is one value after the other, in the frames of its media type.
func stream[T any](media string) payload {
	return payload{contents: []content{{media, reflect.TypeFor[T]()}}}
}

// raw is text or bytes.
func raw(media string) payload { return payload{contents: []content{{media: media}}} }

// optional is a body that a request may leave out.
func optional[T any]() payload {
	p := jsonBody[T]()
	p.optional = true
	return p
}

// created is the answer of what makes something.
func created[T any]() payload {
	p := jsonBody[T]()
	p.status = http.StatusCreated
	return p
}

// createdOrIgnored is like created, for a request that has status 200 if it creates nothing.
func createdOrIgnored[T any]() payload {
	p := created[T]()
	p.alsoOK = true
	return p
}

// or is a body that has one of two forms.
func (p payload) or(other payload) payload {
	p.contents = slices.Concat(p.contents, other.contents)
	return p
}

// with is an answer that has these headers too.
func (p payload) with(headers ...string) payload {
	p.headers = headers
	return p
}

// said reports whether a route says anything of this body.
func (p payload) said() bool { return p.status != 0 || len(p.contents) > 0 }
