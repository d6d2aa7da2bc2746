// Package health decides what is wrong with a cluster. Its checks find problems in one state of the cluster, and the
// problems that are due for an alert become conditions. "rota health", "rota why", the metrics and the notifier all use
// these checks, so they agree.
//
// On a running server, a [Monitor] gathers the facts for the checks. These include the [NodeStates], which also provide
// the API's rows of nodes, and decide whether the quorum needs a node.
//
// It changes nothing. A finding counts all of its problems, and lists only as many as [Health].Limit allows.
package health
