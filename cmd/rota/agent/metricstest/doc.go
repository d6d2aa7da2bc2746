// Package metricstest renders the metrics of one component for tests.
package metricstest
