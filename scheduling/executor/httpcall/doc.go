// Package httpcall sends the HTTP requests of tasks whose driver is "http".
//
// Create a [Client] once and reuse it. [Client.Do] sends one request and always returns a [Result]. It never retries;
// the task's retry rules decide about that. A request succeeds only if the response has an expected status and its body
// was read to the end.
//
// # Results
//
//	             succeeded: an expected status
//	           /
//	request --+-- failed: another status, no complete response, too many redirects
//	           \
//	            `- timeout, cancelled, start_failed (never sent)
//
// # Limits
//
// The client reads a body of any size in constant memory. It passes all of it to [Call.Output], and keeps the last MiB.
//
// It follows up to 5 redirects: 301, 302 and 303 only for GET and HEAD, and 307 and 308 with the original method and
// body. A redirect that is not followed, or whose status is expected, is the final response. A redirect to another
// host, port or scheme keeps only the headers that cannot contain credentials, such as Content-Type. It is not followed
// if it would send a confidential body there.
//
// Each request uses a new connection, because net/http resends a request when a reused connection breaks. At most 64
// connections to one host are open, and further calls wait. The client stores no cookies, ignores the proxy variables
// of the environment, and verifies TLS with this machine's root certificates.
//
// # Requests cannot be fenced
//
// The agent sends the request itself, not through the supervisor, and a request cannot be recalled once it is sent. If
// the agent dies, or the request is interrupted by a timeout, a cancellation or a lost lease, it is unknown whether the
// server has acted on it. The next attempt may therefore repeat the work. A task can send its fencing token in a
// header, so that the server can detect repeats.
package httpcall
