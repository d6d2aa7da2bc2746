// Package recovery implements `rota recover`, which makes a new cluster from the data directory of a surviving node
// after a majority of the voters has been lost. It runs while the node's agent is stopped, and asks the other
// survivors how far their logs go so that the most complete log is used.
package recovery
