// Package doctor implements "rota doctor", which checks a machine before or after it joins a cluster and suggests a fix
// for each problem.
//
// It makes no lasting changes. It briefly creates a small file in the data directory and, if no agent is running, opens
// the node's ports; both are released before it returns. Every query has a timeout, and a timeout is reported as a
// problem.
//
// Each check consists of a row in the table in checks.go and a function that examines a [machine]. The checks use the
// same thresholds as the agent.
package doctor
