// Package httpapi serves a node's HTTP API and web UI.
//
// # Guarantees
//
// Any server accepts any request. It serves reads from its own replica, and forwards writes and reads with ?consistent
// to the leader. A successful response to a write means that a majority has stored it in the log. The forwarding node
// waits briefly until its own replica contains the write, so a client that stays with one node reads its own writes.
//
// Every response has the header X-Rota-Node, which names the responding node. Responses to reads and writes also have
// X-Rota-Index, a log index that the response is at least as new as. The body of an error response is an [api.Error].
// One table in internal/respond maps each failure to its status and code. The details of internal errors appear in the
// node's log and never in a response.
//
// Each route is a row of the table in routes.go, which gives its required role, its handler, and its request and
// response types. GET /v1/openapi.json is generated from that table and its Go types.
//
// # Structure
//
// This package holds the route table, the OpenAPI description that is generated from it, and the wiring. The packages
// below internal/ do the work, in two layers.
//
// The lower layer is shared by all routes: limits, respond (JSON and errors), decode (parameters and bodies), lookup
// (reads that several groups need), auth (callers and their rights) and pipeline (reads, writes and forwarding).
//
// The upper layer has one package of handlers for each group of resources, such as jobs, runs and nodes. A group
// declares the interfaces that it needs from the node, and imports no other group.
//
// The tests in this package exercise all of them through HTTP requests.
//
// # Blocking requests
//
// A GET with ?index=N&wait=30s blocks until the result is newer than N or the time has passed. Sometimes the store's
// index has advanced but the rows carry no index that shows whether they have changed. The request then returns after a
// short delay. A response may therefore repeat known data, but a change is never withheld.
//
// A pause or a deletion returns when no start of the job is outstanding. A manual run that retracts armed fires returns
// when their nodes have agreed or refused.
//
// # Limits
//
// A request body can have up to 16 MiB, or 1 GiB for a restore. The numbers of blocking requests, event streams and log
// streams are limited, and further requests get 503 "busy". A wait lasts at most 10 minutes, and a list returns at most
// 10,000 rows. Clients that do not read their responses are disconnected.
//
// # Failures
//
// Without a leader, reads from the replica continue and writes get 503. If the leader dies during a write, the response
// is 504 "unknown_fate". A request that starts a run can then be repeated safely with the same Idempotency-Key;
// docs/reference/http-api.md describes how to repeat other writes.
//
// If the node that ran an attempt is gone, the output is read from a copy. Without a copy, the response has only the
// replicated tail, and the header X-Rota-Log-Source: tail. A panic in a handler results in a 500 for that request and
// does not affect others.
//
// # Concurrency
//
// An [API] is safe for concurrent use. It starts no goroutine that outlives a request.
package httpapi
