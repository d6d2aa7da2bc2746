// Package supervision runs the supervising process of `rota agent`, which is the parent of the agent and of all
// jobs. It also has the checks with which an agent decides whether it can run under a given supervisor.
package supervision
