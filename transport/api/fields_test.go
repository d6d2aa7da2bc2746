package api_test

import (
	"net/http"
	"reflect"

	"github.com/rota-scheduler/rota/transport/api"
)

// field returns the address of an unexported field of a client. It panics if there is no such field of type T.
//
// The usual export_test.go is too expensive here. The examples import the agent, which imports this package, so any
// test file in package api would make the go command compile a third of the program again.
func field[T any](c *api.Client, name string) *T {
	f := reflect.ValueOf(c).Elem().FieldByName(name)
	return reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Interface().(*T)
}

func transportOf(c *api.Client) *http.Transport {
	return (*field[*http.Client](c, "http")).Transport.(*http.Transport)
}
