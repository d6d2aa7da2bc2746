// Package storage maps the tables of the replicated state onto package memstore. It knows none of the rules of the
// state machine: package fsm declares the tables and decides what is written to them.
//
// A [Layout] describes a table and its indexes. A [Draft] collects the writes of one log entry, shows them to the
// later commands of that entry, undoes the writes of a refused command, and commits each changed row once.
//
// This package runs inside Apply, so it must be deterministic. Its tests are in package fsm, where they use the
// real schema.
package storage
