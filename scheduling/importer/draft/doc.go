// Package draft holds a job between another scheduler's entry and a job file: what the
// readers of each format fill in, what they could not carry over, and the writing of it.
//
// Every string of a draft is plain text. Only a Text can refer to a run or a secret, so that
// no input can. A job that rota would refuse is written as a comment: see Write.
//
// The package keeps no state. A Job is for one goroutine at a time.
package draft
