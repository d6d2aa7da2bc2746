// Package redo plans all work that is done again: retries, heals, backfills and runs for a past time.
//
// A [Planner] takes a run or a time, and returns a [Plan]: either the command that does the missing work, or doubts that a
// person must answer. It decides from what has happened and from what the job declares in make_up, and never from what a
// task might mean. The API, the leader's queue and all advice call it, so advice is always a command that would work now.
//
// docs/design/runs.md gives the reasons for the rules.
package redo
