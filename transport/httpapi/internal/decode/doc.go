// Package decode parses and validates the parts of an API request that many routes share: query
// parameters, job selectors, time ranges, pagination and JSON bodies.
package decode
