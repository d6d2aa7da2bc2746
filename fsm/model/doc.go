// Package model defines the replicated types, such as jobs, runs and nodes, and their validation. Package fsm applies
// commands to them.
//
// Validation of new input, such as [JobSpec.Validate], may change between versions of rota. Validation during Apply
// (the ValidateLogged methods and everything that they call) must give the same result as when the log entry was
// written, and must depend only on its arguments.
//
// Values that the store returns are shared and must not be modified.
package model
