// Package sysmon does nothing. It used to make the Go runtime's monitor thread wake less often.
//
// Deprecated: The tuning depended on internals of the runtime, and has no replacement.
package sysmon

// ResetThread does nothing.
//
// Deprecated: Remove the call.
func ResetThread() {}

// Throttle does nothing and returns nil.
//
// Deprecated: Remove the call.
func Throttle() error { return nil }

// Sweep does nothing.
//
// Deprecated: Remove the call.
func Sweep() {}
