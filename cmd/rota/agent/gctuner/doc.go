// Package gctuner tunes Go's garbage collector for the agent. A busy agent collects less often, a soft memory limit
// bounds the garbage of large requests, and an idle agent returns unused memory to the operating system.
package gctuner
