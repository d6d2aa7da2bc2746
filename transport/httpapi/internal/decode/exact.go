package decode

import "net/http"

// Exact returns a test for a parameter that selects the rows with exactly its value. Without a value it selects all rows.
func Exact(r *http.Request, name string) func(value string) bool {
	wanted := r.URL.Query().Get(name)
	return func(value string) bool { return wanted == "" || value == wanted }
}
