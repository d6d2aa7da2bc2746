// Package fanout sends a request to several nodes concurrently and collects their responses.
package fanout
