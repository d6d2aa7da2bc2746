// Package sendtest provides fake servers for the services of receivers. Each server validates requests and responds as
// the documentation of its service describes, and records the messages that it accepts. The servers share no code with
// package send.
//
// Rate limits use the clock in [Options]. All methods are safe for concurrent use.
package sendtest
