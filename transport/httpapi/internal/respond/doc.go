// Package respond writes API responses: JSON with ETag and gzip, and the one table that maps errors to
// HTTP statuses and error codes.
package respond
