// Package scheduling has no code. Its directories are the components that turn a job file into runs, and runs into
// reports:
//
//   - language parses, checks and prints job files.
//   - importer converts the jobs of other schedulers into job files.
//   - timetable computes the times at which a schedule is due.
//   - clustertime provides the clock that all nodes share.
//   - leader fires jobs, places their work on nodes, grants leases, and reassigns the work of lost nodes.
//   - executor runs the work that is placed on a node, and keeps its output.
//   - archive keeps the runs that have left the replicated state.
//   - report explains what has happened and what will happen, and decides what is a problem.
//   - notifier sends alerts.
//
// None of them changes the replicated state directly. They read it from package fsm, and propose commands to the log.
package scheduling
