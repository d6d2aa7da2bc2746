// Package provider adds and removes machines for the autoscaler, by running a command or by calling a webhook.
//
// # Guarantees
//
// Each call carries the name of its request. A repeated call has the same name, even if it comes from another leader,
// and the command or webhook must not act twice on one name. A call ends when its context does, and any processes that
// a command has started are then killed. At most a few kilobytes of output or of a response are read, and an error
// includes their end.
//
// # Failures
//
// After an error, it is unknown whether the request took effect. The autoscaler repeats it with the same name a limited
// number of times, and records the last error for operators.
package provider
